"""The rules that plan a Pod sync, as pure functions from a `SyncContext` to actions.

In the order of a Pod's lifecycle, they are `attachment`, `volumes`, `sandbox`, `order` (which container is next),
`images`, `start`, `hooks`, `running`, `probes`, `restart`, `termination` (whether to stop) and `stop` (how).

Start with: `sandbox.py`.
"""
