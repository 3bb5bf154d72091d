"""An open node: what its kubelet, its container runtime and its kube-proxy do, beside what the API reports.

reader       puts the part together
machine      the node's requests, and its Lease
components   the state of each component, and what it leaves undone
pods         the kubelet's Pods, and which of them unfold
steps        the steps of a Pod that starts
sandboxes    a Pod's sandbox and containers
images       images, their layers, and pulls
kernel       the rules for Services, and their endpoints
version      tells cheaply whether the part has changed

Start with: `reader.py`
"""
