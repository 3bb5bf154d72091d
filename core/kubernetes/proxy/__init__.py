"""kube-proxy, which watches Services and EndpointSlices and writes each node's iptables rules.

`iptables.py` builds the rules, and `kubeproxy.py` is the control loop.

Start with: `iptables.py`.
"""

from core.kubernetes.client import Reconciler
from core.kubernetes.proxy.kubeproxy import KubeProxy

LOOPS: tuple[type[Reconciler], ...] = (KubeProxy,)
"""The control loops of the component `kube-proxy`, one set on each node."""
