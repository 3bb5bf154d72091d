"""A Pod that exists but does not serve. `core.simulator.engine.injection.pod_failure` replaces its images."""

from core.lib.impairments.impairment import POD, Impairment
from core.lib.language import marked, noted

POD_FAILURE = Impairment(
    kind="pod-failure",
    verb="fail-pod",
    targets=(POD,),
    label=marked("Pod failure"),
    help=marked("The containers of the Pod run the pause image until you clear the fault."),
    phrase=noted("a Pod failure"),
    state=marked("Pod failure"),
    to_do=marked("replace the images of {target}"),
)
