"""A majority of the etcd members stops for 90 seconds, which is longer than a node's heartbeats may be missing."""

from collections.abc import Iterator

from core.analysis.resilience.faults.fault import Fault, about_images, experiment, listed
from core.analysis.resilience.measuring.application import Application, Doubt, Target, label_of
from core.lib.language import noted

SECONDS = 90
AFTERWARD = 60  # seconds in which the controllers catch up
TITLE = noted("etcd loses its quorum")
USES_API = noted("{images} may depend on the Kubernetes API.")


def targets(application: Application) -> Iterator[Target]:
    """Yield etcd."""
    verb = "pause" if application.is_kubeadm else "kill"  # a kubelet would restart a killed member at once
    fault = experiment(*(f"{verb} {member} for {SECONDS}s" for member in application.etcd_majority))
    doubt = about_images(USES_API, application.api_clients)
    if delegating := sorted(application.delegating - application.unrelated):
        doubt = Doubt(USES_API.format(images=listed(map(label_of, delegating))))
    if application.workloads:
        yield Target("etcd", TITLE, fault, SECONDS + AFTERWARD, doubt=doubt)


FAULT = Fault("quorum", TITLE, targets)
