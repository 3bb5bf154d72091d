"""CPU stress, in cores. `core.simulator.engine.injection.pod_stress` starts the process that uses them."""

from core.lib.impairments.impairment import POD, Impairment
from core.lib.impairments.quantities import Scaled
from core.lib.language import marked, noted

CPU_STRESS = Impairment(
    kind="cpu-stress",
    verb="stress-cpu",
    targets=(POD,),
    label=marked("CPU stress"),
    help=marked("A process in each container of the Pod tries to use this much CPU."),
    phrase=noted("CPU stress of {amount}"),
    state=marked("CPU stress"),
    to_do=marked("stress the CPU of {target}"),
    quantity=Scaled("500m", (("m", 0.001), ("", 1)), 0.001, 8192),
)
