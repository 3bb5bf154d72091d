"""Replaces names that differ between runs, such as those of Pods and of the etcd leader, with `let` variables."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import Obj, key_of, labels_of
from core.lib.kube.pods import TEMPLATE_HASH, node_of, workload_of
from core.teaching.history_scripts.generated_names import TOKEN, Field, generated_in, is_of_application, name_prefix
from core.teaching.history_scripts.scenes import Scene

PODS = "objects.pods.filter(p, p.metadata.namespace == '{}' && p.metadata.name.startsWith('{}'))"
SERVICES = "objects.services.filter(s, s.metadata.namespace == '{}' && s.metadata.name == '{}')"
ROLES = {"leader": "LEADER", "follower": "A-FOLLOWER"}
LETTERS = str.maketrans("0123456789", "abcdefghij")  # a variable's name has no digits


def replace_names(scene: Scene, view: ClusterView, variables: dict[str, str]) -> None:
    """Define a variable for each new name in the command. `variables` maps the names so far to their variables."""
    tokens = TOKEN.findall(scene.command)
    for name, prefix, choices, placeholder in _candidates(scene.command, view):
        if name in tokens and name not in variables:
            taken = [f"answers.{each}" for each in variables.values() if each.startswith(prefix)]
            is_free = [f"!(x in [{', '.join(taken)}])"] if taken else []
            is_same = [" && ".join([f"x == '{name}'", *is_free])] if prefix == "mynode" else []
            if preferred := [f"{choices}.filter(x, {condition})" for condition in (*is_same, *is_free)]:
                choices = f"({' + '.join([*preferred, choices])})"  # nested filters would exceed the length limit
            variables[name] = prefix + str(len(taken) or "").translate(LETTERS)
            scene.before.append(f"let {variables[name]} = {choices}[0]")
            scene.fallbacks[scene.before[-1]] = [f"let {variables[name]} = '{name}'"]
            scene.placeholders[scene.before[-1]] = "" if taken else placeholder
    scene.command = TOKEN.sub(
        lambda word: f"{{{variables[word[0]]}}}" if word[0] in variables else word[0], scene.command
    )


def inline_variables(scenes: list[Scene], variables: dict[str, str], played: Mapping[str, object]) -> None:
    """Remove each variable whose node was the same in the replay, or for which a placeholder means the same."""
    for name, variable in variables.items():
        use, definition = f"{{{variable}}}", f"let {variable} = "
        pattern = re.compile(rf"(?<!\$)\{{{variable}\}}|answers\.{variable}\b")
        uses = [line for scene in scenes for line in (*scene.before, scene.command) for _ in pattern.findall(line)]
        found = (each.placeholders.get(line) for each in scenes for line in each.before if line.startswith(definition))
        placeholder = next(found, None)
        if variable.startswith("mynode") and played.get(variable) == name:
            values = [f"'{name}'" if line.startswith("let ") else name for line in uses]
        elif placeholder and len(uses) == 1 and use in uses[0].partition("\n")[0].split(" "):
            values = [placeholder]
        elif placeholder and uses == [f"kill {use}", f"restart {use}"]:
            values = [placeholder, "A-DEAD-MEMBER"]
        else:
            continue
        _replace_uses(scenes, definition, pattern, iter(values))


def _replace_uses(scenes: list[Scene], definition: str, pattern: re.Pattern[str], values: Iterator[str]) -> None:
    for scene in scenes:
        lines = [line for line in (*scene.before, scene.command) if not line.startswith(definition)]
        *scene.before, scene.command = (pattern.sub(lambda _: next(values), line) for line in lines)


def _candidates(command: str, view: ClusterView) -> Iterator[tuple[str, str, str, str]]:
    """Yield a name, the prefix of its variable, an expression for the names that can replace it, and any placeholder."""
    for member in view.status["etcd"]["members"]:
        if (role := member["role"]) in ROLES:
            yield member["name"], "mymember", f"members.filter(m, roles[m] == '{role}')", ROLES[role]
    replicas = Counter(map(workload_of, view.objects.all("pods")))  # a node matters most to its smallest workload
    for pod in sorted(filter(is_of_application, view.objects.all("pods")), key=lambda pod: replicas[workload_of(pod)]):
        yield node_of(pod), "mynode", f"{_pods_like(pod)}.map(p, p.spec.nodeName)", ""
    in_default = {("default", pod["metadata"].get("generateName")) for pod in view.objects.all("pods", "default")}
    for text, field, obj, port in generated_in(command, view.objects).values():
        match field:
            case Field.POD_NAME:
                is_only = in_default == {(key_of(obj).namespace, obj["metadata"]["generateName"])}
                yield text, "mypod", f"{_pods_like(obj)}.map(p, p.metadata.name)", "A-POD" if is_only else ""
            case Field.POD_IP:
                yield text, "myip", f"{_pods_like(obj)}.map(p, p.status.podIP)", ""
            case Field.CLUSTER_IP:
                yield text, "myip", f"{SERVICES.format(*key_of(obj))}.map(s, s.spec.clusterIP)", ""
            case Field.NODE_PORT:
                yield text, "myport", f"{SERVICES.format(*key_of(obj))}.map(s, s.spec.ports[{port}].nodePort)", ""


def _pods_like(pod: Obj) -> str:
    """The hash of a Pod template differs if it has a placeholder, or the time of a restart."""
    prefix = name_prefix(pod)
    prefixes = dict.fromkeys([prefix, prefix.removesuffix(f"{labels_of(pod).get(TEMPLATE_HASH)}-")])
    lists = [PODS.format(key_of(pod).namespace, each) for each in prefixes]
    return f"({' + '.join(lists)})" if len(lists) > 1 else lists[0]
