"""Records the result of each stage of an API request, for the journal and the dashboard.

A line has the stage, its verdict, the plugin, rule or user concerned, and the microseconds since the previous line. The
caller supplies the stopwatch. With `zero_stopwatch`, the same seed and inputs give the same journal byte for byte.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from enum import StrEnum

from core.journal.events import Line, RequestAnswered
from core.lib.kube.errors import ApiError
from core.lib.kube.manual_roles import BY_HAND_AGENT
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Credential, Request
from core.lib.language import noted

Stopwatch = Callable[[], int]  # nanoseconds from any origin

REFUSED = noted("refused: {message}")
MESSAGE_MAX = 2_000  # characters of an answer's message that are kept: some repeat what a client sent


def zero_stopwatch() -> int:
    """Always return 0, so that traces contain no wall-clock durations and are reproducible."""
    return 0


class Stage(StrEnum):
    """The stages of an API request, in order.

    `REGISTRY` checks that the stored object exists and meets the preconditions. For an update, it precedes admission.
    """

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
"""The stage that a request enters after it has passed another."""


@dataclass(slots=True)
class Trace:
    """The record of one request's passage through the API server's stages.

    is_recorded     whether to collect `lines`, which only an open dashboard needs
    at              the current stage, to which an error is attributed by default
    refused         the stage that rejected the request
    revision        the latest revision that the request wrote
    code, message   the HTTP status and the error message of the response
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
        if self.request.user_agent == BY_HAND_AGENT and self.request.is_dry_run:
            self.is_recorded = False  # a preview would look like a request that the user has sent

    def note(self, stage: Stage, verdict: str, who: str = "") -> None:
        """Record that the request passed `stage` with `verdict`. `who` names the plugin, rule or user concerned."""
        if not self.is_recorded:
            return
        now = self.stopwatch()
        self.lines.append(Line(stage, verdict, who, (now - self._last) // 1000))
        self._last = now
        self.at = NEXT_STAGE.get(stage, stage)

    def refuse(self, stage: Stage, message: str, who: str = "") -> None:
        """Record that `stage` rejected the request. An etcd error adds no line, because etcd's lines stand for writes."""
        self.refused = stage
        if stage is not Stage.ETCD:
            self.note(stage, REFUSED.format(message=shortened(message)), who)

    def withdraw(self, stage: Stage) -> None:
        """Remove the lines of `stage` from the trace, such as after its writes were rolled back."""
        self.lines = [line for line in self.lines if line.stage is not stage]

    def conclude(self, answer: Obj | ApiError) -> None:
        """Record the response's status code. For an error, also record its message and the stage that rejected it."""
        if not isinstance(answer, ApiError):
            self.code = self.request.code
            return
        self.code, self.message = answer.code, shortened(answer.message)
        if self.refused is None and self.is_recorded:
            self.refuse(self.at, answer.message)

    def reopen(self) -> None:
        """Clear the provisional timeout error from the trace of a write that was waiting for etcd."""
        self.refused, self.message = None, ""

    def journal_event(self) -> RequestAnswered:
        """Return the journal event that describes the request, its stages and its response."""
        request = self.request
        has_client = request.credential is not Credential.IN_PROCESS or request.user_agent == BY_HAND_AGENT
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
            client=request.user_agent.partition("/")[0] if has_client else None,
        )


def shortened(message: str) -> str:
    """Truncate an error message to MESSAGE_MAX characters."""
    return message if len(message) <= MESSAGE_MAX else f"{message[:MESSAGE_MAX]}…"
