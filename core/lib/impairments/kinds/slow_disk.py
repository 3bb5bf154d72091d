"""A slow disk under an etcd member. `core.kubernetes.etcd` delays each fsync of the member's write-ahead log by the
amount."""

from core.lib.impairments.impairment import MEMBER, Impairment
from core.lib.impairments.quantities import Duration
from core.lib.language import marked, noted

SLOW_DISK = Impairment(
    kind="slow-disk",
    verb="slow",
    targets=(MEMBER,),
    label=marked("Slow disk"),
    help=marked("Each fsync of the write-ahead log takes this long."),
    phrase=noted("an fsync latency of {amount}"),
    state=marked("slow disk"),
    to_do=marked("slow down the disk of {target}"),
    quantity=Duration("500ms"),
)
