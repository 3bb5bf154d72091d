"""Routes an HTTP request: finds the cluster, authenticates the user, and calls the handler for the path.

This code runs in a thread. Every `ApiError` becomes a `Status` response. An unreachable database gives status 503, and
the next request tries again.
"""

import logging
from collections.abc import Callable, Sequence
from concurrent.futures import Executor
from functools import partial
from typing import NamedTuple, TypeVar

from django.db import InterfaceError, OperationalError, connection

from core.kubernetes.apiserver.access import command_tokens
from core.kubernetes.apiserver.access.authentication import home_of
from core.kubernetes.apiserver.access.authorization import Attributes, authorize
from core.kubernetes.apiserver.access.kubeconfig import INSTRUCTOR_PREFIX
from core.kubernetes.apiserver.http import endpoints, query, resources
from core.kubernetes.apiserver.http.directory import Directory, Entry, Lookup
from core.kubernetes.apiserver.http.identity import Identities
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.negotiation import Form, is_pretty, negotiate
from core.kubernetes.apiserver.http.paths import CLUSTERS, NoSuchPath, meant_by, resource_path, segments, split_cluster
from core.kubernetes.apiserver.http.rates import HELD, RETRY_AFTER, TOO_MANY, Rates
from core.kubernetes.apiserver.http.resources import Write
from core.kubernetes.apiserver.http.responses import Answer, Response, of_error, of_text, page_not_found
from core.kubernetes.apiserver.overload import wall_seconds
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.kubernetes.apiserver.processing.trace import Stage
from core.lib.kube.errors import ApiError, Forbidden, NotFound, TooManyRequests, Unauthorized, Unavailable
from core.lib.kube.requests import Request, User
from core.models import Cluster, LiveDrill
from core.models.cluster_ownership import live_drill_state
from core.models.exam_pause import is_in_ending_exam, is_in_paused_exam
from core.models.logins import requires_login
from core.models.refusals import NotWritable
from core.models.running_exams import is_closed_by_exam

__all__ = ["Lookup", "Router"]

NO_DATABASE = "the cluster database is not responding; try again"
EXAM_ENDING = "cluster-viz: the exam has ended; wait until your work is saved"
EXAM_PAUSED = "cluster-viz: your instructor has paused the exam; wait until it resumes"
EXAM_RUNNING = "cluster-viz: your other work is closed until your exam ends; return to the exam in your browser"
TEAMMATE_IN_EXAM = "cluster-viz: a member of your team is taking an exam; until it ends, use the terminal on the page"
LIVE_DRILL_PAUSED = "cluster-viz: your instructor has paused the live drill; wait until it resumes"
LIVE_DRILL_ENDED = "cluster-viz: the live drill has ended"
HEALTH_CHECKS = (("healthz",), ("livez",), ("readyz",))
WHERE = "this port serves the Kubernetes API; the API of each cluster is at /clusters/NAME"

Result = TypeVar("Result")

log = logging.getLogger(__name__)


class Continuation(NamedTuple):
    """The rest of a write that has to wait, for example for a leader. Call `finish` in a thread that may block."""

    finish: Callable[[], Answer]


class Router:
    """Routes the API requests for all clusters of a process.

    `wall` returns the real time, by which certificates and tokens expire. Streams poll in the `readers` threads.
    """

    def __init__(self, lookup: Lookup, wall: Callable[[], float], readers: Executor) -> None:
        self.directory = Directory(lookup)
        self.identities = Identities(wall)
        self.readers = readers
        self.rates = Rates()

    def answer(self, incoming: Incoming) -> Answer:
        """Handle one request and return its response. A client's error becomes a Status in the requested format."""
        found = self._begin(incoming)
        return self._guarded(incoming, found.submit) if isinstance(found, Write) else found

    def answer_all(self, requests: Sequence[Incoming]) -> list[Answer | Continuation]:
        """Answer requests with one transaction for each cluster. Nothing waits: a write that has to gets a continuation."""
        begun = [self._begin(incoming) for incoming in requests]
        batches: dict[Batcher, dict[int, Write]] = {}
        answers: dict[int, Answer | Continuation] = {}
        for index, found in enumerate(begun):
            if isinstance(found, Write):
                batches.setdefault(found.entry.batcher, {})[index] = found
            else:
                answers[index] = found
        for batcher, writes in batches.items():
            submissions = batcher.submit_all([write.request for write in writes.values()])
            for (index, write), submission in zip(writes.items(), submissions, strict=True):
                finish = partial(self._guarded, requests[index], partial(write.finish, submission))
                answers[index] = finish() if submission.is_final else Continuation(finish)
        return [answers[index] for index in range(len(requests))]

    def _begin(self, incoming: Incoming) -> Answer | Write:
        return self._guarded(incoming, lambda: self.ask(incoming, wants_pretty(incoming)))

    def _guarded(self, incoming: Incoming, work: Callable[[], Result]) -> Result | Response:
        """Return the result of `work`, or the response to its error."""
        try:
            return work()
        except ApiError as error:
            return error_response(incoming, error)
        except NoSuchPath:
            return page_not_found()
        except Cluster.DoesNotExist:  # deleted since it was looked up
            name = meant_by(incoming.raw_path) or home_of(incoming.header(b"authorization"), incoming.certificate)
            self.directory.forget(name)
            return error_response(incoming, self.directory.missing(name))
        except NotWritable as error:
            return error_response(incoming, Unavailable(str(error), retry_after=1))
        except OperationalError, InterfaceError:
            log.warning("%s %s: cannot reach the database", incoming.method, incoming.raw_path, exc_info=True)
            return of_error(Unavailable(NO_DATABASE, retry_after=1))
        finally:
            if connection.errors_occurred:
                connection.close_if_unusable_or_obsolete()

    def ask(self, incoming: Incoming, pretty: bool) -> Answer | Write:
        """Find the cluster from the path or the credentials, and route the request. Raises ApiError or NoSuchPath.

        Database errors also propagate.
        """
        parts = segments(incoming.raw_path)
        # `kubectl get --raw /readyz` leaves the server's path out; its credentials say which cluster is meant.
        name = home_of(incoming.header(b"authorization"), incoming.certificate) if parts[:1] != (CLUSTERS,) else ""
        if not parts and not name:
            names = "" if requires_login() else f"; there are: {', '.join(Cluster.names()) or 'none'}"
            raise NotFound(WHERE + names)
        if not name:
            name, parts = split_cluster(parts)
        entry = self.directory.find(name)
        if entry.cluster.guest:  # Pods call `ask_cluster` directly, so they keep working during an exam
            incoming.student_cluster = entry.cluster.pk
            incoming.credentials_revoked = entry.cluster.credentials_revoked
        return self.ask_cluster(entry, parts, incoming, pretty)

    def must_end(self, incoming: Incoming) -> bool:
        """Return whether an exam or a revocation now closes an open stream. A database error ends no stream."""
        return self._guarded(incoming, partial(self._has_lost_access, incoming)) is True

    def _has_lost_access(self, incoming: Incoming) -> bool:
        if incoming.student_cluster is None:
            return False
        cluster = Cluster.read(incoming.student_cluster)
        is_revoked = cluster.credentials_revoked != incoming.credentials_revoked and not _is_from_terminal(incoming)
        return is_revoked or bool(self._closed_by_exam(cluster, incoming))

    def _closed_by_exam(self, cluster: Cluster, incoming: Incoming) -> str:
        """A team's kubeconfigs name no student, so one member's exam closes all. Terminals have their own guard."""
        if incoming.student_cluster is None or not is_closed_by_exam(cluster.pk, self.identities.wall()):
            return ""
        if live_drill_state(cluster.name) is None:
            return EXAM_RUNNING
        return "" if _is_from_terminal(incoming) else TEAMMATE_IN_EXAM

    def _check_live_drill(self, cluster: Cluster, incoming: Incoming) -> None:
        """Raise Forbidden unless the live drill runs. An instructor can always read, and can write until the end."""
        state = live_drill_state(cluster.name)
        is_over = state in LiveDrill.FINAL_STATES
        if state in (None, LiveDrill.State.RUNNING):
            return
        if not _has_staff_token(incoming) or (is_over and incoming.method != "GET"):
            raise Forbidden(LIVE_DRILL_ENDED if is_over else LIVE_DRILL_PAUSED)

    def _check_exams(self, cluster: Cluster, user: User, incoming: Incoming) -> None:
        """Raise Forbidden if an exam closes this cluster of a student."""
        if _has_staff_token(incoming):
            incoming.student_cluster = None
        if cluster.paused and not user.is_instructor and is_in_paused_exam(cluster.name):
            raise Forbidden(EXAM_PAUSED)
        if is_in_ending_exam(cluster.name):
            raise Forbidden(EXAM_ENDING)
        if why := self._closed_by_exam(cluster, incoming):
            raise Forbidden(why)

    def ask_cluster(self, entry: Entry, parts: tuple[str, ...], incoming: Incoming, pretty: bool) -> Answer | Write:
        """Authenticate, rate-limit and route a request to one cluster. `parts` is the path below `/clusters/NAME`."""
        path = resource_path(parts)
        try:
            user = self.identities.user_of(entry, incoming)
        except Unauthorized as error:
            if path is not None:
                request = resources.request_of(incoming, path, resources.verb_of(incoming, path))
                entry.server.record_response(request, error, Stage.AUTHENTICATION)
            raise
        if not self.rates.allow(entry.cluster):  # after authentication, so rejected clients use no tokens
            return too_many_requests()
        if entry.cluster.paused and incoming.student_cluster is not None:
            self._check_live_drill(entry.cluster, incoming)
        if entry.cluster.guest:
            self._check_exams(entry.cluster, user, incoming)
        if entry.queue_wait and parts[:1] not in HEALTH_CHECKS:
            incoming.delay = wall_seconds(entry.cluster, entry.queue_wait)
        if path is None:
            wanted = Attributes(incoming.method.lower(), path="/" + "/".join(parts))
            user = self.identities.acting_as(entry, incoming, user, wanted)
            request = Request(wanted.verb, "", user=user, user_agent=incoming.header(b"user-agent")[:256])
            request.audit_id = incoming.audit_id
            request.is_component = False
            with entry.server.audit.of_url(request, wanted):
                authorize(entry.server.authorizer, user, wanted)
                response = endpoints.answer(entry, parts, incoming, pretty)
                if isinstance(response, Response):
                    request.code = response.code
            return response
        verb = resources.verb_of(incoming, path)
        user = self.identities.acting_as(entry, incoming, user, resources.attributes(verb, path))
        if path.subresource == "proxy":  # its Accept header and its query are for the other server
            return resources.begin(resources.Asked(entry, incoming, path, verb, {}, Form(), pretty), user, self.readers)
        form = negotiate(incoming.header(b"accept"), has_tables=resources.has_tables(path))
        if form.view == "APIGroupDiscoveryList":
            form = Form(form.media_type)
        asked = resources.Asked(entry, incoming, path, verb, query.options(incoming.query_string), form, pretty)
        return resources.begin(asked, user, self.readers)


def wants_pretty(incoming: Incoming) -> bool:
    """Whether the client gets indented JSON. Raises ApiError for a malformed query."""
    asked = query.fields(incoming.query_string).get("pretty") if b"pretty" in incoming.query_string else None
    return is_pretty(asked, incoming.header(b"user-agent"))


def error_response(incoming: Incoming, error: ApiError) -> Response:
    """Return the Status of a failed request."""
    try:
        return of_error(error, pretty=wants_pretty(incoming))
    except ApiError:
        return of_error(error)


def too_many_requests() -> Response:
    """Return kube-apiserver's 429 response, with a Retry-After header."""
    refusal = of_text(TOO_MANY, TooManyRequests.code)
    refusal.headers.append((b"retry-after", str(RETRY_AFTER).encode()))
    refusal.held = HELD
    return refusal


def _has_staff_token(incoming: Incoming) -> bool:
    """Unlike `User.is_instructor`, this needs no lab run. A certificate would have authenticated the request instead."""
    return incoming.header(b"authorization").startswith(f"Bearer {INSTRUCTOR_PREFIX}") and not incoming.certificate


def _is_from_terminal(incoming: Incoming) -> bool:
    token = incoming.header(b"authorization").removeprefix("Bearer ")
    return not incoming.certificate and command_tokens.is_of_running_command(token)
