"""Everything that reads a cluster. Routes come from the URL table, and panels from their registry and from links."""

import html
import io
import logging
import re
import traceback
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from itertools import product
from random import Random
from unittest.mock import patch
from urllib.parse import quote, unquote

import orjson
from django.core.management import CommandError, call_command
from django.test import Client
from django.urls import URLPattern, reverse

from core.analysis.incidents.explanations import explain
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.analysis.why.availability import panel_of
from core.analysis.why.subjects import UnknownSubject, address_of
from core.journal.events import ComponentChanged, Intervened, QuorumChanged
from core.journal.reading import newest
from core.lib.kube.objects import Key, key_of
from core.lib.kube.resources import CHATTER
from core.lib.language import LANGUAGES
from core.models import Cluster
from core.simulator.engine.lifecycle.servers import server_of
from core.web.common.guards.permissions import CLUSTERS
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.reading import read_batch
from core.web.dashboard.history.states import STATES
from core.web.dashboard.inspect.registry import PANELS
from core.web.dashboard.parts.rendering import part_names
from core.web.dashboard.recording.period import stored_period
from core.web.dashboard.views import inspector
from tests.support.teaching.classroom.routes import ROUTES

CLUSTER_ROUTES = [route for route in ROUTES if set(CLUSTERS) & set(route.pattern.converters)]
LINK = re.compile(r'(?:#|data-inspect=")([a-z-]+)/([^"<\s]*)"')
ACTION = re.compile(r'data-action="([^"]+)"')
ACTIONS_MAX = 6
LINKS_PER_PANEL = 2  # of each kind, at one time
EXPLAINED_TIMES = 12
OK, NO_READER = 200, 405


class Readers(logging.Handler):
    """Collects `errors`, whether a reader raises or logs them. `succeeded` counts the results of each reader."""

    def __init__(self, seed: str) -> None:
        super().__init__(logging.WARNING)
        self.random = Random(seed)
        self.errors: dict[str, str] = {}  # traceback → the first reader that had it
        self.succeeded: Counter[str] = Counter()
        self.opened_groups: set[object] = set()
        self._client = Client(headers={"Accept-Language": self.random.choice(sorted(LANGUAGES))})
        self._reader = ""
        self._links: set[tuple[str, str]] = set()
        self._actions: set[str] = set()

    def read_present(self, cluster: Cluster) -> None:
        """Run the readers of the live state."""
        self._read_time(Cluster.read(cluster.pk), None)
        self._get("home", "/", {})
        for command in ("status", "why"):
            with self.running(command), suppress(CommandError):
                call_command(command, cluster.name, stdout=io.StringIO())

    def read_objects(self, cluster: Cluster, places: Iterable[tuple[str, str, str]]) -> None:
        """Open the panel of each object, which is given by its resource, namespace and name.

        The panels share one view, because most of their time goes into what it computes for the whole cluster.
        """
        with patch.object(inspector, "requested_view", return_value=ClusterView.of(Cluster.read(cluster.pk))):
            for resource, *key in places:
                address = address_of(resource, Key(*key))
                kind = address.partition("/")[0]
                self._get(f"panel {kind}", f"/clusters/{cluster.name}/inspect/{quote(address)}", {})

    def read_past(self, cluster: Cluster) -> None:
        """Ask for all explanations at many times, and run the other readers at one of them."""
        cluster = Cluster.read(cluster.pk)
        period = stored_period(cluster)
        turns = {entry.time for entry in newest(cluster.pk, (ComponentChanged, Intervened, QuorumChanged), 100)}
        writes = set(cluster.revisions.exclude(resource__in=CHATTER).values_list("time", flat=True))
        times = [period.start, period.end]
        for candidates in (turns, writes):
            stored = sorted(time for time in candidates if period.start < time <= period.end)
            times += self.random.sample(stored, min(len(stored), EXPLAINED_TIMES // 2))
        for time in times:
            with self.running(f"the view at {time - cluster.started}"):
                self._explain(ClusterView.at(cluster, time))
        self._read_time(cluster, self.random.choice(times))
        with self.running("the feed"):
            server = server_of(cluster.pk)
            revision = max(server.cache.window_start, cluster.revision - 200)
            orjson.dumps(read_batch(server, Position(revision, max(0, cluster.journal_seq - 500))))

    def emit(self, record: logging.LogRecord) -> None:
        self.errors.setdefault(self.format(record), self._reader)

    def _read_time(self, cluster: Cluster, time: float | None) -> None:
        view = ClusterView.of(cluster) if time is None else ClusterView.at(cluster, time)
        query = {"q": "failing"}
        if time is None:  # `read_past` covers the whole period
            query["from"] = f"{max(0, view.now - cluster.started - 5):.2f}"
        else:
            query |= {"at": repr(time - cluster.started + 0.001), "from": "0"}
        groups = self._explain(view)
        subjects = list(groups.values())
        for route in CLUSTER_ROUTES:
            for path in self._paths(route, cluster, subjects):
                self._get(route.name, path, query)
        self._get("text", reverse("text", args=[cluster.name]), query | {"q": ""})
        self._get("matrix", reverse("matrix", args=[cluster.name]), query | {"name": "permissions"})
        for part in part_names(view, 3):
            self._get("part", reverse("part", args=[cluster.name]), query | {"name": part})
        for index in ("0", "2", "50"):
            followed = {"follow": "latest", "index": index, "snapshot": "yes"}
            self._get("reconciliation", reverse("reconciliation", args=[cluster.name]), query | followed)
        self._read_roles(view, query)
        new = [subject for group, subject in groups.items() if group not in self.opened_groups]
        self.opened_groups.update(groups)
        self._open_panels(cluster, new or subjects[:1], query)

    def _read_roles(self, view: ClusterView, query: dict[str, str]) -> None:
        """Ask for the advice of each role, and preview a few of the actions that the pages have offered."""
        name = view.cluster.name
        for role in view.manual_roles:
            self._get("by-hand-advice", reverse("by-hand-advice", args=[name]), query | {"role": role})
        for action in self.random.sample(sorted(self._actions), min(len(self._actions), ACTIONS_MAX)):
            self._get("by-hand-preview", reverse("by-hand-preview", args=[name]), query | {"action": action})
        self._actions.clear()

    def _explain(self, view: ClusterView) -> dict[object, str]:
        """Explain every subject, and return one of each group that is in the same state.

        A panel would show a missing record as a missing subject, so this calls `explain` itself.
        """
        groups = {}
        subjects = list(_subjects(view))
        self.random.shuffle(subjects)
        for subject, state in subjects:
            chain = None
            if EXPLANATIONS not in view.hidden:
                with self.running(f"why {subject} at {view.now - view.cluster.started}"), suppress(UnknownSubject):
                    chain = explain(view, subject)
                    assert chain is None or chain.clauses, "an explanation needs a reason"
            reasons = chain and (chain.question, len(chain.clauses))
            groups[state, reasons, view.is_past, bool(view.hidden)] = subject
        return groups

    def _paths(self, route: URLPattern, cluster: Cluster, subjects: list[str]) -> Iterator[str]:
        values = {name: [cluster.name] for name in CLUSTERS}
        values["seq"] = [entry.seq for entry in newest(cluster.pk, (Intervened,), 2)]
        values["revision"] = [self.random.randint(cluster.forgotten, cluster.revision)]
        values["subject"] = subjects[:3]
        values["version"], values["kind"] = ["v1"], ["Pod", "etcd"]  # of a schema, and of a panel
        names = list(route.pattern.converters)
        for arguments in product(*(values.get(name, ["1"]) for name in names)):
            yield reverse(route.name, kwargs=dict(zip(names, arguments, strict=True)))

    def _open_panels(self, cluster: Cluster, subjects: list[str], query: dict[str, str]) -> None:
        """Open each subject in its panel and some in another, each panel without a subject, and some of all links."""
        waiting = [tuple(subject.split("/", 1)) for subject in subjects]
        waiting += [(kind, self.random.choice(waiting)[1]) for kind in self.random.sample(sorted(PANELS), 8)]
        waiting += [(kind, "") for kind in PANELS]
        waiting += [("fault", str(entry.seq)) for entry in newest(cluster.pk, (Intervened,), 2)]
        opened, followed = set(), Counter()
        while waiting:
            for kind, subject in waiting:
                self._get(f"panel {kind}", f"/clusters/{cluster.name}/inspect/{kind}/{quote(subject)}", query)
            opened.update(waiting)
            self._links.update(("secret-file", subject) for kind, subject in waiting if kind == "files")
            links = sorted(self._links - opened)
            self.random.shuffle(links)
            self._links, waiting = set(), []
            for kind, subject in links:
                followed[kind] += 1
                if followed[kind] <= LINKS_PER_PANEL:
                    waiting.append((kind, subject))

    def _get(self, name: str, path: str, query: dict[str, str]) -> None:
        with self.running(f"{path} {query}"):
            response = self._client.get(path, query)
            assert response.status_code < 500, response.status_code
            is_missing = any(str(template.name).endswith("/gone.html") for template in response.templates)
            self.succeeded[name] += response.status_code in (OK, NO_READER) and not is_missing
            if response.get("Content-Type", "").startswith("text/html"):
                self._actions.update(map(html.unescape, ACTION.findall(response.text)))
                links = LINK.findall(response.text)
                self._links.update((kind, unquote(html.unescape(rest))) for kind, rest in links if kind in PANELS)

    @contextmanager
    def running(self, reader: str) -> Iterator[None]:
        self._reader = reader
        logging.getLogger().addHandler(self)
        try:
            yield
        except Exception:
            self.errors.setdefault(traceback.format_exc(limit=-5), reader)
        finally:
            logging.getLogger().removeHandler(self)


def _subjects(view: ClusterView) -> Iterator[tuple[str, object]]:
    """Yield the address of each component and object, with a value that is equal for those that are alike."""
    yield "etcd/", "etcd"
    for member in view.status["etcd"]["members"]:
        yield panel_of(member["name"]), (member["role"], member["state"])
    for part in view.parts.values():
        yield panel_of(part.target), (part.kind, part.state)
    for resource in view.registry.by_name:
        for obj in view.objects.all(resource):
            state = repr(STATES[resource](obj)) if resource in STATES else ""
            yield address_of(resource, key_of(obj)), (resource, state, frozenset(_fields(obj, depth=3)))


def _fields(value: object, depth: int) -> Iterator[str]:
    """Yield the names of the fields that are set."""
    if isinstance(value, list):
        for item in value:
            yield from _fields(item, depth)
    elif isinstance(value, dict) and depth:
        for name in value.keys() - {"metadata", "data", "selector", "rules", "subjects"}:
            yield name
            yield from _fields(value[name], depth - 1)
