"""The warnings that Kubernetes returns for a valid object: deprecated fields, and values that are probably a mistake.

    pods        the warnings for a pod or a pod template
    volumes     those of its volumes, and of claims
    placement   those of its node selector, affinity and topology spread constraints

Every function takes an object that has passed validation. Reference: the `WarningsOnCreate` and `WarningsOnUpdate` methods
of the strategies in `pkg/registry`.
"""

from collections.abc import Iterator
from itertools import islice

from core.apimachinery.formats import LABEL_MAX, TOO_LONG
from core.apimachinery.warnings.pods import pod_warnings
from core.apimachinery.warnings.volumes import claim_warnings
from core.kube.objects import Obj
from core.kube.pods import TEMPLATES
from core.kube.storage import CLAIMS

WARNINGS_MAX = 100

BAD_NAME = (
    "metadata.name: this is used in {use}, which can result in surprising behavior; a DNS label is recommended: [{why}]"
)
NAME_USES = {"pods": "the Pod's hostname"} | dict.fromkeys(
    ("deployments.apps", "replicasets.apps", "replicationcontrollers", "jobs.batch", "cronjobs.batch"),
    "Pod names and hostnames",
)
MANY_INDEXES = (
    "{path}: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes"
    " might not be able to track completedIndexes when a big number of indexes fail"
)


def warnings_for(resource: str, new: Obj, old: Obj | None) -> list[str]:
    """The warnings for a create (`old` is None) or an update. An update gets them only if it changes a workload's spec."""
    if resource == CLAIMS:
        return list(claim_warnings(new.get("spec") or {}, "spec"))
    if resource != "pods" and resource not in TEMPLATES:
        return []
    if old is not None and (
        resource == "pods" or new["metadata"].get("generation") == old["metadata"].get("generation")
    ):
        return []
    return list(islice(_warnings(resource, new, is_new=old is None), WARNINGS_MAX))


def _warnings(resource: str, obj: Obj, *, is_new: bool) -> Iterator[str]:
    if is_new and resource in NAME_USES:
        yield from _name(obj["metadata"]["name"], NAME_USES[resource])
    steps = TEMPLATES.get(resource, ())
    parent = template = obj
    for step in steps:
        parent, template = template, template.get(step) or {}
    yield from pod_warnings(template, "".join(f"{step}." for step in steps))
    is_large = parent.get("completions", 0) > 10**5 and parent.get("parallelism", 0) > 10**4
    if is_large and parent.get("completionMode") == "Indexed":
        yield MANY_INDEXES.format(path=".".join(steps[:-1]))
    for index, claim in enumerate(parent.get("volumeClaimTemplates") or ()):
        path = f"spec.volumeClaimTemplates[{index}]"
        yield from claim_warnings(claim.get("spec") or {}, path if is_new else f"{path}.Spec")


def _name(name: str, use: str) -> Iterator[str]:
    """The name is a valid DNS subdomain, so only its length or a dot keeps it from being a DNS label."""
    reasons = [TOO_LONG.format(most=LABEL_MAX)] if len(name) > LABEL_MAX else []
    if "." in name:
        reasons.append("must not contain dots")
    if reasons:
        yield BAD_NAME.format(use=use, why=" ".join(reasons))
