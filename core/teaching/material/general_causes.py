"""General causes for the diagnosis. Pure.

The right cause and the wrong ones come from one table, and name no object. So their style does not give the answer away.
"""

from collections.abc import Collection
from typing import NamedTuple

from core.lib.language import marked
from core.teaching.drills.changes.fields import matches_any
from core.teaching.drills.steps import OTHERS_MIN


class GeneralCause(NamedTuple):
    """It explains a change to one of `fields`, which are patterns as in a drill's `changes`. A kind is a field too."""

    fields: tuple[str, ...]
    sentence: str
    prevention: str


REVIEW = marked("Keep the manifests in version control, and review each change before you apply it.")
TEST = marked("After each change, send a request to every route of the application, and alert on failed requests.")
ROLLOUT = marked("Wait for `kubectl rollout status` in each release, and roll back if it fails.")
SPARE = marked("Run several replicas on different nodes, and alert on nodes and components that are not ready.")

UNAVAILABLE = GeneralCause(
    ("machine", "controlplane", "kubelet", "staticpod"),
    marked("A node or a component of the cluster is unavailable."),
    SPARE,
)
CAUSES = (
    GeneralCause(("image", "imagePullPolicy"), marked("A container has the wrong image."), ROLLOUT),
    GeneralCause(("NetworkPolicy",), marked("A NetworkPolicy blocks a connection."), TEST),
    GeneralCause(("Service.spec.selector", "labels"), marked("A selector does not match the Pods' labels."), TEST),
    GeneralCause(("*Probe",), marked("A probe fails for a healthy container."), ROLLOUT),
    GeneralCause(("resources", "ResourceQuota", "LimitRange"), marked("A Pod lacks CPU or memory."), ROLLOUT),
    GeneralCause(("Service.spec.ports",), marked("A Service has the wrong port."), TEST),
    GeneralCause(("Ingress", "HTTPRoute", "Gateway"), marked("An Ingress or a Gateway has a wrong route."), TEST),
    GeneralCause(("ConfigMap", "Secret", "env", "envFrom"), marked("An application has a wrong setting."), TEST),
    GeneralCause(("command", "args"), marked("A container starts with the wrong command."), ROLLOUT),
    GeneralCause(("replicas",), marked("A workload has too few replicas."), REVIEW),
    GeneralCause(
        ("taints", "unschedulable", "nodeSelector", "affinity", "tolerations"),
        marked("The scheduler finds no node for a Pod."),
        REVIEW,
    ),
    GeneralCause(
        ("volumes", "volumeMounts", "PersistentVolume*", "StorageClass"),
        marked("A container does not get the right volume."),
        ROLLOUT,
    ),
    GeneralCause(("*Role", "*RoleBinding", "serviceAccountName"), marked("An account lacks a permission."), REVIEW),
    UNAVAILABLE,
)
MISSING = GeneralCause((), marked("An object that the application needs is missing."), REVIEW)
OTHER = GeneralCause((), marked("An object has a wrong value in one of its fields."), REVIEW)


def matching_causes(paths: Collection[str]) -> list[GeneralCause]:
    """Return the causes that explain one of the changed fields."""
    return [cause for cause in CAUSES if any(matches_any(cause.fields, path) for path in paths)]


def wrong_causes(possible: Collection[GeneralCause]) -> list[GeneralCause]:
    """Return causes that a learner could not defend."""
    wrong = [cause for cause in CAUSES if cause not in possible]
    return wrong[:OTHERS_MIN] if len(wrong) >= OTHERS_MIN else list(CAUSES[-OTHERS_MIN:])
