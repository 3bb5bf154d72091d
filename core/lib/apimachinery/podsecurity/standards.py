"""The controls of each level, in the order in which Kubernetes reports them."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from core.lib.apimachinery.podsecurity import baseline, restricted
from core.lib.apimachinery.podsecurity.labels import PRIVILEGED, RESTRICTED, Level
from core.lib.apimachinery.podsecurity.pod import Pod, Violation
from core.lib.kube.objects import Obj

Control = Callable[[Pod], Violation | None]


class Stricter(NamedTuple):
    """A control of `restricted`, the minor version that introduced it, and the control of `baseline` that it replaces."""

    control: Control
    since: int
    replaces: Control | None = None


BASELINE_CONTROLS: tuple[Control, ...] = (
    baseline.apparmor,
    baseline.capabilities,
    baseline.host_namespaces,
    baseline.host_paths,
    baseline.host_ports,
    baseline.probe_hosts,
    baseline.privileged,
    baseline.proc_mount,
    baseline.selinux,
    baseline.seccomp,
    baseline.sysctls,
    baseline.host_process,
)
RESTRICTED_CONTROLS = (
    Stricter(restricted.privilege_escalation, 8),
    Stricter(restricted.capabilities, 22, baseline.capabilities),
    Stricter(baseline.unmasked_proc, 35, baseline.proc_mount),
    Stricter(restricted.volume_types, 0, baseline.host_paths),
    Stricter(restricted.run_as_non_root, 0),
    Stricter(restricted.run_as_user, 23),
    Stricter(restricted.seccomp, 19, baseline.seccomp),
)


def violations(level: Level, pod: Obj) -> list[Violation]:
    """Return the controls of the level that a Pod or a Pod template violates."""
    if level.name == PRIVILEGED:
        return []
    stricter = [row for row in RESTRICTED_CONTROLS if level.name == RESTRICTED and row.since <= level.minor]
    replaced = {row.replaces for row in stricter}
    controls = [control for control in BASELINE_CONTROLS if control not in replaced] + [row.control for row in stricter]
    checked = Pod(pod, level.minor)
    return [violation for control in controls if (violation := control(checked))]


def describe(found: Iterable[Violation]) -> str:
    """`hostPort (container "a" uses hostPort 80), privileged (…)`."""
    return ", ".join(f"{violation.reason} ({violation.detail})" for violation in found)
