"""Says why the student's last command has changed nothing: it ran in the wrong place, or it only changed a file.

The history has no output, so each sentence states only what the command line and the cluster prove.
"""

import posixpath
import re
from collections.abc import Sequence
from dataclasses import dataclass

from core.analysis.references.model import Address
from core.lib.kube.objects import key_of, labels_of
from core.lib.kube.pods import containers_of
from core.lib.kube.resources import WORKLOADS
from core.lib.language import noted
from core.teaching.exercise_format.clauses import Clause, FileGoal, Must
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import stored_name
from core.teaching.expressions.last_command import TypedCommand
from core.teaching.expressions.mismatch import excerpt
from core.teaching.goals.advice.behavior import HELM_RECORD
from core.teaching.goals.advice.kubectl import kubectl_reason
from core.teaching.goals.advice.manifests import unapplied_file
from core.teaching.goals.advice.near_misses import Advice
from core.teaching.goals.advice.partial_commands import limit_of
from core.teaching.goals.advice.targets import is_about_settings

DOCKER = noted("You ran docker on the workstation. Its containers are not part of the cluster, so no Pod has changed.")
NOT_IN_CONTAINER = noted("You ran “{verbatim}” on the workstation, not in a container of the cluster.")
NOT_ON_NODE = noted("You ran “{verbatim}” on the workstation, not on a node.")
ONLY_IN_CONTAINER = noted("Your command ran in a container. That changes no object in the API server.")
ONLY_TUNNEL = noted("kubectl port-forward only opens a tunnel from your workstation. It changes no object.")
ONLY_RENDERED = noted("That Helm command only prints the manifests, and stores nothing.")
SAME_MANIFESTS = noted("Your upgrade has changed no object. Helm ignores a value that no template of the chart reads.")
OUTSIDE = noted(
    "The workstation is outside the cluster, so it cannot use the name or the cluster IP of the Service {name}."
)

MANAGES_CONTAINERS = re.compile(r"(docker|podman) (container )?(run|create|start|restart|stop|kill|rm|exec)\b")
NO_WRITE = (
    (re.compile(r" exec .* -- .*(>|\b(sed -i|rm|mv|cp|touch|tee|export)\b)"), ONLY_IN_CONTAINER),
    (re.compile(r" port-forward "), ONLY_TUNNEL),
)
KUBECTL = ("kubectl", "k")
CREATING_VERBS = frozenset({"apply", "create", "expose", "run"})
PUSHES = re.compile(r"(docker|podman) .*\bpush\b")
RENDERS = re.compile(r"^helm template | --dry-run")
KILLS = re.compile(r"kill (-\w+ )?1$|pkill|killall")
NODE_PATH = re.compile(r"/(etc/(kubernetes|kubelet|containerd|systemd)|var/lib/(kubelet|etcd)|etc/cni)\b")
NODE_PROGRAMS = ("systemctl", "crictl", "kubeadm", "etcdctl", "etcdutl", "apt", "apt-get", "apt-mark")
CLIENTS = ("curl", "wget", "nc", "ping", "nslookup")
ON_OTHER_MACHINES = ("ssh", "scp", "docker", "podman", "git")


@dataclass
class Commands:
    """`lesson` has the step's text and all its hints, and `opened` is the time at which the step opened.

    `error` is what the command has failed with. The reason goes to the first goal that it can explain.
    """

    context: CelContext
    command: TypedCommand
    history: str
    lesson: str
    opened: float
    error: str
    is_reported: bool = False

    def reasons(self, goal: Clause, changed: Sequence[Address]) -> list[Advice]:
        """`changed` has the objects that the student has written in this step."""
        self.context.inputs.is_volatile |= bool(PUSHES.match(self.command.text))  # a registry announces no change
        text = "" if self.is_reported else self._reason(goal, changed)
        self.is_reported |= bool(text)
        return [Advice(text, (text,), False)] if text else []

    @property
    def creates_object(self) -> bool:
        """Whether the command is one with which kubectl creates objects."""
        return self.command.words[0] in KUBECTL and not CREATING_VERBS.isdisjoint(self.command.words)

    def is_requested(self, name: str) -> bool:
        """Return whether the step's text or a hint has a command with the same verb for the object `name`."""
        start = re.escape(" ".join(self.command.words[:2]))
        return name in self.command.text and bool(re.search(rf"{start} .*\b{re.escape(name)}(?![\w-])", self.lesson))

    def _reason(self, goal: Clause, changed: Sequence[Address]) -> str:
        program, is_on_cluster = self.command.words[0], not isinstance(goal, FileGoal)
        if program not in KUBECTL and self.command.source and self.command.source[0] in KUBECTL:
            piped = TypedCommand(self.command.time, self.command.source, "|")
            text = kubectl_reason(self.context, piped, self.history, changed, self.opened)
        elif program in KUBECTL:
            text = kubectl_reason(self.context, self.command, self.history, changed, self.opened)
            if not text and isinstance(goal, Must) and is_about_settings(goal.that):
                text = next((sentence for pattern, sentence in NO_WRITE if pattern.search(self.command.text)), "")
        elif program == "helm":
            text = ONLY_RENDERED if RENDERS.search(self.command.text) and not self.command.output else ""
            text = text or self._unchanged_release(changed)
        elif MANAGES_CONTAINERS.match(self.command.text):
            text = DOCKER if _is_about_pods(goal) else ""
        else:
            text = self._wrong_place() if is_on_cluster and program not in ON_OTHER_MACHINES else ""
        if text or not is_on_cluster:
            return text
        source = goal.that.text if isinstance(goal, Must) else getattr(goal, "run", "")
        return limit_of(self.command.text, source) or unapplied_file(self.context, self.command)

    def _unchanged_release(self, changed: Sequence[Address]) -> str:
        """Report a successful upgrade that has written only Helm's own records."""
        is_only_recorded = changed and all(name.startswith(HELM_RECORD) for _, _, name in changed)
        is_upgrade = is_only_recorded and self.command.words[1:2] == ("upgrade",)
        record = self.context.view.objects.get(*changed[0]) if is_upgrade else None
        return SAME_MANIFESTS if record and labels_of(record).get("status") == "deployed" else ""

    def _wrong_place(self) -> str:
        command = self.command
        paths = [word for word in (*command.words[1:], command.output) if word.startswith("/")]
        if command.words[0] in CLIENTS:
            return self._unreachable_service()
        if command.words[0] in NODE_PROGRAMS or any(map(NODE_PATH.match, paths)):
            sentence = NOT_ON_NODE
        elif KILLS.match(command.text) or self._is_in_lesson() or self._is_for_container(paths):
            sentence = NOT_IN_CONTAINER
        else:
            return ""
        return sentence.format(verbatim=excerpt(f"{command.text} > {command.output}".removesuffix(" > ")))

    def _is_in_lesson(self) -> bool:
        """Whether the step runs the same command in a container."""
        return bool(re.search(rf"\bexec\b.* -- (sh -c .)?{re.escape(self.command.text)}(?![\w/.-])", self.lesson))

    def _is_for_container(self, paths: Sequence[str]) -> bool:
        """Whether the program is named after the image of a Pod, or a path is in a volume of one."""
        pods = [pod for pod in self.context.view.objects.all("pods") if key_of(pod).namespace != "kube-system"]
        containers = [container for pod in pods for container in containers_of(pod["spec"])]
        images = {posixpath.basename(each.get("image", "")).partition(":")[0] for each in containers}
        mounts = {mount["mountPath"].rstrip("/") for each in containers for mount in each.get("volumeMounts", ())}
        own = tuple(f"{mount}/" for mount in mounts if not mount.startswith(("/tmp", "/home")) and mount)
        return self.command.words[0] in images or any(f"{path}/".startswith(own) for path in paths)

    def _unreachable_service(self) -> str:
        hosts = {re.split("[:/]", word.rpartition("://")[2])[0] for word in self.command.words[1:]}
        for service in self.context.view.objects.all("services"):
            namespace, name = key_of(service)
            names = name, f"{name}.{namespace}", f"{name}.{namespace}.svc", f"{name}.{namespace}.svc.cluster.local"
            if not hosts.isdisjoint((*names, service["spec"].get("clusterIP"))):
                return OUTSIDE.format(name=name)
        return ""


def _is_about_pods(goal: Clause) -> bool:
    if not isinstance(goal, Must):
        return False
    resources = {*map(stored_name, goal.that.resources), *re.findall(r"resource == .([\w.]+)", goal.that.text)}
    return not resources.isdisjoint(("pods", *WORKLOADS))
