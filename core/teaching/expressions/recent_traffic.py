"""The CEL variable `traffic`: what the clients of each Service got in the last seconds."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.traffic import by_service, counted_between, counts_in, totals_of

FIGURES = ("rate", "failed", "millis")
WINDOW = 10  # virtual seconds
DELAY = 5  # virtual seconds for which steady load can be uncounted, while single requests are counted at once
DELAY_MAX = 30  # virtual seconds; a fast cluster writes all counts in batches


def recent_traffic(view: ClusterView, since: float) -> dict[str, dict[str, float]]:
    """Return the figures of the last counted seconds by Service, or nothing if those began before the time `since`."""
    if view.now - since < WINDOW + DELAY:
        return {}
    earliest = max(since, view.now - WINDOW - DELAY_MAX)
    last_entry = view.cluster.journal_seq if view.is_past else None
    entries = counted_between(view.cluster.pk, earliest, view.now, last_entry)
    newest = max((entry.end for entry in entries), default=earliest)
    end = int(min(newest, view.now - DELAY))
    if end - WINDOW < earliest:
        return {}
    found = {}
    for service, counts in by_service(counts_in(entries, end - WINDOW, end - 1)).items():
        requests, failed, millis = totals_of(counts)
        found[service] = {"rate": requests / WINDOW, "failed": failed / requests, "millis": millis}
    return found
