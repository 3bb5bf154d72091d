"""A request that a server did not serve, and what an examination of it finds."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property
from pathlib import PurePosixPath
from typing import NamedTuple

from core.analysis.why.answer import Answer, Clause
from core.analysis.why.containers import ContainerReport, reported
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.kubernetes.runtime.records import Container
from core.lib.kube.failed_calls import FailedCall
from core.lib.kube.objects import Obj
from core.lib.kube.pods import node_of, runtime_uid
from core.lib.kube.server_reasons import ServerReason
from core.lib.language import trc

INDEX = "index.html"


class Finding(NamedTuple):
    """The explanation of a server's reason.

    blames_request  the server works as it was set up, so the request is what to change
    paths           some that the server does serve
    because         as in `Answer`
    """

    clauses: tuple[Clause, ...]
    blames_request: bool = False
    paths: tuple[str, ...] = ()
    because: str = ""


@dataclass(frozen=True)
class Unserved:
    """A request for `path`, with the reason that `container` gave.

    callers   the Pods from whose Secrets the path can come
    follow    explains a call that the server has made itself
    """

    view: View
    pod: Subject
    container: ContainerReport
    reason: ServerReason
    path: str
    callers: tuple[Obj, ...]
    follow: Callable[[FailedCall], tuple[Answer, Finding | None]]

    @property
    def name(self) -> str:
        """The container's name."""
        return self.container.name

    @property
    def proof(self) -> tuple[str, str]:
        """The evidence for what the server did."""
        return f"container/{self.pod.key}/{self.name}", trc("a proof", "its process")

    @cached_property
    def containers(self) -> list[ContainerReport]:
        """All containers of the Pod."""
        return list(reported(self.pod.obj))

    @cached_property
    def records(self) -> dict[str, Container]:
        """The newest run of each container that has started. The past has none."""
        if self.view.is_past or not (node := node_of(self.pod.obj)):
            return {}
        found, uid = self.view.disk(node).containers.of_pod(str(self.pod.key)), runtime_uid(self.pod.obj)
        started = (each for each in found if each.pod_uid == uid and each.task is not None)
        return {each.name: each for each in sorted(started, key=lambda each: each.attempt)}

    @property
    def record(self) -> Container | None:
        """The newest run of the server's container."""
        return self.records.get(self.name)

    def shown(self, text: str) -> str:
        """Mask what the server or a caller has taken from a Secret."""
        for pod in (self.pod.obj, *self.callers):
            text = self.view.secrets.masked(pod, text)
        return text

    def shown_file(self, file: str) -> str:
        """Mask a file's path, except for a start that the Pod's spec shows anyway."""
        path = PurePosixPath(file)
        mounts = (each["mountPath"] for one in self.containers for each in one.spec.get("volumeMounts") or ())
        start = max((each.rstrip("/") for each in mounts if file.startswith(each.rstrip("/"))), key=len, default="")
        end = INDEX if path.name == INDEX and start != file else ""
        return start + self.shown(file.removeprefix(start).removesuffix(end)) + end
