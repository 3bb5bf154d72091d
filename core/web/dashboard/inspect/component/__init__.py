"""The panel for a node component: the kubelet, the container runtime or kube-proxy. Start with: `facts.py`."""
