"""Replaces names that differ between runs, such as those of Pods and of the etcd leader, with `let` variables."""

import re
from collections.abc import Iterator

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.objects import controller_of
from core.lib.kube.pods import node_of
from core.teaching.labs.demo_saving.draft import Scene

TOKEN = re.compile(r"\w[\w.-]*")
SCHEDULED_TIME = re.compile(r"(?<=-)\d{8}-$")  # in the names of a CronJob's Pods
PODS = "objects.pods.filter(p, p.metadata.namespace == '{}' && p.metadata.name.startsWith('{}'))"
LETTERS = str.maketrans("0123456789", "abcdefghij")  # a variable's name has no digits


def replace_names(scene: Scene, view: ClusterView, variables: dict[str, str]) -> None:
    """Define a variable for each new name in the command. `variables` maps the names so far to their variables."""
    tokens = TOKEN.findall(scene.command)
    for name, prefix, choices in _candidates(view):
        if name in tokens and name not in variables:
            taken = [f"answers.{each}" for each in variables.values() if each.startswith(prefix)]
            if taken:
                choices = f"({choices}.filter(x, !(x in [{', '.join(taken)}])) + {choices})"
            variables[name] = prefix + str(len(taken) or "").translate(LETTERS)
            scene.before.append(f"let {variables[name]} = {choices}[0]")
            scene.fallbacks[scene.before[-1]] = [f"let {variables[name]} = '{name}'"]
    scene.command = TOKEN.sub(
        lambda word: f"{{{variables[word[0]]}}}" if word[0] in variables else word[0], scene.command
    )


def _candidates(view: ClusterView) -> Iterator[tuple[str, str, str]]:
    """Yield a name, the prefix of its variable, and an expression for the names that can take its place."""
    for member in view.status["etcd"]["members"]:
        if member["role"] in ("leader", "follower"):
            yield member["name"], "mymember", f"members.filter(m, roles[m] == '{member['role']}')"
    for pod in view.objects.all("pods"):
        meta, owner = pod["metadata"], controller_of(pod) or {}
        is_generated = "generateName" in meta and owner.get("kind") != "StatefulSet"
        prefix = SCHEDULED_TIME.sub("", meta["generateName"]) if is_generated else meta["name"]
        pods = PODS.format(meta["namespace"], prefix)
        if is_generated:
            yield meta["name"], "mypod", f"{pods}.map(p, p.metadata.name)"
        if meta["namespace"] != "kube-system" and owner.get("kind") != "DaemonSet":
            yield node_of(pod), "mynode", f"{pods}.map(p, p.spec.nodeName)"
            yield pod["status"].get("podIP", ""), "myip", f"{pods}.map(p, p.status.podIP)"
    for service in view.objects.all("services"):
        services = f"objects.services.filter(s, s.metadata.name == '{service['metadata']['name']}')"
        if (address := service["spec"].get("clusterIP", "")) != "None":
            yield address, "myip", f"{services}.map(s, s.spec.clusterIP)"
        for index, port in enumerate(service["spec"].get("ports", ())):
            yield str(port.get("nodePort", "")), "myport", f"{services}.map(s, s.spec.ports[{index}].nodePort)"
