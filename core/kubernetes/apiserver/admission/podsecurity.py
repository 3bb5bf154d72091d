"""PodSecurity: applies the Pod Security Standards that a namespace's labels select.

`enforce` rejects Pods. `warn` and `audit` also look at the Pod templates of workloads, and reject nothing. Without a
PodSecurityConfiguration, an unlabelled namespace is `privileged`, and nothing is exempt.
Reference: pod-security-admission `admission/admission.go`.
"""

from collections import defaultdict

from core.kubernetes.apiserver.admission.base import Attempt, Plugin
from core.kubernetes.apiserver.admission.verdicts import ADMITTED, Verdicts
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.apimachinery.causes import invalid
from core.lib.apimachinery.podsecurity import labels
from core.lib.apimachinery.podsecurity.labels import PRIVILEGED, Level, Policy, policy_of
from core.lib.apimachinery.podsecurity.standards import describe, violations
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.pods import TEMPLATES

VIOLATES = 'violates PodSecurity "{level}": {violations}'
WOULD_VIOLATE = 'would violate PodSecurity "{level}": {violations}'
EXISTING = 'existing pods in namespace "{namespace}" violate the new PodSecurity enforce level "{level}"'
AUDIT_KEY = f"{labels.PREFIX}audit-violations"
CONTAINER_LISTS = ("initContainers", "containers", "ephemeralContainers")


class PodSecurity(Plugin):
    """Checks Pods, Pod templates and the labels of namespaces."""

    name = "PodSecurity"
    resources = frozenset({"namespaces", "pods", *TEMPLATES})
    verbs = frozenset({"create", "update"})
    subresources = frozenset({"", "ephemeralcontainers"})
    writes_trace = True

    def validate(self, attempt: Attempt, batch: Batch) -> None:
        """Apply the Pod Security levels from the namespace's labels or the cluster's defaults, if there are any."""
        is_namespace = attempt.row.name == "namespaces"
        namespace = attempt.obj if is_namespace else batch.find("namespaces", "", attempt.namespace)
        settings = batch.configuration.pod_security
        if namespace is None or (not settings and labels.LABELS.isdisjoint(labels_of(namespace))):
            return
        verdicts = Verdicts(batch, Stage.VALIDATING, self.name)
        policy = policy_of(labels_of(namespace), settings.get("defaults", {}))
        assert attempt.obj is not None
        if is_namespace:
            _check_namespace(attempt, attempt.obj, policy.enforce, verdicts)
            return
        template = attempt.obj
        for name in TEMPLATES.get(attempt.row.name, ()):
            template = template.get(name) or {}
        if reason := _exemption(attempt, template, settings.get("exemptions", {})):
            verdicts.audit(str(policy.enforce), f"{labels.PREFIX}exempt", reason)
        elif attempt.row.name != "pods":
            _report(template, policy, verdicts)
        elif attempt.old is None or _images(attempt.obj) != _images(attempt.old):
            _enforce(attempt, attempt.obj, policy.enforce, verdicts)
            _report(attempt.obj, policy, verdicts)


def _exemption(attempt: Attempt, pod: Obj, exemptions: Obj) -> str:
    if attempt.namespace in exemptions.get("namespaces", ()):
        return "namespace"
    if attempt.user.name in exemptions.get("usernames", ()):
        return "user"
    runtime_class = (pod.get("spec") or {}).get("runtimeClassName")
    return "runtimeClass" if runtime_class in exemptions.get("runtimeClasses", ()) else ""


def _images(pod: Obj) -> list[list[str]]:
    """Return the images of a Pod's containers.

    An update is checked only if it adds a container or changes an image, so that you can still label an old Pod.
    """
    return [[container.get("image", "") for container in pod["spec"].get(name) or ()] for name in CONTAINER_LISTS]


def _enforce(attempt: Attempt, pod: Obj, level: Level, verdicts: Verdicts) -> None:
    if found := violations(level, pod):
        raise verdicts.refuse(str(level), attempt.forbidden(VIOLATES.format(level=level, violations=describe(found))))
    verdicts.note(str(level), ADMITTED)


def _report(pod: Obj, policy: Policy, verdicts: Verdicts) -> None:
    if found := violations(policy.audit, pod):
        message = WOULD_VIOLATE.format(level=policy.audit, violations=describe(found))
        verdicts.audit(str(policy.audit), AUDIT_KEY, message)
    if found := violations(policy.warn, pod):
        verdicts.warn(str(policy.warn), WOULD_VIOLATE.format(level=policy.warn, violations=describe(found)))


def _check_namespace(attempt: Attempt, namespace: Obj, level: Level, verdicts: Verdicts) -> None:
    """Reject invalid labels unless they were there before, and warn of the Pods that violate a stricter level."""
    causes = labels.validate(labels_of(namespace))
    if causes and (attempt.old is None or causes != labels.validate(labels_of(attempt.old))):
        raise invalid(attempt.row, attempt.name, causes)
    if attempt.old is None or level.name == PRIVILEGED:
        return
    before = policy_of(labels_of(attempt.old), verdicts.batch.configuration.pod_security.get("defaults", {})).enforce
    if level.version == before.version and labels.LEVELS.index(level.name) <= labels.LEVELS.index(before.name):
        return
    pods: dict[str, list[str]] = defaultdict(list)  # by their violations
    for pod in verdicts.batch.all("pods", attempt.name):
        if found := violations(level, pod):
            pods[", ".join(violation.reason for violation in found)].append(pod["metadata"]["name"])
    if pods:
        verdicts.warn(str(level), EXISTING.format(namespace=attempt.name, level=level))
    for warning in sorted(f"{_first_of(names)}: {reasons}" for reasons, names in pods.items()):
        verdicts.warn(str(level), warning)


def _first_of(names: list[str]) -> str:
    others = len(names) - 1
    return f"{min(names)} (and {others} other pod{'s' if others > 1 else ''})" if others else names[0]
