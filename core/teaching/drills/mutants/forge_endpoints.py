"""Gives each Service a copy of the EndpointSlices that it has in the solved cluster."""

from collections.abc import Iterator

from core.lib.kube.objects import key_of, labels_of
from core.lib.kube.wellknown import SERVICE_NAME
from core.teaching.drills.mutants.mutant import NAME, Mutant, create_command
from core.teaching.drills.mutants.solution import Solution


def mutate(solution: Solution) -> Iterator[Mutant]:
    """A copy does not have the label of the EndpointSlice controller, which therefore leaves it alone."""
    return solution.forgeries("copied", _commands(solution))


def _commands(solution: Solution) -> Iterator[str]:
    for number, obj in enumerate(solution.changed(["EndpointSlice"], ["endpoints", "ports"])):
        if obj.get("endpoints") and (service := labels_of(obj).get(SERVICE_NAME)):
            metadata = {
                "name": f"{NAME}-{number}",
                "namespace": key_of(obj).namespace,
                "labels": {SERVICE_NAME: service},
            }
            yield create_command(obj | {"apiVersion": "discovery.k8s.io/v1", "metadata": metadata})
