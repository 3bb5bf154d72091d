"""Requests as the journal has them. One that waited has two entries there, and is one request here."""

from dataclasses import dataclass
from itertools import groupby

from core.analysis.readmodel.cluster_view import ClusterView, Past
from core.analysis.why.formatting import quoted
from core.analysis.why.requests import each_once
from core.journal.events import Line, RequestAnswered
from core.kubernetes.apiserver.admission.verdicts import is_policy_line
from core.kubernetes.apiserver.processing import trace
from core.lib.language import tr, translate_noted

LOOKED_AT = 4  # times as many entries as requests: one that waited has two

Request = Past[RequestAnswered]


@dataclass(frozen=True, slots=True)
class PolicyVerdict:
    """The verdict of a Pod Security level, an admission policy or a webhook."""

    name: str
    verdict: str
    is_refusal: bool


@dataclass(frozen=True, slots=True)
class Stage:
    """A stage's verdict, and who gave it. `left` and `share` indicate when it began and how long it took, in percent
    of the whole."""

    name: str
    verdict: str
    who: str
    is_refusal: bool
    micros: int
    left: float
    share: float
    policies: tuple[PolicyVerdict, ...] = ()


def newest(view: ClusterView, most: int) -> list[Request]:
    """The newest first."""
    return each_once(view.journal(RequestAnswered, most=most * LOOKED_AT))[:most]


def stages(request: RequestAnswered) -> list[Stage]:
    """Its way. A stage has a line for each plugin that spoke, and becomes one."""
    found: list[Stage] = []
    begun, total = 0, max(1, request.micros)
    for name, run in groupby(request.stages, key=lambda line: line.stage):
        lines = list(run)
        render = quoted if name == trace.Stage.AUTHORIZATION else translate_noted  # the reason is in RBAC's own words
        micros = sum(line.micros for line in lines)
        found.append(
            Stage(
                name=name,
                verdict="; ".join(translate_noted(line.verdict) for line in lines),
                who="; ".join(render(line.who) for line in lines if line.who),
                is_refusal=name == request.refused,
                micros=micros,
                left=round(100 * begun / total, 2),
                share=round(100 * micros / total, 2),
                policies=tuple(_verdict(line, request) for line in lines if is_policy_line(line)),
            )
        )
        begun += micros
    return found


def _verdict(line: Line, request: RequestAnswered) -> PolicyVerdict:
    """The request's row already shows the message of a refusal."""
    is_refusal = line.stage == request.refused and line is request.stages[-1]
    return PolicyVerdict(
        line.who, tr("rejected the request") if is_refusal else translate_noted(line.verdict), is_refusal
    )
