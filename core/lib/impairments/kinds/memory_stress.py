"""Memory stress, in bytes. `core.simulator.engine.injection.pod_stress` starts the process that holds them."""

from core.lib.impairments.impairment import POD, Impairment
from core.lib.impairments.quantities import Scaled
from core.lib.kube.quantities import BINARY
from core.lib.language import marked, noted

MEMORY_STRESS = Impairment(
    kind="memory-stress",
    verb="stress-memory",
    targets=(POD,),
    label=marked("Memory stress"),
    help=marked("A process in each container of the Pod allocates this much memory."),
    phrase=noted("memory stress of {amount}"),
    state=marked("memory stress"),
    to_do=marked("stress the memory of {target}"),
    quantity=Scaled("256Mi", (("", 1), *BINARY.items()), 1, 1 << 42),
)
