"""The kubelet's rules for a Pod, as pure functions from a `Look` to actions.

In the order of a Pod's lifecycle, they are `volumes`, `sandbox`, `order` (which container is next), `images`, `start`,
`running`, `probes`, `restart`, `end` (whether to terminate) and `stop` (how). `core.kubernetes.kubelet.pod.plan` calls them.

Start with: `sandbox.py`.
"""
