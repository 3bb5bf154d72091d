"""An in-process API client that sends a dashboard user's requests through the whole API server pipeline.

A user who is logged in acts as a cluster administrator under their own name, so the event log shows who made each
change. Anonymous users act as `kubernetes-admin`, the user in the kubeconfig. As with kubectl, a request waits for an
etcd leader before it times out.
"""

from dataclasses import dataclass, replace
from typing import Any

from core.journal.actors import TEACHER, author
from core.kubernetes.apiserver.access.authorization import attributes_of
from core.kubernetes.apiserver.access.impersonation import impersonate
from core.kubernetes.apiserver.clientclock import ClockReading
from core.kubernetes.apiserver.http.directory import Directory, Entry
from core.kubernetes.apiserver.http.resources import deprecation_warnings
from core.lib.kube.customresources import CustomResource
from core.lib.kube.dry_runs import DryRunSeries
from core.lib.kube.errors import ApiError, NotAuthorized
from core.lib.kube.objects import Obj
from core.lib.kube.registry import Registry
from core.lib.kube.requests import ADMIN, AUTHENTICATED, MASTERS, Credential, Request, User, client_cause
from core.lib.kube.resources import Resource
from core.models import Cluster
from core.simulator.engine.lifecycle.servers import server_by_name
from core.terminal.kubectl.errors import Unverified

AGENT = "kubectl"
"""What the server takes the page for: so it records who owns which field, and says what will have no effect."""

_directory = Directory(server_by_name)


def user_of(login: str, cluster: Cluster | None = None) -> User:
    """Return the Kubernetes user of a login, which is empty for an anonymous visitor. Pass the cluster to send requests."""
    user = User(login, (MASTERS, AUTHENTICATED)) if login else ADMIN
    return replace(user, is_instructor=True) if cluster and author(cluster, login) == TEACHER else user


def request_to(verb: str, row: Resource, namespace: str = "", name: str = "", **more: Any) -> Request:
    """Return a request to a resource, in the row's version."""
    return Request(verb, row.name, namespace, name, version=row.version * isinstance(row, CustomResource), **more)


@dataclass(frozen=True, slots=True)
class Client:
    """`entry` is the cluster's API server, `user` who asks it; `acting` the name to act under instead (`--as`), and
    `groups` that user's.

    Requests and responses are in client time, as over HTTPS. A client serves one command, and keeps the `offset` from
    its start, so that the command can compare the objects that it reads.
    """

    entry: Entry
    user: User
    acting: str = ""
    groups: tuple[str, ...] = ()
    offset: int = 0
    warnings: list[str] | None = None  # if set, collects the warnings of all responses
    is_exact: bool = False  # whether the command must print exactly what the real kubectl would
    owned_pods_only: bool = False  # whether `deploy/web` passes over the Pods that it selects but does not own
    agent: str = AGENT
    series: DryRunSeries | None = None  # set by `previewing`

    @classmethod
    def of(cls, cluster: Cluster, login: str = "", *, is_insecure: bool = False) -> Client:
        """Raises ApiError when the API server is down."""
        entry = _directory.find_insecurely(cluster.name) if is_insecure else _directory.find(cluster.name)
        if entry.cluster.pk != cluster.pk:  # deleted, and another made of that name, a moment ago
            _directory.forget(cluster.name)
            entry = _directory.find(cluster.name)
        return cls(entry, user_of(login, cluster), offset=entry.server.offset(entry.cluster))

    @property
    def clock(self) -> ClockReading:
        """The cluster's time, and this client's offset from it."""
        return ClockReading(self.entry.server.now(self.entry.cluster), self.offset)

    @property
    def now(self) -> float:
        """The time from which the ages in its responses count."""
        return self.clock.client_time

    @property
    def registry(self) -> Registry:
        """The cluster's resources, including a definition that was just written."""
        if self.series is not None and self.series.earlier.registry is not None:
            return self.series.earlier.registry
        self.entry.server.cache.catch_up()
        return self.entry.server.cache.registry

    def previewing(self) -> Client:
        """Return a copy whose writes are dry runs, and whose later requests find what those would have stored."""
        return replace(self, series=DryRunSeries())

    def with_current_clock(self) -> Client:
        """Return a copy that has read the cluster's clock again, for a command that keeps running."""
        cluster = Cluster.read(self.entry.cluster.pk)
        return replace(self, entry=self.entry._replace(cluster=cluster), offset=self.entry.server.offset(cluster))

    def unverified_if(self, condition: object) -> None:
        """Mark a case in which the built-in kubectl only approximates the real one. Raises Unverified if `is_exact`."""
        if condition and self.is_exact:
            raise Unverified

    def signed(self, request: Request) -> Request:
        """The request with who asks, by the rule that holds over HTTP too. Raises Forbidden for who may not act as that
        user."""
        asked, authorizer = attributes_of(request), self.entry.server.authorizer
        request.user = impersonate(authorizer, self.user, asked, self.acting, self.groups)
        request.user_agent, request.cause = self.agent, client_cause(request.user)
        request.is_component = False
        if self.is_exact:  # the journal shows the request as it would show that of the real kubectl
            request.credential = Credential.TOKEN
        return request

    def send(self, request: Request) -> Obj:
        """The answer, shared: not to be changed. What else is said (code, warnings) is in the request. Raises
        ApiError."""
        self.signed(request)
        batcher, client_clock = self.entry.batcher, self.entry.server.client_clock
        client_clock.convert_request(request, self.offset)
        request.series = self.series
        if self.series is not None and not request.is_read:
            request.set_dry_run()
        answer = batcher.read(request) if request.is_read and self.series is None else batcher.submit(request)
        if self.warnings is not None:
            row = self.entry.server.cache.registry.find(request.resource, request.version)
            deprecation = deprecation_warnings(row) if row and not isinstance(answer, NotAuthorized) else []
            self.warnings.extend(each for each in (*request.warnings, *deprecation) if each not in self.warnings)
        if isinstance(answer, ApiError):
            raise answer
        if self.series is not None:
            self.series.confirm()
        return client_clock.convert_response(request, answer, self.clock)

    def ask(
        self, verb: str, resource: Resource | str, namespace: str = "", name: str = "", body: Any = None, **more: Any
    ) -> Obj:
        """One request; `more` are fields of Request. Raises ApiError."""
        if isinstance(resource, Resource):
            return self.send(request_to(verb, resource, namespace, name, body=body, **more))
        return self.send(Request(verb, resource, namespace, name, body=body, **more))
