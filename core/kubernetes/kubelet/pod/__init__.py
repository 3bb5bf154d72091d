"""Synchronizes one Pod on its node: observe, plan and execute, until only waiting is left.

    spec, disk, time ──▶ SyncContext ──▶ plan (rules/) ──▶ actions ──▶ executor ──▶ disk, Events
                              ▲                               │           │
                              └────────── next pass ──────────┼───────────┘
                                                              └─ only Waits ──▶ status, next sync

Every rule takes a `SyncContext` and returns actions, and only `executor.py` has side effects. Each pass reads the Pod's
progress from the node's records, so the kubelet can be killed at any point. `status.py` builds the status that the
kubelet reports.

Upstream: `SyncPod` in `pkg/kubelet/kuberuntime`. Ours never blocks: it returns a `Wait`, and syncs again later.

Start with: `plan.py`.
"""
