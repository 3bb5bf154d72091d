"""The table that lists the kinds of notice, and the cache of its results."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from itertools import islice
from typing import NamedTuple
from weakref import WeakKeyDictionary

from core.analysis.readmodel.isolation import isolating
from core.analysis.references.inputs import PODS
from core.analysis.references.model import Field
from core.analysis.references.table import object_versions
from core.analysis.why.answer import Verdict
from core.analysis.why.mismatches import editable_field
from core.analysis.why.notices import (
    access,
    configuration,
    databases,
    mounts,
    pages,
    policies,
    probe_commands,
    probes,
    pull_secrets,
    routes,
    tolerations,
    variables,
    volumes,
)
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.subjects import PANELS, address_of
from core.analysis.why.view import View
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, Obj
from core.lib.language import language

Row = Callable[[View], Iterable[Notice]]

TABLE: dict[NoticeKind, Row] = {
    NoticeKind.PASSED_OVER_VOLUME: volumes.passed_over_volumes,
    NoticeKind.UNMOUNTED_VOLUME: mounts.unmounted_volumes,
    NoticeKind.UNRESOLVED_PROBE: probes.unresolved_probes,
    NoticeKind.UNSTARTED_PROBE: probe_commands.unstarted_probes,
    NoticeKind.UNMOUNTED_CLAIM_TEMPLATE: mounts.unmounted_claim_templates,
    NoticeKind.REPLACED_CLAIM: mounts.replaced_claims,
    NoticeKind.DATA_BESIDE_VOLUME: databases.data_beside_volumes,
    NoticeKind.UNREAD_CONFIGURATION: configuration.unread_configuration,
    NoticeKind.UNSERVED_FILES: pages.unserved_files,
    NoticeKind.SPLIT_RULE: routes.split_rules,
    NoticeKind.SHADOWED_RULE: routes.shadowed_rules,
    NoticeKind.UNUSED_TLS_HOST: routes.unused_tls_hosts,
    NoticeKind.DETACHED_ROUTE: routes.detached_routes,
    NoticeKind.UNUSED_PULL_SECRET: pull_secrets.unused_pull_secrets,
    NoticeKind.MISSED_ACCOUNT: access.missed_accounts,
    NoticeKind.MISSED_ROLE: access.missed_roles,
    NoticeKind.UNKNOWN_RESOURCE: access.unknown_resources,
    NoticeKind.CLUSTER_RESOURCE: access.cluster_resources,
    NoticeKind.UNUSED_POLICY: policies.unused_policies,
    NoticeKind.LEFT_OUT_RULES: policies.left_out_rules,
    NoticeKind.SPLIT_SELECTORS: policies.split_selectors,
    NoticeKind.SERVICE_PORT: policies.service_ports,
    NoticeKind.MISSED_TAINT: tolerations.missed_taints,
    NoticeKind.UNREAD_VARIABLE: variables.unread_variables,
    NoticeKind.LATE_VARIABLE: variables.late_variables,
    NoticeKind.OVERRIDDEN_VARIABLE: variables.overridden_variables,
    NoticeKind.UNEXPANDED_VARIABLE: variables.unexpanded_variables,
}
"""A row reads only objects other than Events and Leases, and `failed_starts`. Nothing else invalidates the cache."""

NOTICES_MAX = 50  # of each kind


class Result(NamedTuple):
    """A cluster's notices, the version of its objects, and the unreadable objects that the notices lack."""

    notices: tuple[Notice, ...]
    version: object
    skipped: Mapping[str, Obj]


class Audience(NamedTuple):
    """The readers who get the same notices."""

    language: str
    is_shared: bool
    is_filtered: bool


Results = dict[Audience, Result]
_results: WeakKeyDictionary[WatchCache, Results] = WeakKeyDictionary()
"""The newest results of each cluster. They are freed with its watch cache."""


def notices_of(view: View, subject: str | None = None) -> tuple[Notice, ...]:
    """Return all notices, or those that are on or related to a subject. A Pod also gets those of its workload.

    An exercise that hides anything has none.
    """
    if view.hidden:
        return ()
    notices = _cached_notices(view)
    if subject is None or not notices:
        return notices
    panels = {subject, _workload_panel(view, subject)}
    return tuple(each for each in notices if panels.intersection((each.subject, *each.related)))


def _cached_notices(view: View) -> tuple[Notice, ...]:
    """Views of the past share nothing, so each keeps its own result."""
    version: object = None
    results: Results = view.derived.setdefault(Result, {})
    stored = (view.unfiltered or view).objects
    if isinstance(stored, WatchCache) and not view.is_past:
        results = _results.setdefault(stored, {})
        version = object_versions(stored), probe_commands.failed_starts(view.unfiltered or view)
    audience = Audience(language(), view.is_shared, view.secret_filter is not None)
    result = results.get(audience)
    if result is None or result.version != version:
        current = replace(view)  # without what the rows have derived from older objects
        with unreadable.collecting() as skipped:
            notices = tuple(notice for row in TABLE.values() for notice in _find(current, row))
        result = results[audience] = Result(notices, version, skipped)
    for name, obj in result.skipped.items():
        unreadable.note(name, obj)
    return result.notices


@isolating
def _find(view: View, row: Row) -> list[Notice]:
    """Return a row's first notices. Their clauses state facts, whichever helper has built them."""
    return [
        notice._replace(clause=notice.clause._replace(verdict=Verdict.HOLDS, is_notice=True))
        for notice in islice(row(view), NOTICES_MAX)
    ]


@isolating
def _workload_panel(view: View, subject: str) -> str:
    word, _, key = subject.partition("/")
    if word != PANELS[PODS]:
        return subject
    namespace, _, name = key.partition("/")
    owner = editable_field(view, Field(PODS, namespace, name))
    return address_of(owner.resource, Key(owner.namespace, owner.name))
