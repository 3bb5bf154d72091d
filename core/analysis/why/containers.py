"""The containers of a pod as their kubelet reported them last, init containers first."""

import re
import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from core.analysis.references.inputs import PODS, PodSource
from core.analysis.references.model import Field, Path
from core.analysis.why.answer import Clause
from core.kubernetes.kubelet.backoff import RESET_AFTER
from core.lib.kube.objects import Obj
from core.lib.kube.pods import container_statuses
from core.lib.kube.times import parse_timestamp
from core.lib.language import tr

COMMAND_MAX = 160  # characters


@dataclass(frozen=True, slots=True)
class ContainerReport:
    """`waiting`, `ended` and `last_end` are those parts of its status, `{}` where they do not apply."""

    spec: Obj
    waiting: Obj = field(default_factory=dict)
    ended: Obj = field(default_factory=dict)
    last_end: Obj = field(default_factory=dict)
    restarts: int = 0
    is_ready: bool = False
    path: Path = ()
    started_at: str | None = None

    @property
    def name(self) -> str:
        """The container's name."""
        return str(self.spec["name"])

    @property
    def exits(self) -> int:
        """How often it has exited. The restart count lacks an exit that no restart has followed yet."""
        is_down = bool(self.last_end) and not self.started_at
        return self.restarts + is_down

    @property
    def exits_repeatedly(self) -> bool:
        """Whether its last exit followed another one. The kubelet forgets the exits before a long run."""
        start, end = self.last_end.get("startedAt"), self.last_end.get("finishedAt")
        ran_long = bool(start and end and parse_timestamp(end) - parse_timestamp(start) > RESET_AFTER)
        return self.exits > 1 and not (ran_long or self.was_ended_by_reboot)

    @property
    def was_ended_by_reboot(self) -> bool:
        """Whether its last run ended because its machine stopped."""
        return self.last_end.get("reason") == "Unknown"

    @property
    def has_completed_once(self) -> bool:
        """Whether its last exit was successful, and not part of a loop."""
        return self.last_end.get("exitCode") == 0 and not self.exits_repeatedly

    @property
    def words(self) -> list[str]:
        """The items of the spec's command and arguments."""
        return [*(self.spec.get("command") or ()), *(self.spec.get("args") or ())]

    @property
    def command(self) -> str:
        """The command and arguments of the spec, in which variables are not expanded."""
        return command_text(self.words)

    @property
    def command_path(self) -> Path:
        """The field that decides what the container runs."""
        return *self.path, "args" if self.spec.get("args") else "command"

    @property
    def command_sentence(self) -> str:
        """What the container runs, without a final period."""
        if self.command:
            return tr("Container {name} runs “{command}”", name=self.name, command=self.command)
        return tr("Container {name} runs the default command of {image}", name=self.name, image=self.spec["image"])


def command_text(words: Sequence[str]) -> str:
    """Return the start of a command as one line."""
    line = " ".join(shlex.join(words).replace("'\"'\"'", "'").split())
    return line[:COMMAND_MAX] + "…" * (len(line) > COMMAND_MAX)


def without_commands(clause: Clause, pod: Obj) -> Clause:
    """Mask the commands of a Pod's containers wherever a clause quotes them."""
    text, mismatch = clause.text, clause.mismatch
    for command in filter(None, (container.command for container in reported(pod))):
        text = re.sub(f"(?<=[“„]){re.escape(command)}(?=[”“])", "…", text)
        if mismatch and command == mismatch.wanted:
            mismatch = mismatch._replace(field=mismatch.field._replace(value=""), wanted="…")
    return clause._replace(text=text, mismatch=mismatch)


def reported(pod: Obj) -> Iterator[ContainerReport]:
    """Yield each container. One without a status has only its spec."""
    by_name = container_statuses(pod)
    for path, spec in PodSource(Field.of(PODS, pod), pod).containers():
        report = by_name.get(spec["name"], {})
        now, before = report.get("state") or {}, report.get("lastState") or {}
        ended = now.get("terminated") or {}
        yield ContainerReport(
            spec=spec,
            path=path,
            started_at=(now.get("running") or {}).get("startedAt"),
            waiting=now.get("waiting") or {},
            ended=ended,
            last_end=ended or before.get("terminated") or {},
            restarts=report.get("restartCount", 0),
            is_ready=bool(report.get("ready")),
        )
