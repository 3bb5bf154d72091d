"""Compares the failed requests of the two clusters, and says where the difference came from. Pure.

The recorded reasons explain the difference, without a guess about what the player meant to do.
"""

from dataclasses import dataclass
from typing import NamedTuple

from core.lib.language import marked, tr
from core.teaching.challenges.deviations import Deviations
from core.teaching.challenges.reasons import Failures, Reason

TIE_SHARE = 0.05  # of the copy's failed requests
TIE_SECONDS = 2

LABELS = {
    Reason.NODE_DOWN: marked("Timed out: the Pod’s node was down"),
    Reason.POD_GONE: marked("Unreachable: the Pod was deleted"),
    Reason.NO_ENDPOINTS: marked("Refused: the Service had no ready endpoint"),
    Reason.NOT_LISTENING: marked("Refused: no server was listening"),
    Reason.OVERLOAD: marked("Reset: the Pod was overloaded"),
    Reason.OTHER: marked("Failed for another reason"),
}

EARLIER = marked(
    "You stopped sending requests to the failed node sooner. "
    "They timed out for {player} s in your cluster, and for {kubernetes} s with Kubernetes."
)
LATER = marked(
    "The failed node’s Pods stayed ready endpoints for longer. "
    "Requests timed out for {player} s in your cluster, and for {kubernetes} s with Kubernetes."
)
SMALLER_SHARE = marked("A smaller share of your requests went to Pods on the failed node.")
LARGER_SHARE = marked("A larger share of your requests went to Pods on the failed node.")
NO_SHARE = marked("No request went to a Pod on the failed node.")
DELETED_PODS = marked("You left deleted Pods in the EndpointSlice, so requests went to addresses that no Pod had.")
NO_ENDPOINTS = marked("Your Service had no ready endpoint for a while, so it refused every request.")
STALE_ENDPOINTS = marked(
    "Your Service sent requests to Pods that had crashed or were starting. "
    "The EndpointSlice controller follows each change of a Pod at once."
)
TOO_FEW_PODS = marked(
    "Too few Pods served the users. A new replica helps only after it is created, bound to a node "
    "and listed as an endpoint."
)
REASONS_FOR_MORE = {
    Reason.POD_GONE: DELETED_PODS,
    Reason.NO_ENDPOINTS: NO_ENDPOINTS,
    Reason.NOT_LISTENING: STALE_ENDPOINTS,
    Reason.OVERLOAD: TOO_FEW_PODS,
}
OTHER_SCENARIO = marked(
    "Your cluster did not meet the same events as the copy, so the two counts are not comparable.",
)


class Row(NamedTuple):
    """The requests that failed for one reason."""

    label: str
    player: int
    kubernetes: int


@dataclass(frozen=True, slots=True)
class Result:
    """Its texts are in the reader's language. The largest of the `reasons` comes first."""

    headline: str
    rows: list[Row]
    reasons: list[str]


def result_of(player: Failures, kubernetes: Failures, deviations: Deviations) -> Result:
    """Return the result of a challenge that is over."""
    rows = {reason: Row(tr(label), sum(player[reason]), sum(kubernetes[reason])) for reason, label in LABELS.items()}
    shown = [row for row in rows.values() if row.player or row.kubernetes]
    if not deviations.is_same_scenario:
        return Result(tr("Time is up"), shown, [tr(OTHER_SCENARIO)])
    tolerance = TIE_SHARE * sum(row.kubernetes for row in rows.values())
    differences = {reason: row.player - row.kubernetes for reason, row in rows.items()}
    reasons = [
        _explanation(reason, difference, player[reason], kubernetes[reason])
        for reason, difference in sorted(differences.items(), key=lambda pair: -abs(pair[1]))
        if abs(difference) > tolerance
    ]
    headline = _headline(sum(differences.values()), tolerance)
    return Result(headline, shown, list(filter(None, reasons)))


def _headline(difference: int, tolerance: float) -> str:
    if abs(difference) <= tolerance:
        return tr("You did about as well as Kubernetes")
    return tr("You beat Kubernetes") if difference < 0 else tr("Kubernetes lost fewer requests")


def _explanation(reason: Reason, difference: int, player: list[int], kubernetes: list[int]) -> str:
    if reason is Reason.NODE_DOWN:
        return _node_explanation(difference, player, kubernetes)
    return tr(REASONS_FOR_MORE[reason]) if difference > 0 and reason in REASONS_FOR_MORE else ""


def _node_explanation(difference: int, player: list[int], kubernetes: list[int]) -> str:
    own, other = (sum(map(bool, seconds)) for seconds in (player, kubernetes))
    if not own:
        return tr(NO_SHARE)
    if difference < 0:
        is_earlier = own < other - TIE_SECONDS
        return tr(EARLIER, player=own, kubernetes=other) if is_earlier else tr(SMALLER_SHARE)
    is_later = own > other + TIE_SECONDS
    return tr(LATER, player=own, kubernetes=other) if is_later else tr(LARGER_SHARE)
