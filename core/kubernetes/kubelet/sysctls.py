"""Decides which sysctls a Pod may set. Upstream: kubelet `sysctl/allowlist.go`."""

from collections.abc import Sequence

from core.kubernetes.kubelet.admission import Rejection
from core.kubernetes.runtime.sysctls import IPC, NETWORK, SAFE, parse_value
from core.lib.kube.objects import Obj

FORBIDDEN = "SysctlForbidden"
SYSCTLS_MAX = 64


def sysctls_of(pod: Obj) -> dict[str, str]:
    """Return a Pod's sysctls by their names with dots."""
    listed = (pod["spec"].get("securityContext") or {}).get("sysctls") or ()
    return {each["name"].replace("/", "."): each.get("value", "") for each in listed}


def refuse_sysctls(pod: Obj, allowed_unsafe: Sequence[str]) -> Rejection | None:
    """Return the rejection of a Pod with a sysctl that is not safe, and that `allowedUnsafeSysctls` does not list."""
    if len(sysctls := sysctls_of(pod)) > SYSCTLS_MAX:
        return Rejection(FORBIDDEN, f"cluster-viz: a Pod can set {SYSCTLS_MAX} sysctls")
    for name in sysctls:
        if name not in SAFE and not any(_matches(pattern, name) for pattern in allowed_unsafe):
            return Rejection(FORBIDDEN, f'forbidden sysctl: "{name}" not allowlisted')
        field, namespace = ("hostNetwork", "net") if name.startswith(NETWORK) else ("hostIPC", "ipc")
        if pod["spec"].get(field):
            return Rejection(FORBIDDEN, f'forbidden sysctl: "{name}" not allowed with host {namespace} enabled')
    return None


def allowlist_error(patterns: Sequence[str]) -> str:
    """Return why the kubelet cannot start with these `allowedUnsafeSysctls`, or an empty string."""
    for pattern in patterns:
        if not pattern.isprintable() or not pattern.replace("/", ".").startswith(IPC + NETWORK):
            subject = f'sysctls "{pattern}" are' if pattern.endswith("*") else f'sysctl "{pattern}" are'
            return f"the {subject} not known to be namespaced"
    return ""


def value_error(pod: Obj) -> str:
    """Return runc's error for the first value that the kernel refuses, or an empty string."""
    invalid = (name for name, value in sysctls_of(pod).items() if parse_value(name, value) is None)
    return next((f"write /proc/sys/{name.replace('.', '/')}: invalid argument" for name in invalid), "")


def _matches(pattern: str, name: str) -> bool:
    pattern = pattern.replace("/", ".")
    return name.startswith(pattern[:-1]) if pattern.endswith("*") else name == pattern
