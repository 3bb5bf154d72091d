"""Tab completion for verbs, flags, resource types and object names."""

from typing import NamedTuple

from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import Resource, resource
from core.terminal.kubectl.cli.allowlist import FORMATS, PARTS, VERBS
from core.terminal.kubectl.cli.grammar import KUBECTL, Command, flags_of
from core.terminal.kubectl.cli.invocation import Failed, kind_of
from core.terminal.kubectl.cli.kubeconfig import Kubeconfig
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.verbs.table import find_command, subcommands
from core.terminal.kubectl.client import Client

SHOWN = 200
FIRST = ("kubectl", "builtin", "clear")
OF_NODES, OF_PODS = ("cordon", "uncordon", "drain"), ("attach", "debug", "exec", "logs", "port-forward")
KINDLESS = ("apply", "replace", "run", "version", "cluster-info", "api-versions", "api-resources", "auth")
CURSOR = "<the cursor>"  # no typed word has a space
CONFIG_SECTIONS = {
    **dict.fromkeys(
        ("use", "use-context", "set-context", "get-contexts", "rename-context", "delete-context"), "contexts"
    ),
    **dict.fromkeys(("set-cluster", "delete-cluster"), "clusters"),
    **dict.fromkeys(("set-credentials", "delete-user"), "users"),
}


class Completion(NamedTuple):
    """`words` could stand in the place of the last one, of which `start` characters are typed."""

    start: int
    words: list[str]


def complete(client: Client, typed: str, kubeconfig: Kubeconfig | None = None) -> Completion:
    """`typed` is the line up to the cursor."""
    *before, last = typed.split(" ")
    words = [word for word in before if word]
    if words[:1] == ["builtin"]:
        words = words[1:]
    fitting = sorted({word for word in candidates(client, words, last, kubeconfig) if word.startswith(last)})
    return Completion(len(last), fitting[:SHOWN])


def candidates(client: Client, words: list[str], last: str, kubeconfig: Kubeconfig | None = None) -> list[str]:
    """Return the words that can follow `words`. The parser decides whether a flag's value or an argument is next."""
    if not words:
        return list(FIRST)
    prefix = last[: last.find("=") + 1] if last.startswith("-") else ""
    command = _parse([*words[1:], prefix + CURSOR]) or _parse(words[1:])
    if command is None or command.rest:
        return []
    entries = kubeconfig.sections if kubeconfig else {}
    context = kubeconfig.contexts.get(command.value("context", kubeconfig.current), {}) if kubeconfig else {}
    namespace = command.value("namespace") or str(context.get("namespace") or "default")
    if flag := next((name for name, values in command.flags.items() if CURSOR in values), ""):
        values = entries.get(f"{flag}s") or _flag_values(client, command, flag, namespace)
        return [prefix + value for value in values]
    if last.startswith("-"):
        return [f"--{each.name}" for each in flags_of(command.verb).values()]
    if not command.verb:
        return list(VERBS)
    named = list(command.names[:-1])
    if command.verb == "config" and len(named) == 1:
        return list(entries.get(CONFIG_SECTIONS.get(named[0], ""), ()))
    return kinds_and_names(client, command.verb, named, last, namespace)


def _parse(words: list[str]) -> Command | None:
    try:
        return KUBECTL.parse(words)
    except Refused:
        return None


def _flag_values(client: Client, command: Command, flag: str, namespace: str) -> list[str]:
    if flag == "namespace":
        return names(client, resource("namespaces"), "")
    if flag == "container" and command.names:
        name = command.names[0].rpartition("/")[2]
        specs = [pod["spec"] for pod in _objects(client, resource("pods"), namespace) if key_of(pod).name == name]
        return [each["name"] for spec in specs for each in (*spec.get("initContainers", ()), *spec["containers"])]
    return list(FORMATS) if flag == "output" else []


def kinds_and_names(client: Client, verb: str, named: list[str], last: str, namespace: str) -> list[str]:
    """Kinds, then names; `deploy/` also begins a name."""
    name, arguments = find_command(Command(verb, tuple(named)))
    if not arguments and (words := PARTS.get(name) or subcommands(name)):
        return list(words)
    if verb in ("config", "create"):
        return []
    named = list(arguments) if verb != "top" else name.split()[1:]
    if verb in OF_NODES:
        return names(client, resource("nodes"), "")
    if verb in OF_PODS and "/" not in last:
        return names(client, resource("pods"), namespace)
    if verb in KINDLESS:
        return []
    kind, slash, _ = last.partition("/")
    try:
        if slash:
            return [f"{kind}/{name}" for name in names(client, kind_of(kind, client.registry), namespace)]
        if named:
            return names(client, kind_of(named[0], client.registry), namespace)
    except Failed:
        return []
    return [row.plural for row in client.registry.served if row.is_stored]


def names(client: Client, row: Resource, namespace: str) -> list[str]:
    """Return the names of the objects of one resource."""
    return [key_of(obj).name for obj in _objects(client, row, namespace)]


def _objects(client: Client, row: Resource, namespace: str) -> list[Obj]:
    cache, home = client.entry.server.cache, namespace if row.namespaced else ""
    cache.catch_up()
    return list(cache.all(row.stored_as or row.name, home))
