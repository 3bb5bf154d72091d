"""kube-proxy, which watches Services and EndpointSlices and writes each node's iptables rules.

`iptables.py` builds the rules, and `kubeproxy.py` is the control loop.

Upstream: `pkg/proxy`. Ours has the iptables mode and the removed userspace mode, but neither IPVS nor nftables. It
supports only IPv4, and always replaces the whole rule set.

Start with: `iptables.py`.
"""

from core.kubernetes.client import Reconciler
from core.kubernetes.proxy.kubeproxy import KubeProxy

LOOPS: tuple[type[Reconciler], ...] = (KubeProxy,)
"""The control loops of the component `kube-proxy`, one set on each node."""
