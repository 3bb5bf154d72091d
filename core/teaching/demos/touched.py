"""Finds the subjects that a line of a demo has changed, read or broken."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from http import HTTPStatus

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import name_of
from core.analysis.why.availability import panel_of
from core.journal.actors import SENT_FROM_OUTSIDE
from core.journal.events import RequestAnswered
from core.lib.kube.objects import controller_of, key_of, labels_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.selectors import matches
from core.simulator.engine.history.checkpoints import PAST
from core.simulator.engine.history.past import earliest
from core.teaching.attribution.authors import INSTANT
from core.teaching.demos.presentation import OBJECTS
from core.teaching.expressions.cel_context import Mark
from core.teaching.parsing.changed_objects import changed_objects
from core.teaching.scripts.comparison import GENERATED
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.invocation import Failed, kinds_of

SUBJECTS_MAX = 20
REPLACED_MAX = 2  # deleted Pods, and new ones, that get their own cards
NODE_VERBS = ("drain", "cordon", "uncordon")
EVICTING_VERBS = ("drain", "taint", "delete")
POD_VERBS = ("exec", "logs", "attach", "debug", "port-forward")


def touched_by_fault(arguments: str) -> list[str]:
    """Return the target of a fault."""
    return [target if target.startswith(OBJECTS) else panel_of(target) for target in arguments.split()[:1]]


def touched_by_line(view: ClusterView, since: Mark, line: str, commands: Sequence[Command]) -> list[str]:
    """Return what a shell line wrote, or else what it named. `commands` are its calls of kubectl."""
    named = [subject for command in commands if not command.has("dry-run") for subject in _named(view, command)]
    subjects = [*(list(_written(view, since)) or named), *_contacted(view, line)]
    subjects += [each for each in named if "#" in each and GENERATED.search(each)]  # a stack would hide its labels
    verbs = {command.verb for command in commands if not command.has("dry-run")}
    is_wide = any(command.value("output") == "wide" for command in commands)
    if "delete" in verbs:
        subjects += list(_after_deletion(view, since, subjects))
    if verbs.intersection(EVICTING_VERBS):
        subjects += list(_stateful_sets_on_nodes(view, since, subjects))
    if "drain" in verbs and (budgets := list(_blocking_budgets(view, since))):
        subjects = budgets
    elif verbs.intersection(NODE_VERBS) or (is_wide and any(each.startswith("object/pods/") for each in named)):
        subjects.insert(0, "node/*")
    return list(dict.fromkeys(subjects))[:SUBJECTS_MAX]


def _after_deletion(view: ClusterView, since: Mark, deleted: Sequence[str]) -> Iterator[str]:
    """Yield replaced Pods and their replacements. Dependents are patterns, which match only those that survive."""
    before = _view_before(view, since)
    objects = {f"object/{kind}/{key_of(obj)}": obj for kind in ("pods", *WORKLOADS) for obj in before.objects.all(kind)}
    owners = {objects[each]["metadata"]["uid"] for each in deleted if each in objects}
    yield from (f"{each}*" for each, obj in objects.items() if (controller_of(obj) or {}).get("uid") in owners)
    pods = {f"object/pods/{key_of(pod)}" for pod in view.objects.all("pods")}
    for changed in (objects.keys() - pods, pods - objects.keys()):
        yield from sorted(each for each in changed if GENERATED.sub("-*", each) in deleted)[:REPLACED_MAX]


def _stateful_sets_on_nodes(view: ClusterView, since: Mark, subjects: Sequence[str]) -> Iterator[str]:
    """Yield the StatefulSets that had a Pod on a node among `subjects`. Their cards show where each Pod runs next."""
    nodes = {each.removeprefix("object/nodes/") for each in subjects if each.startswith("object/nodes/")}
    for pod in _view_before(view, since).objects.all("pods") if nodes else ():
        owner = controller_of(pod) or {}
        if node_of(pod) in nodes and owner.get("kind") == "StatefulSet":
            yield f"object/statefulsets.apps/{key_of(pod).namespace}/{owner['name']}"


def _view_before(view: ClusterView, since: Mark) -> ClusterView:
    return ClusterView.at(view.cluster, max(since.time - INSTANT, earliest(view.cluster)))


def _blocking_budgets(view: ClusterView, since: Mark) -> Iterator[str]:
    evictions = view.cluster.journal.filter(kind=RequestAnswered.kind, seq__gt=since.seq, data__subresource="eviction")
    last_codes = {
        (each.data["namespace"], each.data["name"]): each.data.get("code") for each in evictions.order_by("seq")
    }
    for (namespace, name), code in last_codes.items():
        if code == HTTPStatus.TOO_MANY_REQUESTS and (pod := view.objects.get("pods", namespace, name)):
            for budget in view.objects.all("poddisruptionbudgets.policy", namespace):
                if matches(budget["spec"].get("selector"), labels_of(pod)):
                    yield f"object/poddisruptionbudgets.policy/{key_of(budget)}"


def _written(view: ClusterView, since: Mark) -> Iterator[str]:
    """A Pod with a generated name stands for its replacement too."""
    writes = view.cluster.revisions.filter(SENT_FROM_OUTSIDE, revision__gt=since.revision).order_by("revision")
    for resource, key in writes.exclude(resource__startswith="ipaddresses").values_list("resource", "key")[:PAST]:
        name = name_of(key, resource)
        yield f"object/{resource}/{GENERATED.sub('-*', name) if resource == 'pods' else name}"


def _named(view: ClusterView, command: Command) -> Iterator[str]:
    yield from changed_objects(command.text or "")
    namespace = "*" if command.has("all-namespaces") else command.value("namespace", command.default_namespace)
    kinds, *names = ("pods", *command.names[:1]) if command.verb in POD_VERBS else command.names or ("",)
    if command.verb in ("rollout", "set") and names:
        kinds, *names = names
    names = [name for name in names if "=" not in name and not name.endswith("-")]  # without labels and taints
    fields = "#labels" if command.verb == "label" or command.has("show-labels") else ""
    paths = [each for each in (kinds, *names) if "/" in each]
    for path in paths or [f"{kind}/{name}" for kind in kinds.split(",") for name in names or ["*"]]:
        kind, _, name = path.partition("/")
        with suppress(Failed):
            for row in kinds_of(kind, view.registry) if re.fullmatch(r"[\w.:*-]+", name) else ():
                key = f"{namespace}/{name}" if row.namespaced else name
                yield f"object/{row.name}/{key}{fields}"


def _contacted(view: ClusterView, line: str) -> Iterator[str]:
    words = set(re.findall(r"[\w-]+", line))
    if words & {"ssh", "scp"}:
        yield from (f"node/{word}" for word in sorted(words) if f"node/{word}" in view.parts)
    if words & {"curl", "wget", "nc", "nslookup"}:
        yield from (f"service/{key}" for key in map(key_of, view.objects.all("services")) if key.name in words)
    if words & {"docker", "podman"}:
        yield "registry/"
