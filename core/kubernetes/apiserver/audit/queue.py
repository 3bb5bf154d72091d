"""Stores audit events for the worker that runs the nodes, which writes the log (`core.simulator.engine.nodes.audit_log`)."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import partial
from itertools import count
from random import Random

from django.db.transaction import on_commit

from core.journal import announce
from core.kubernetes.apiserver.access.attributes import Attributes, attributes_of
from core.kubernetes.apiserver.access.authorization import Authorizer
from core.kubernetes.apiserver.audit.events import AuditedRequest
from core.kubernetes.apiserver.audit.policy import rule_for
from core.kubernetes.apiserver.configuration import ConfigurationCache
from core.kubernetes.apiserver.processing.trace import Trace
from core.kubernetes.etcd import Group, Transaction
from core.lib.kube.errors import ApiError
from core.lib.kube.names import uid
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.models import AuditBatch

AUDIT_EVENTS = "audit events"  # stands among the resources of an announcement, to wake the cluster's worker
BATCHES_MAX = 500  # that wait while the clock is paused


class AuditQueue:
    """The audit backend of one API server."""

    def __init__(self, group: Group, authorizer: Authorizer, configuration: ConfigurationCache) -> None:
        self._group, self._authorizer, self._configuration = group, authorizer, configuration
        self._serial = count()

    def add_all(self, transaction: Transaction, answered: Sequence[tuple[Trace, Obj | ApiError]]) -> None:
        """Log the requests of a transaction."""
        if rules := self._configuration.of(transaction.cluster).audit.get("rules"):
            selected = (self._select(rules, trace, answer) for trace, answer in answered)
            self._store(transaction, list(filter(None, selected)))

    def add(self, trace: Trace, answer: Obj | ApiError, asked: Attributes | None = None) -> None:
        """Log a request that was answered without a transaction. `asked` is for a non-resource URL."""
        rules = self._configuration.current().audit.get("rules")
        if rules and (selected := self._select(rules, trace, answer, asked)):
            with self._group.transaction() as transaction:
                self._store(transaction, [selected])

    @contextmanager
    def of_url(self, request: Request, asked: Attributes) -> Iterator[None]:
        """Log the request for a non-resource URL that the block answers."""
        try:
            yield
        except ApiError as error:
            self.add(Trace(request, message=error.message), error, asked)
            raise
        self.add(Trace(request), {}, asked)

    def _select(
        self, rules: Sequence[Obj], trace: Trace, answer: Obj | ApiError, asked: Attributes | None = None
    ) -> AuditedRequest | None:
        user, asked = trace.request.user, asked or attributes_of(trace.request)
        rule = rule_for(rules, user.impersonator or user, asked)
        return AuditedRequest(trace, asked, answer, self._authorizer.decide(user, asked), rule) if rule else None

    def _store(self, transaction: Transaction, selected: Sequence[AuditedRequest]) -> None:
        if not selected:
            return
        random = Random(f"{transaction.cluster.seed}:{transaction.revision}:{transaction.now}:{next(self._serial)}")
        lines = "".join(line for each in selected for line in each.lines(uid(random), transaction.now))
        from_client = not all(each.trace.request.is_component for each in selected)
        AuditBatch.objects.create(cluster=transaction.cluster, lines=lines, from_client=from_client)
        newest = AuditBatch.objects.filter(cluster=transaction.cluster).order_by("-pk")
        if surplus := list(newest.values_list("pk", flat=True)[BATCHES_MAX:]):
            newest.filter(pk__in=surplus).delete()
        on_commit(partial(announce, transaction, also=frozenset({AUDIT_EVENTS} if from_client else ())))
