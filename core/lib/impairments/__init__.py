"""Faults that degrade a link, a disk, a Pod or a Service without stopping it.

Each kind of impairment is one file in `kinds/` and one line in `registry.py`. The verbs of the command line, the control
API and chaos experiments, the dashboard's form and the list of active faults are all derived from that registry.
`Links` combines the active faults into the state of one link, which etcd and the network apply to their messages.

Does no I/O. Start with: `impairment.py`.
"""

from core.lib.impairments.impairment import APISERVER, ETCD, NODES, Impairment, Link, Peer
from core.lib.impairments.links import PARTITION, Links
from core.lib.impairments.quantities import BadArgument
from core.lib.impairments.registry import BY_VERB, IMPAIRMENTS
from core.lib.impairments.settings import Settings

__all__ = [
    "APISERVER",
    "BY_VERB",
    "ETCD",
    "IMPAIRMENTS",
    "NODES",
    "PARTITION",
    "BadArgument",
    "Impairment",
    "Link",
    "Links",
    "Peer",
    "Settings",
]
