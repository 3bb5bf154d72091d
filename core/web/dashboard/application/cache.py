"""Keeps the newest documents of each cluster, so that its viewers share them until an input changes."""

import re
from threading import Lock
from weakref import WeakKeyDictionary

import orjson

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.references.calls import recent_failures
from core.analysis.references.table import TABLE, object_versions
from core.journal.events import UsageSampled
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.language import language
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.registry import REGISTRY
from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.inspect.disclosure import disclosed_references

DOCUMENTS_MAX = 8  # of one cluster
UNCACHED = ("packet/", "call/", REGISTRY)
TIMED = re.compile(rb'"type":"(gauge|ticks|timer)"')  # a document with such a mark holds for one second

_clusters: WeakKeyDictionary[WatchCache, tuple[Lock, dict[str, tuple[object, bytes, int]]]] = WeakKeyDictionary()


def document_json(view: ClusterView, query: Query, *, is_traffic_map: bool = False) -> bytes:
    """Return the document as JSON. The past, the registry and the path of a request are not cached."""

    def build() -> bytes:
        document = traffic_map(view, query.focus, query.namespace) if is_traffic_map else document_of(view, query)
        return orjson.dumps(document)

    objects = (view.unfiltered or view).objects
    if not isinstance(objects, WatchCache) or any(each.startswith(UNCACHED) for each in query.focus):
        return build()
    key = repr((query, is_traffic_map, language(), view.hidden, objects is view.objects))
    lock, documents = _clusters.setdefault(objects, (Lock(), {}))
    with lock:  # all viewers ask after the same feed message
        rates = view.recent_traffic.edges and (view.recent_traffic, int(view.now))
        failures, references = _findings(view, is_traffic_map=is_traffic_map)
        version = object_versions(objects), view.cluster.topology, view.cluster.paused, rates, failures, references
        cached = documents.pop(key, None)
        has_marks = not (is_traffic_map or view.hidden)
        marks = has_marks and (view.probe_failures, [past.seq for past in view.journal(UsageSampled, most=1)])
        if cached is None or cached[0] != (version, marks) or (cached[2] != int(view.now) and TIMED.search(cached[1])):
            cached = (version, marks), build(), int(view.now)
        documents[key] = cached
        if len(documents) > DOCUMENTS_MAX:
            del documents[next(iter(documents))]
        return cached[1]


@isolating
def _findings(view: ClusterView, *, is_traffic_map: bool) -> tuple[object, object]:
    """Return the failed calls and the references, which can change a document without a change of an object."""
    failures = {call._replace(calls=0) for call in recent_failures(view)}
    return failures, () if is_traffic_map else disclosed_references(view, *TABLE)
