"""The controls that the level `restricted` adds, which follow the practice of hardening Pods."""

from core.lib.apimachinery.podsecurity import baseline
from core.lib.apimachinery.podsecurity.pod import Pod, Violation, listed, plural, quoted, uses

VOLUME_TYPES = frozenset(
    (
        *("configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "image"),
        *("persistentVolumeClaim", "projected", "secret"),
    )
)


def privilege_escalation(pod: Pod) -> Violation | None:
    """Every container forbids privilege escalation."""
    names = pod.names(lambda context: context.get("allowPrivilegeEscalation") is not False)
    if pod.is_windows or not names:
        return None
    detail = f"{listed('container', names)} must set securityContext.allowPrivilegeEscalation=false"
    return Violation("allowPrivilegeEscalation != false", detail)


def capabilities(pod: Pod) -> Violation | None:
    """Every container drops all capabilities, and adds at most NET_BIND_SERVICE."""
    names = pod.names(lambda context: "ALL" not in ((context.get("capabilities") or {}).get("drop") or ()))
    parts = [f'{listed("container", names)} must set securityContext.capabilities.drop=["ALL"]'] if names else []
    if added := baseline.added_capabilities(pod, frozenset({"NET_BIND_SERVICE"})):
        parts.append(added)
    return Violation("unrestricted capabilities", "; ".join(parts)) if parts and not pod.is_windows else None


def volume_types(pod: Pod) -> Violation | None:
    """Volumes come from the API or from a claim. A volume without a source is an emptyDir."""
    volumes = [volume for volume in pod.spec.get("volumes") or () if volume.keys() - {"name"} - VOLUME_TYPES]
    if not volumes:
        return None
    names = [volume.get("name", "") for volume in volumes]
    types = sorted({key for volume in volumes for key in volume} - {"name"})
    detail = f"{uses('volume', names)} {plural('restricted volume type', types)} {quoted(types)}"
    return Violation("restricted volume types", detail, "volumes")


def run_as_non_root(pod: Pod) -> Violation | None:
    """The Pod or every container sets `runAsNonRoot`, and none turns it off."""
    reason = "runAsNonRoot != true"
    if pod.has_user_namespace:
        return None
    if setters := pod.setters(lambda context: context.get("runAsNonRoot") is False):
        return Violation(reason, f"{' and '.join(setters)} must not set securityContext.runAsNonRoot=false")
    if names := _without(pod, "runAsNonRoot"):
        return Violation(reason, f"pod or {listed('container', names)} must set securityContext.runAsNonRoot=true")
    return None


def run_as_user(pod: Pod) -> Violation | None:
    """Nothing asks for the user root."""
    setters = pod.setters(lambda context: context.get("runAsUser") == 0)
    if pod.has_user_namespace or not setters:
        return None
    return Violation("runAsUser=0", f"{' and '.join(setters)} must not set runAsUser=0")


def seccomp(pod: Pod) -> Violation | None:
    """The Pod or every container sets a seccomp profile, and none turns it off."""
    if pod.is_windows:
        return None
    violation, names = baseline.seccomp(pod), _without(pod, "seccompProfile")
    if violation is not None or not names:
        return violation
    wanted = 'securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"'
    return Violation("seccompProfile", f"pod or {listed('container', names)} must set {wanted}")


def _without(pod: Pod, field: str) -> list[str]:
    """Return the names of the containers that neither set the field nor inherit it from the Pod."""
    return [] if pod.context.get(field) else pod.names(lambda context: not context.get(field))
