"""Looks up generated names with shell commands. A variable gets the name of a corresponding Pod of the new cluster."""

import re
import shlex
from collections.abc import Callable, Iterable, Iterator, Mapping

from core.kubernetes.scheduler.placement import placement_key
from core.lib.kube.objects import Obj, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.wellknown import REGION, ZONE
from core.teaching.history_scripts.generated_names import TOKEN, Field, Generated, has_generated_name, name_prefix
from core.teaching.parsing.here_documents import HERE_DOCUMENT

POD_MARK = re.compile("\0([0-9]+)\0")  # JSON escapes this character, and a name cannot have it
QUOTED = re.compile(r"""\\.|"(?:\\.|[^"\\])*"|(?P<single>'[^']*')|[^\\"']+|.""", re.DOTALL)
OUTSIDE_SINGLE_QUOTES = """'"{}"'"""
UNQUOTED_HERE_DOCUMENT = re.compile(r"<<-? *\w")
VARYING_LABELS = ("-hash", "controller-uid", "pod-template-generation", ZONE, REGION)  # their endings


class ShellNames:
    """Commands contain a `mark` for each Pod. `resolved` gets them in their final order, and adds the look-ups.

    With `has_placement`, the new cluster puts each Pod on the node that it had.
    """

    def __init__(self, pods: Iterable[Obj], shown: Callable[[str], str], *, has_placement: bool = True) -> None:
        self._pods = {str(key_of(pod)): pod for pod in pods}
        self._shown = shown
        self._has_placement = has_placement
        self._marked: list[Obj] = []
        self._variables: dict[str, str] = {}
        self._alike: dict[tuple[str, str], list[str]] = {}

    def mark(self, pod: Obj) -> str:
        """Return a word for the name of a Pod, which is in the state that the command finds it in."""
        if not has_generated_name(pod) or (self._has_placement and not controller_of(pod)):
            return self._shown(key_of(pod).name)
        self._marked.append(pod)
        return f"\0{len(self._marked) - 1}\0"

    def mark_key(self, key: str) -> str:
        """Return `NAMESPACE/NAME` for the Pod with this key, as it was while it ran."""
        namespace = key.partition("/")[0]
        if not (pod := self._pods.get(key)):
            return self._shown(key)
        metadata = {field: value for field, value in pod["metadata"].items() if field != "deletionTimestamp"}
        return f"{self._shown(namespace)}/{self.mark(pod | {'metadata': metadata, 'status': {}})}"

    def with_marks(self, command: str, generated: Mapping[str, Generated]) -> str:
        """Replace the generated values in a command, except in input that the shell does not expand."""
        line, newline, body = command.partition("\n")
        if not HERE_DOCUMENT.search(line) and not line.endswith(" -f -"):
            line, newline, body = command, "", ""
        if UNQUOTED_HERE_DOCUMENT.search(line):
            body = self._replaced(body, generated, "{}")
        parts = []
        for part in QUOTED.finditer(line):
            form = OUTSIDE_SINGLE_QUOTES if part["single"] else "{}"
            parts.append(self._replaced(part[0], generated, form))
        return "".join(parts) + newline + body

    def _replaced(self, text: str, generated: Mapping[str, Generated], form: str) -> str:
        def replacement(word: re.Match[str]) -> str:
            return form.format(self._expansion(generated[word[0]])) if word[0] in generated else word[0]

        return TOKEN.sub(replacement, text)

    def _expansion(self, value: Generated) -> str:
        namespace, name = key_of(value.obj)
        match value.field:
            case Field.POD_NAME:
                return self.mark(value.obj)
            case Field.POD_IP:
                target, path = f"pod {self.mark(value.obj)}", ".status.podIP"
            case Field.CLUSTER_IP:
                target, path = f"service {name}", ".spec.clusterIP"
            case Field.NODE_PORT:
                target, path = f"service {name}", f".spec.ports[{value.port}].nodePort"
        return f"$(kubectl get {target} -n {namespace} -o jsonpath={{{path}}})"

    def resolved(self, commands: Iterable[str]) -> Iterator[str]:
        """Yield the commands with variables. Each is set before its first use, to a Pod that no other one has."""
        variables = self._variables
        for command in commands:
            for number in POD_MARK.findall(command):
                pod = self._marked[int(number)]
                if (key := str(key_of(pod))) not in variables:
                    variables[key] = f"pod{len(variables) + 1}"
                    taken = self._alike.setdefault((placement_key(pod), self._node_of(pod)), [])
                    yield f"{variables[key]}=$({self._look_up(pod, taken)})"
                    taken.append(variables[key])
                command = command.replace(f"\0{number}\0", f"${variables[key]}")
            yield command

    def _node_of(self, pod: Obj) -> str:
        is_fixed = self._has_placement or (controller_of(pod) or {}).get("kind") == "DaemonSet"
        return node_of(pod) if is_fixed else ""

    def _look_up(self, pod: Obj, taken: list[str]) -> str:
        labels = [f"{name}={value}" for name, value in labels_of(pod).items() if not name.endswith(VARYING_LABELS)]
        query = f"-n {key_of(pod).namespace}"
        if self._has_placement:
            fields = f"spec.nodeName={node_of(pod)}"
            if phase := pod.get("status", {}).get("phase"):
                fields += f",status.phase={phase}"
            query += f" -l {shlex.quote(','.join(labels))} --field-selector {fields}"
            stages = ["grep Terminating" if is_deleting(pod) else "grep -v Terminating"]
        else:
            labels = [label for label in labels if not label.partition("=")[0].endswith("job-name")]
            query += f" -l {shlex.quote(','.join(labels))}" * bool(labels)
            query += f" --field-selector spec.nodeName={node_of(pod)}" * bool(self._node_of(pod))
            stages = [f"grep ^{name_prefix(pod)}"] * (not labels) + _state_filters(pod)
        stages += (f'grep -v "^${variable} "' for variable in taken)
        return " | ".join([f"kubectl get pods {self._shown(query)} --no-headers", *stages, "head -1", "cut -d' ' -f1"])


class LiteralNames(ShellNames):
    """Leaves each name as it is, for a script that looks up names afterward."""

    def __init__(self) -> None:
        super().__init__((), str)

    def mark(self, pod: Obj) -> str:
        """Return the name of a Pod."""
        return key_of(pod).name


def _state_filters(pod: Obj) -> list[str]:
    """Without its node, only the state tells a failing Pod of a rollout from a working one. The best match is first."""
    if is_deleting(pod):
        return ["grep Terminating"]
    return ["grep -v Terminating", "sort -rk2,2" if is_ready(pod) else "sort -k2,2"]
