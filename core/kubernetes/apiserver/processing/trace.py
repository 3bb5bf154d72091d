"""What each stage of a request's way said: the lines the inspector shows and the journal keeps.

A line is (stage, verdict, who, microseconds since the line before). The stopwatch is handed in: a driven cluster uses one
that stands still, so that the same seed and inputs give the same journal byte for byte.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from enum import StrEnum

from core.journal.events import Line, RequestAnswered
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Credential, Request
from core.lib.language import noted

Stopwatch = Callable[[], int]  # nanoseconds from any origin

REFUSED = noted("refused: {message}")
MESSAGE_MAX = 2_000  # characters of an answer's message that are kept: some repeat what a client sent


def zero_stopwatch() -> int:
    """A stopwatch that stands still."""
    return 0


class Stage(StrEnum):
    """The stages of a request's way, in their order. `REGISTRY` compares it with what is stored: is it there, is it the one
    that was meant? Of an update it does so before admission."""

    AUTHENTICATION = "authentication"
    AUTHORIZATION = "authorization"
    DECODE = "decode"
    MUTATING = "mutating admission"
    DEFAULTING = "defaulting"
    VALIDATION = "validation"
    VALIDATING = "validating admission"
    REGISTRY = "registry"
    ETCD = "etcd"


NEXT_STAGE = {
    Stage.AUTHENTICATION: Stage.AUTHORIZATION,
    Stage.AUTHORIZATION: Stage.DECODE,
    Stage.DECODE: Stage.REGISTRY,
    Stage.MUTATING: Stage.DEFAULTING,
    Stage.DEFAULTING: Stage.VALIDATION,
    Stage.VALIDATION: Stage.VALIDATING,
    Stage.VALIDATING: Stage.REGISTRY,
}
"""Whose turn it is once a stage has let a request pass."""


@dataclass(slots=True)
class Trace:
    """The way of one request.

    is_told   whether anybody wants to know: else nothing is taken down
    at        the stage that has it now: what is refused without a word of a stage's own is refused there
    refused   the stage that refused it
    revision  the newest that it wrote
    code, message   what was answered
    """

    request: Request
    stopwatch: Stopwatch = zero_stopwatch
    is_recorded: bool = True
    lines: list[Line] = field(default_factory=list)
    at: Stage = Stage.AUTHENTICATION
    refused: Stage | None = None
    revision: int = 0
    code: int = 0
    message: str = ""
    _last: int = 0
    annotations: tuple[tuple[str, str], ...] = ()  # for the audit log

    def __post_init__(self) -> None:
        self._last = self.stopwatch()

    def note(self, stage: Stage, verdict: str, who: str = "") -> None:
        """`stage` said `verdict`, and let the request pass; `who` is the plugin, rule or user it was said by or about."""
        if not self.is_recorded:
            return
        now = self.stopwatch()
        self.lines.append(Line(stage, verdict, who, (now - self._last) // 1000))
        self._last = now
        self.at = NEXT_STAGE.get(stage, stage)

    def refuse(self, stage: Stage, message: str, who: str = "") -> None:
        """`stage` refused the request. Etcd has a line only where it was asked to write."""
        self.refused = stage
        if stage is not Stage.ETCD:
            self.note(stage, REFUSED.format(message=shortened(message)), who)

    def withdraw(self, stage: Stage) -> None:
        """`stage` said nothing after all."""
        self.lines = [line for line in self.lines if line.stage is not stage]

    def conclude(self, answer: Obj | ApiError) -> None:
        """Note what was answered."""
        if not isinstance(answer, ApiError):
            self.code = self.request.code
            return
        self.code, self.message = answer.code, shortened(answer.message)
        if self.refused is None and self.is_recorded:
            self.refuse(self.at, answer.message)

    def reopen(self) -> None:
        """Forget the conclusion of a request that was waiting for etcd."""
        self.refused, self.message = None, ""

    def journal_event(self) -> RequestAnswered:
        """As it is journaled."""
        request = self.request
        return RequestAnswered(
            actor=request.user.name,
            verb=request.verb,
            resource=request.resource,
            subresource=request.subresource,
            namespace=request.namespace,
            name=request.name,
            code=self.code,
            message=self.message,
            stages=tuple(self.lines),
            refused=self.refused or "",
            micros=sum(line.micros for line in self.lines),
            revision=self.revision,
            cause=request.cause,
            client=None if request.credential is Credential.IN_PROCESS else request.user_agent.partition("/")[0],
        )


def shortened(message: str) -> str:
    """As much of an answer's message as is kept."""
    return message if len(message) <= MESSAGE_MAX else f"{message[:MESSAGE_MAX]}…"
