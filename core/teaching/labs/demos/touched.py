"""Finds the subjects that a line of a demo has changed, read or broken."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import name_of
from core.analysis.why.availability import panel_of
from core.journal.actors import SENT_FROM_OUTSIDE
from core.lib.kube.objects import key_of
from core.simulator.engine.history.checkpoints import PAST
from core.teaching.labs.cel_context import Mark
from core.teaching.labs.demos.presentation import OBJECTS
from core.teaching.labs.parsing.changed_objects import changed_objects
from core.teaching.labs.runner.comparison import GENERATED
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.invocation import Failed, kinds_of

SUBJECTS_MAX = 20
POD_VERBS = ("exec", "logs", "attach", "debug", "port-forward")


def touched_by_fault(arguments: str) -> list[str]:
    """Return the target of a fault."""
    return [target if target.startswith(OBJECTS) else panel_of(target) for target in arguments.split()[:1]]


def touched_by_line(view: ClusterView, since: Mark, line: str, commands: Sequence[Command]) -> list[str]:
    """Return what a shell line wrote, or else what it named. `commands` are its calls of kubectl."""
    named = [subject for command in commands for subject in _named(view, command)]
    subjects = [*(list(_written(view, since)) or named), *_contacted(view, line)]
    return list(dict.fromkeys(subjects))[:SUBJECTS_MAX]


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
    paths = [each for each in (kinds, *names) if "/" in each]
    for path in paths or [f"{kind}/{name}" for kind in kinds.split(",") for name in names or ["*"]]:
        kind, _, name = path.partition("/")
        with suppress(Failed):
            for row in kinds_of(kind, view.registry) if re.fullmatch(r"[\w.:*-]+", name) else ():
                yield f"object/{row.name}/{namespace}/{name}" if row.namespaced else f"object/{row.name}/{name}"


def _contacted(view: ClusterView, line: str) -> Iterator[str]:
    words = set(re.findall(r"[\w-]+", line))
    if words & {"ssh", "scp"}:
        yield from (f"node/{word}" for word in sorted(words) if f"node/{word}" in view.parts)
    if words & {"curl", "wget", "nc", "nslookup"}:
        yield from (f"service/{key}" for key in map(key_of, view.objects.all("services")) if key.name in words)
    if words & {"docker", "podman"}:
        yield "registry/"
