"""Builders: a look at a pod in one line, and a plan as the lines of a lesson."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from core.kubernetes.kubelet.pod.actions import Action, EmitEvent, Wait
from core.kubernetes.kubelet.pod.context import SyncContext, sync_context
from core.kubernetes.kubelet.pod.plan import plan
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Config, Container, RecordedEvent, Sandbox
from core.kubernetes.runtime.volumes import Content
from core.lib.kube.objects import Obj
from tests.support.kubernetes.kubelet.pods import make_pod

NOW = 1000.0
UID = "uid-1"
IMAGE = "nginx:1.27"


def pod(*, status: Obj | None = None, meta: Obj | None = None, **more: Any) -> Obj:
    """A pod of `make_pod`, as the API server has it."""
    made = make_pod(**{"image": IMAGE, **more})
    made["metadata"] |= {"uid": UID, "generation": 1, **(meta or {})}
    return made | ({"status": status} if status else {})


def sandbox(**more: Any) -> Sandbox:
    """One that has been ready for long."""
    return Sandbox(
        **{"id": "s", "pod": "default/web", "pod_uid": UID, "attempt": 0, "ip": "10.244.1.2", **_TIMES, **more}
    )


def container(
    name: str = "c", image: str = IMAGE, *, config: Mapping[str, Any] | None = None, **more: Any
) -> Container:
    """One that has been running since 100 s before NOW; `ended`: since when it has not, with `code`."""
    if (ended := more.pop("ended", None)) is not None:
        more |= {"exits_at": ended, "code": more.get("code", 0), "reason": "Error" if more.get("code") else "Completed"}
    of_pod = {"sandbox_id": "s", "pod": "default/web", "pod_uid": UID, "boot": 1}
    attempt = more.get("attempt", 0)
    own = {"id": f"{name}-{attempt}", "name": name, "attempt": 0, "image": image, "image_id": f"{image}@sha256:1"}
    times = {"created_at": NOW - 100, "started_at": NOW - 100}
    return Container(**own | of_pod | times | {"config": Config(image, **(config or {}))} | more)


def look(
    of: Obj | None = None,
    *containers: Container,
    now: float = NOW,
    sandbox: Sandbox | None = None,
    images: tuple[str, ...] = (IMAGE, "busybox"),
    said: Mapping[str, RecordedEvent] | None = None,
    objects: Mapping[tuple[str, str], Obj] | None = None,
) -> SyncContext:
    """At the pod `of` on a node that has these containers and images. `said` is noted on the sandbox, if there is one."""
    disk = Disk("worker-1")
    store = Runtime(disk, "instant", lambda *_: None)
    for image in images:
        store.pull_image(image, 0.0)
    if sandbox is not None:
        disk.sandboxes.put(replace(sandbox, said={**sandbox.said, **(said or {})}))
    for each in containers:
        disk.containers.put(each)
    node = {"node/worker-1": Content("node/worker-1", "worker-1", {})}
    there = objects or {}
    return sync_context(of or pod(), disk, now, lambda kind, name: there.get((kind, name)), tuple, said, node.get)


def told(actions: list[Action]) -> list[str]:
    """Each action as a line: `pull nginx, because …`, `say Pulling`, `wait 10 s, because …`."""
    return [_line(action) for action in actions]


def planned(*arguments: Any, **more: Any) -> list[str]:
    """The plan that follows from `look(…)`."""
    return told(plan(look(*arguments, **more)))


def _line(action: Action) -> str:
    if isinstance(action, EmitEvent):
        return f"say {action.reason}"
    if isinstance(action, Wait):
        how_long = "" if action.until is None else f" {action.until - NOW:g} s"
        return f"wait{how_long}, because {action.why}"
    return f"{action.what}, because {action.why}"


_TIMES = {"boot": 1, "created_at": NOW - 101, "ready_at": NOW - 101}
