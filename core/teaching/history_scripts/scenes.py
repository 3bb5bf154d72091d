"""Makes scenes of the logged commands and the journal's faults, from the cluster's last reset on."""

import re
import shlex
from collections.abc import Iterator
from math import ceil, inf
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import Continued, DrainChanged, Intervened
from core.lib.language import tr
from core.models import Cluster, JournalEntry, UserCommand
from core.simulator.engine.history.past import earliest
from core.simulator.faults.verbs import CONTROLLER_VERBS
from core.teaching.attribution.authors import INSTANT
from core.teaching.demos.commands import DEMO_WORDS
from core.teaching.history_scripts.demo_text import ASSIGNMENTS, Scene
from core.teaching.history_scripts.names import replace_names
from core.teaching.parsing.here_documents import HERE_DOCUMENT
from core.teaching.scripts.actions import PATH, PATH_MAX
from core.terminal.workstation import user_log
from core.terminal.workstation.image import HOME

WAIT_MIN, WAIT_MAX = 30, 600  # cluster seconds; a scene waits for less by itself
ON_NODE = re.compile(r"([\w.-]+)# (.*)", re.DOTALL)
NAVIGATION = re.compile(r"|#.*|clear|exit|logout|history|PS1=.*|ssh \S+|sudo (-i|su( -)?)|cd( [^;&|]*)?")
CHANGES_SHELL = re.compile(
    r"(^|[;&] *)((export|alias|declare|source|kubens|function|\.) |\w+ *\(\)|\w+=\S* *(;|$))| config (set|use)"
)
INTERACTIVE = re.compile(
    r"(^|[;&|] *)(sudo )?(vim?|nano|less|more|watch|top|fg|(ba)?sh$|while (true|:)|ping (?!.*-c))\b"
    r"|\b(kubectl|k) (.* )?(edit |attach |get .* (-w|--watch)\b|(port-forward|proxy)[^&]*$)"
    r"|\b(logs|tail|journalctl) ([^|;&]* )?(-fu?|--follow)\b| -(it|ti) (.*\b(ba)?sh$|(?!.*-- ))"
)


class Step(NamedTuple):
    """A scene, with the journal position and the virtual time just before it."""

    seq: float
    time: float
    scene: Scene


def steps_of(cluster: Cluster, commands: list[UserCommand]) -> list[Step]:
    """Return the steps in order, as far back as the cluster's history reaches."""
    reset = cluster.journal.filter(kind=Continued.kind).values_list("seq", flat=True).last() or 0
    since = earliest(cluster)
    steps = [*_commands([each for each in commands if each.seq >= reset and each.time >= since])]
    for entry in cluster.journal.filter(kind__in=(Intervened.kind, DrainChanged.kind), seq__gt=reset, time__gte=since):
        if entry.data.get("by") != Intervened.BY_POOL and (command := _fault(cluster, entry)):
            steps.append(Step(entry.seq - 0.5, entry.time, Scene(command)))
    steps.sort(key=lambda step: step.seq)
    earlier = [row for row in commands if row.seq < reset or row.time < since]
    steps[:0] = [steps[0]._replace(scene=scene) for scene in _shell_changes(earlier)] if steps else []
    return [step._replace(time=max(since, step.time - INSTANT)) for step in steps]


def _shell_changes(earlier: list[UserCommand]) -> Iterator[Scene]:
    """The script starts with the objects that earlier commands have left, but with a new shell and kubeconfig."""
    for row in earlier:
        changes_shell = ASSIGNMENTS.fullmatch(row.text) or CHANGES_SHELL.search(row.text.partition("\n")[0])
        if changes_shell and not (NAVIGATION.fullmatch(row.text) or ON_NODE.fullmatch(row.text)):
            yield Scene(row.text, omission=tr("it changed your shell before the time that the script covers"))


def add_names_and_waits(cluster: Cluster, steps: list[Step]) -> dict[str, str]:
    """Make the scenes repeatable on another cluster, and return the variable of each name."""
    included = [step for step in steps if not step.scene.omission]
    variables: dict[str, str] = {}
    for step, end in zip(included, [*(each.time for each in included[1:]), inf], strict=False):
        replace_names(step.scene, ClusterView.at(cluster, step.time), variables)
        step.scene.after = _wait(cluster, step.time, end)
    return variables


def _fault(cluster: Cluster, entry: JournalEntry) -> str:
    if entry.kind == Intervened.kind:
        if entry.data["verb"] in CONTROLLER_VERBS and entry.data.get("by", "").startswith("root@"):
            return ""  # it only reports the edit of a manifest, which has its own scene
        return " ".join(entry.data.get(name, "") for name in ("verb", "target", "peer")).strip()
    name = entry.data["node"]
    if entry.data["how"] == "given up":  # `kubectl uncordon` also ends a drain
        node = ClusterView.at(cluster, entry.time).objects.get("nodes", "", name)
        return f"drain node/{name} stop" if node and node["spec"].get("unschedulable") else ""
    return f"drain node/{name}" if entry.data["how"] == "begun" else ""


def _commands(commands: list[UserCommand]) -> Iterator[Step]:
    written: dict[str, str | None] = {}
    directory, on_node = HOME, ""  # the script's working directory, and the `cd` commands of an SSH session
    rows = iter(commands)
    for row in rows:
        if row.terminal == user_log.CARD:
            yield Step(row.seq, row.time, Scene(f"by-hand {row.text}"))
            continue
        remote = ON_NODE.fullmatch(row.text)
        line = (remote[2] if remote else row.text).strip()
        if NAVIGATION.fullmatch(line):
            on_node = f"{on_node}{line}; " if remote and line.startswith("cd") else ""
            continue
        line = re.sub(r"^kubens (?=\w)", "kubectl config set-context --current --namespace ", line)
        end = HERE_DOCUMENT.search(line)
        last = row
        while remote and end and not line.endswith(f"\n{end[1]}") and (more := next(rows, None)):
            line += "\n" + more.text.partition("# ")[2]  # a node reports each line by itself
            last = more
        command = f"ssh {remote[1]} {shlex.quote(on_node + line)}" if remote else line
        if omitted := _unrepeatable(row, line, command):
            yield from (Step(row.seq, row.time, scene) for scene in omitted)
            continue
        scene = Scene(f"$ {command}" if command.split()[0] in DEMO_WORDS else command)
        scene.status, scene.has_error = last.status, last.has_error
        for path, text in sorted(row.files.items() - written.items()):
            if path == user_log.MORE:
                too_many = tr("it names more than {count} files, and the others are missing", count=user_log.NAMES_MAX)
                yield Step(row.seq, row.time, Scene(command, omission=too_many))
            elif text is None or len(path) > PATH_MAX or not PATH.fullmatch(path):
                yield Step(row.seq, row.time, Scene(path, omission=tr("a script cannot contain this file")))
            else:
                path = f"{HOME}/{path}"
                directory = _change_directory(
                    scene, directory, row.directory if path.startswith(f"{row.directory}/") else HOME
                )
                path = path.removeprefix(f"{directory}/")
                scene.before += [f"file {path}\n{text}", *[f"chmod +x {path}"] * text.startswith("#!")]
        written |= row.files
        written.pop(user_log.MORE, None)
        if not remote:
            directory = _change_directory(scene, directory, row.directory)
        if re.search(r"\b(cd|pushd|popd)\b", line) and not remote:
            directory = ""  # unknown
        yield Step(row.seq, row.time, scene)


def _unrepeatable(row: UserCommand, line: str, command: str) -> list[Scene]:
    """Return the omitted scenes for a command that no script can repeat, or else nothing."""
    if user_log.is_cut(row):
        return [Scene(command, omission=tr("the command is too long"))]
    if not (row.has_input or INTERACTIVE.search(line.partition("\n")[0])):
        return []
    inner = [text for text in row.container_lines if text.strip() not in ("", "exit", "clear")]
    return [
        Scene(command, omission=tr("it is interactive or does not end")),
        *(Scene(text, omission=tr("you typed it in a container; use `kubectl exec` instead")) for text in inner),
    ]


def _change_directory(scene: Scene, old: str, new: str) -> str:
    if new != old:
        scene.before.append("cd" if new == HOME else "mkdir -p {0} && cd {0}".format(shlex.quote(new)))
    return new


def _wait(cluster: Cluster, start: float, end: float) -> list[str]:
    """Return the commands that wait for a late effect, such as the eviction of Pods from a lost node."""
    writes = cluster.revisions.filter(resource="pods", time__gt=start, time__lt=min(end, start + WAIT_MAX))
    effects = writes.filter(version=1) | writes.filter(value__contains='"DisruptionTarget"')
    seconds = max(effects.values_list("time", flat=True), default=start) - start
    return ["speed 30", f"run {ceil(seconds)}s", "speed 5", "settle"] if seconds > WAIT_MIN else []
