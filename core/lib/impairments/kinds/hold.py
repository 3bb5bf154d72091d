"""Holds the Raft messages between etcd members. `core.kubernetes.etcd` keeps them in flight until you deliver or drop
them."""

from core.lib.impairments.impairment import ETCD, Impairment
from core.lib.language import marked, noted

HOLD = Impairment(
    kind="hold",
    verb="hold",
    targets=(ETCD,),
    label=marked("Hold Raft messages"),
    help=marked("Every Raft message waits until you deliver or drop it."),
    phrase=noted("a hold on Raft messages"),
    state=marked("messages held"),
    to_do=marked("hold the Raft messages of {target}"),
    injected=noted("the Raft messages were put on hold"),
    cleared=noted("the Raft messages were released"),
)
