"""Compares the failed requests of the two clusters, and says where the difference came from. Pure.

A request fails in one of a few ways, and in a challenge each way has one cause. So the outcomes
of the requests explain the difference, without a guess about what the player meant to do.
"""

from dataclasses import dataclass
from typing import NamedTuple

from core.journal.events import Outcome
from core.lib.language import marked, tr
from core.teaching.challenges.counts import Counts
from core.teaching.challenges.deviations import Deviations

TIE_SHARE = 0.05  # of the copy's failed requests
TIE_SECONDS = 2

NO_RESPONSE = (Outcome.TIMEOUT, Outcome.UNREACHABLE)
REFUSED = (Outcome.REFUSED,)
OVERLOAD = (Outcome.CLOSED,)
LABELS: dict[tuple[Outcome, ...], str] = {
    NO_RESPONSE: marked("Timed out: the Pod was not reachable"),
    REFUSED: marked("Refused: no server was listening"),
    OVERLOAD: marked("Reset: the Pod was overloaded"),
    (Outcome.ERROR,): marked("HTTP error"),
}

EARLIER = marked(
    "You stopped sending requests to the failed node sooner. "
    "They timed out for {player} s in your cluster, and for {kubernetes} s with Kubernetes."
)
LATER = marked(
    "The failed node’s Pods stayed ready endpoints for longer. "
    "Requests timed out for {player} s in your cluster, and for {kubernetes} s with Kubernetes."
)
SMALLER_SHARE = marked("A smaller share of your ready endpoints was on the node that failed.")
LARGER_SHARE = marked("A larger share of your ready endpoints was on the node that failed.")
STALE_ENDPOINTS = marked(
    "Your Service sent requests to Pods that had crashed, were starting or were gone, "
    "or it had no ready endpoint. The EndpointSlice controller follows each change of a Pod at once."
)
TOO_FEW_PODS = marked(
    "Too few Pods served the users. A new replica helps only after it is created, bound to a node "
    "and listed as an endpoint."
)
REASONS_FOR_MORE: dict[tuple[Outcome, ...], str] = {
    REFUSED: STALE_ENDPOINTS,
    OVERLOAD: TOO_FEW_PODS,
}
OTHER_SCENARIO = marked(
    "Your cluster did not meet the same events as the copy, so the two counts are not comparable.",
)


class Row(NamedTuple):
    """The requests that failed in one way."""

    label: str
    player: int
    kubernetes: int


@dataclass(frozen=True, slots=True)
class Result:
    """Its texts are in the reader's language. The largest of the `reasons` comes first."""

    headline: str
    rows: list[Row]
    reasons: list[str]


def result_of(player: Counts, kubernetes: Counts, deviations: Deviations) -> Result:
    """Return the result of a challenge that is over."""
    rows = {
        outcomes: Row(tr(label), sum(player.of(*outcomes)), sum(kubernetes.of(*outcomes)))
        for outcomes, label in LABELS.items()
    }
    shown = [row for row in rows.values() if row.player or row.kubernetes]
    if not deviations.is_same_scenario:
        return Result(tr("Time is up"), shown, [tr(OTHER_SCENARIO)])
    tolerance = TIE_SHARE * sum(kubernetes.failed)
    differences = {outcomes: row.player - row.kubernetes for outcomes, row in rows.items()}
    reasons = [
        _reason(outcomes, difference, player, kubernetes)
        for outcomes, difference in sorted(differences.items(), key=lambda pair: -abs(pair[1]))
        if abs(difference) > tolerance
    ]
    headline = _headline(sum(differences.values()), tolerance)
    return Result(headline, shown, list(filter(None, reasons)))


def _headline(difference: int, tolerance: float) -> str:
    if abs(difference) <= tolerance:
        return tr("You did about as well as Kubernetes")
    return tr("You beat Kubernetes") if difference < 0 else tr("Kubernetes lost fewer requests")


def _reason(
    outcomes: tuple[Outcome, ...],
    difference: int,
    player: Counts,
    kubernetes: Counts,
) -> str:
    if outcomes == NO_RESPONSE:
        return _node_reason(difference, player, kubernetes)
    return tr(REASONS_FOR_MORE[outcomes]) if difference > 0 and outcomes in REASONS_FOR_MORE else ""


def _node_reason(difference: int, player: Counts, kubernetes: Counts) -> str:
    own, other = (sum(map(bool, counts.of(*NO_RESPONSE))) for counts in (player, kubernetes))
    if difference < 0:
        is_earlier = own < other - TIE_SECONDS
        return tr(EARLIER, player=own, kubernetes=other) if is_earlier else tr(SMALLER_SHARE)
    is_later = own > other + TIE_SECONDS
    return tr(LATER, player=own, kubernetes=other) if is_later else tr(LARGER_SHARE)
