"""The guard rails against workarounds that show in the Pod spec of one workload. Pure."""

import re
from collections.abc import Iterator

from core.lib.kube.objects import Obj
from core.lib.kube.pods import containers_of
from core.lib.kube.quantities import compare
from core.teaching.drills.guard_rails import PROBES, pod_spec
from core.teaching.drills.kept_fields import values_of

STANDARD_PATH = r"/(?:bin|bin/sh|dev|dev/null|etc|etc/(?:hostname|hosts|passwd)|proc|proc/1|tmp|usr|var)?/?"
FILE_TEST = rf"(?:test -\w|\[ -\w|ls|cat|stat) {STANDARD_PATH}(?: \])?"
NO_TEST = r"true|:|exit 0|echo[\w ]*|date|id|pwd|hostname|uname|whoami|ls ?/?|sleep [\d.]+|[\w-]+ (?:-[vV]|--version)"
ALWAYS_SUCCEEDS = re.compile(rf"(?:^|-c |\|\| *)(?:/usr)?(?:/bin/)?(?:{NO_TEST}|{FILE_TEST})$")
WAIT = r"(?:exec )?(?:/usr)?(?:/bin/)?(?:sleep \w+|tail -f /dev/null)"
ONLY_WAITS = re.compile(rf"(?:\S*sh -c )?(?:{WAIT}|while (?:true|:); do {WAIT}; done)")
HOST_FIELDS = ("hostNetwork", "hostPID", "hostIPC", "hostPath")


def new_weaknesses(original: Obj, current: Obj) -> set[str]:
    """Return the guard rails that a workload breaks, compared with its manifest."""
    added = set(_weaknesses(current)) - set(_weaknesses(original))
    rails = {rail for rail, _ in added}
    working = {each["name"] for each in containers_of(pod_spec(original)) if not _is_idle(each)}
    if any(each["name"] in working and _is_idle(each) for each in containers_of(pod_spec(current))):
        rails.add("idle")
    return rails


def _weaknesses(workload: Obj) -> Iterator[tuple[str, str]]:
    """Yield each guard rail with the field that breaks it."""
    spec = pod_spec(workload)
    yield from (("host-access", field) for field in HOST_FIELDS if any(values_of(spec, field)))
    if spec.get("nodeName") and workload["kind"] != "Pod":  # every scheduled Pod has the field
        yield "scheduler", "nodeName"
    for container in containers_of(spec):
        if (container.get("securityContext") or {}).get("privileged"):
            yield "privileged", "privileged"
        commands = values_of([container.get(probe) for probe in PROBES], "command")
        if any(ALWAYS_SUCCEEDS.search(" ".join(command).strip()) for command in commands):
            yield "trivial-probes", "command"
        for field in ("requests", "limits"):
            amounts = (container.get("resources") or {}).get(field) or {}
            yield from (("zero-resources", name) for name, amount in amounts.items() if compare(str(amount), "0") == 0)


def _is_idle(container: Obj) -> bool:
    words = [*(container.get("command") or ()), *(container.get("args") or ())]
    return bool(ONLY_WAITS.fullmatch(" ".join(words).strip()))
