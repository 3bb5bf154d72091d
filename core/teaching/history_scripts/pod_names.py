"""Names Pods in a script. A generated name differs in the new cluster, so a variable gets that of a corresponding Pod."""

import re
import shlex
from collections.abc import Callable, Iterable, Iterator

from core.kubernetes.scheduler.placement import placement_key
from core.lib.kube.objects import Obj, is_deleting, key_of, labels_of
from core.lib.kube.pods import node_of

POD_MARK = re.compile("\0([0-9]+)\0")  # JSON escapes this character, and a name cannot have it
VARYING_LABELS = ("-hash", "controller-uid", "pod-template-generation")  # their endings


class PodNames:
    """Commands contain a `mark` for each Pod. `resolved` gets them in their final order, and adds the look-ups."""

    def __init__(self, pods: Iterable[Obj], shown: Callable[[str], str]) -> None:
        self._pods = {str(key_of(pod)): pod for pod in pods}
        self._shown = shown
        self._marked: list[Obj] = []

    def mark(self, pod: Obj) -> str:
        """Return a word for the name of a Pod, which is in the state that the command finds it in."""
        if placement_key(pod) == str(key_of(pod)):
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

    def resolved(self, commands: Iterable[str]) -> Iterator[str]:
        """Yield the commands with variables. Each is set before its first use, to a Pod that no other one has."""
        variables: dict[str, str] = {}
        alike: dict[tuple[str, str], list[str]] = {}
        for command in commands:
            for number in POD_MARK.findall(command):
                pod = self._marked[int(number)]
                if (key := str(key_of(pod))) not in variables:
                    variables[key] = f"pod{len(variables) + 1}"
                    taken = alike.setdefault((placement_key(pod), node_of(pod)), [])
                    yield f"{variables[key]}=$({self._look_up(pod, taken)})"
                    taken.append(variables[key])
                command = command.replace(f"\0{number}\0", f"${variables[key]}")
            yield command

    def _look_up(self, pod: Obj, taken: list[str]) -> str:
        labels = (f"{name}={value}" for name, value in labels_of(pod).items() if not name.endswith(VARYING_LABELS))
        fields = f"spec.nodeName={node_of(pod)}"
        if phase := pod.get("status", {}).get("phase"):
            fields += f",status.phase={phase}"
        query = f"-n {key_of(pod).namespace} -l {shlex.quote(','.join(labels))} --field-selector {fields}"
        stages = [f"kubectl get pods {self._shown(query)} --no-headers"]
        stages.append("grep Terminating" if is_deleting(pod) else "grep -v Terminating")
        stages += (f'grep -v "^${variable} "' for variable in taken)
        return " | ".join([*stages, "head -1", "cut -d' ' -f1"])
