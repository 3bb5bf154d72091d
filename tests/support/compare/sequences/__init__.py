"""Runs seeded sequences of kubectl commands on a real control plane, on a simulated one, and in the built-in kubectl.

`commands.py` generates them from `commands.yaml` and `manifests.yaml`, `sides.py` runs them, and `outcomes.py` compares the
results. `kubelet.py` replaces the kubelets on every side, so that only the control planes and the clients can differ.
"""
