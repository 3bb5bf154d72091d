"""What is wrong in a student's or a team's cluster, for the staff's consoles.

Examining a cluster takes some milliseconds, so each call examines only the few clusters whose
results are oldest. A console therefore costs the same for any number of students.
Each web process has its own results, so every request that shows them must also update them.
"""

from collections.abc import Collection
from dataclasses import dataclass
from functools import lru_cache
from math import inf
from typing import TYPE_CHECKING, NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.actors import STUDENT, TEACHER
from core.journal.traffic import failed_percent, is_troubled, sum_of_edges
from core.lib.language import language, tr
from core.models import Cluster

if TYPE_CHECKING:
    from core.analysis.incidents.grouping import Incident

EXAMINED_MAX = 3  # clusters for each call
MAX_AGE = 5.0  # wall seconds after which a cluster is examined again
EXAMINED_EVERY = 2.0  # wall seconds between two rounds of `examine_if_due`
RESULTS_MAX = 1024  # in the cache
ORDER_OF_ACTORS = {STUDENT: 0, "": 1, TEACHER: 2}


class Health(NamedTuple):
    """`incident` is in the reader's language. `failed_percent` is None if the cluster has no users."""

    incident: str = ""
    failed_percent: int | None = None


@dataclass(slots=True)
class _Result:
    examined: float = -inf
    health: Health = Health()  # noqa: RUF009


def health_of(cluster_id: int) -> Health:
    """Return the last result for a cluster, without a query. It is empty before the cluster's first turn."""
    return _result_of(cluster_id, language()).health


def examine_oldest(cluster_ids: Collection[int], now: float) -> None:
    """Update the oldest results of these clusters. It resumes no cluster."""
    results = {cluster_id: _result_of(cluster_id, language()) for cluster_id in cluster_ids}
    outdated = [each for each in results if now - results[each].examined > MAX_AGE]
    outdated.sort(key=lambda each: results[each].examined)
    for cluster_id in outdated[:EXAMINED_MAX]:
        result = results[cluster_id]
        result.examined = now  # first, so that a cluster that raises an error keeps no other waiting
        try:
            view = ClusterView.bare(Cluster.read(cluster_id))
            result.health = Health(_main_incident(view), _failed_percent(view))
        except Cluster.DoesNotExist:  # it has just been deleted
            continue


def examine_if_due(cluster_ids: Collection[int], now: float) -> None:
    """Call `examine_oldest`, unless this process has just examined one of these clusters."""
    latest = max((_result_of(cluster_id, language()).examined for cluster_id in cluster_ids), default=now)
    if now - latest > EXAMINED_EVERY:
        examine_oldest(cluster_ids, now)


@lru_cache(RESULTS_MAX)
def _result_of(cluster_id: int, language_code: str) -> _Result:
    return _Result()


def _main_incident(view: ClusterView) -> str:
    """Prefer an incident that harms requests, then what the student has caused. Name an instructor's fault last."""
    # With the explanations, these imports would delay the start of a web process.
    from core.analysis.incidents.detection import failing
    from core.analysis.incidents.grouping import incidents
    from core.web.dashboard.expected_problems import split_expected

    unexpected, _ = split_expected(view, failing(view))
    if not unexpected:
        return ""
    found = incidents(view, unexpected)
    main = min(found, key=lambda each: (not _harms_requests(view, each), ORDER_OF_ACTORS[_actor_of(each)]))
    text = main.problems[0].text
    if _actor_of(main) == TEACHER:
        return tr("{incident} (caused by an instructor)", incident=text)
    return text


def _harms_requests(view: ClusterView, incident: Incident) -> bool:
    troubled = {edge.target.lower() for edge in view.recent_traffic.edges if is_troubled(edge)}
    return not incident.is_recovering and any(problem.subject in troubled for problem in incident.problems)


def _actor_of(incident: Incident) -> str:
    actor = incident.cause.actor if incident.cause else ""
    return actor if actor in ORDER_OF_ACTORS else ""


def _failed_percent(view: ClusterView) -> int | None:
    from_users = [edge for edge in view.recent_traffic.edges if not edge.source]
    return failed_percent(sum_of_edges(from_users)) if from_users else None
