"""A partition of one Pod, as an iptables DROP rule in its network namespace causes it."""

from dataclasses import replace

from core.lib.impairments.impairment import POD, Impairment
from core.lib.language import marked, noted

ISOLATION = Impairment(
    kind="isolation",
    verb="isolate",
    targets=(POD,),
    label=marked("Network partition"),
    help=marked("All packets to and from the Pod are dropped, including those of its probes."),
    phrase=noted("a network partition"),
    state=marked("partitioned"),
    to_do=marked("isolate {target}"),
    apply=lambda link, _: replace(link, loss=1.0),
)
