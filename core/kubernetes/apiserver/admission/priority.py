"""Priority: resolves a Pod's priorityClassName to the priority value that the scheduler uses.

Reference: plugin/pkg/admission/priority/admission.go.
"""

from core.kubernetes.apiserver.admission.base import PODS, Attempt, Plugin
from core.kubernetes.apiserver.processing.batch import Batch
from core.lib.language import noted

CLASSES = "priorityclasses.scheduling.k8s.io"
DEFAULT_POLICY = "PreemptLowerPriority"
NO_CLASS = "no PriorityClass with name {name} was found"
NOT_YOURS = "the integer value of priority ({given}) must not be provided in pod spec; priority admission controller computed {computed} from the given PriorityClass name"  # noqa: E501
OTHER_POLICY = (
    "the string value of PreemptionPolicy ({given}) must not be provided in pod spec; "
    "priority admission controller computed {computed} from the given PriorityClass name"
)


class Priority(Plugin):
    """Sets a Pod's numeric priority from its PriorityClass."""

    name = "Priority"
    resources = PODS

    def mutate(self, attempt: Attempt, batch: Batch) -> str | None:
        """Copy the priority and preemption policy from the Pod's PriorityClass, or from the global default."""
        assert attempt.obj is not None
        spec = attempt.obj["spec"]
        value, policy, name = 0, DEFAULT_POLICY, spec.get("priorityClassName") or ""
        if name:
            found = batch.find(CLASSES, "", name)
            if found is None:
                raise attempt.forbidden(NO_CLASS.format(name=name))
        else:
            # Of several defaults the lowest counts.
            defaults = [entry for entry in batch.all(CLASSES) if entry.get("globalDefault")]
            found = min(defaults, key=lambda entry: int(entry.get("value", 0)), default=None)
            if found is not None:
                spec["priorityClassName"] = found["metadata"]["name"]
        if found is not None:
            value, policy = found.get("value", 0), found.get("preemptionPolicy") or DEFAULT_POLICY
        if spec.get("priority", value) != value:
            raise attempt.forbidden(NOT_YOURS.format(given=spec["priority"], computed=value))
        spec["priority"] = value
        given = spec.setdefault("preemptionPolicy", policy)
        if given != policy:
            raise attempt.forbidden(OTHER_POLICY.format(given=given, computed=policy))
        return noted("priority {value}", value=value)
