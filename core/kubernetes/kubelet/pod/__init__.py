"""Synchronizes one Pod on its node: observe, plan and perform, until only waiting is left.

    spec ──┐                ┌─ rules/ ─┐
    disk ──┼─▶ Look ──▶ plan ─┤ one idea ├─▶ [Action, …] ──▶ perform ──▶ disk, Events
    now  ──┘     ▲          └─ a file ─┘         │               │
                 └───────── another look ◀───────┼───────────────┘
                                                 └─ only Waits left ──▶ status, and when to look again

Every rule takes a `Look` and returns actions, and only `perform.py` has side effects. The Pod's progress is read from
the node's records on every pass, so the kubelet can be killed at any point, and calling `plan.py` changes nothing.
`status.py` builds the status that the kubelet reports.

Start with: `plan.py`.
"""
