"""What a scenario of a lab can do besides: begin it, answer, ask how it stands, go on."""

import re
from contextlib import ExitStack
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from core.dashboard.gallery import row_of
from core.dashboard.inspect.editor import words as spoken
from core.engine.lifecycle.status import cluster_status
from core.kubectl.manifest import applying, editing
from core.kubectl.object_actions import place
from core.kubectl.target import Target
from core.labs.loading.loader import read_lab
from core.labs.model.lab import Beginning, find_step
from core.labs.model.step import StepResult
from core.labs.runs.lab_run import Fact, LabSession
from core.labs.runs.submissions import create_submission
from core.models import Cluster, LabRun
from core.readmodel.cluster_view import ClusterView
from tests.dashboard.demo import moment_of
from tests.dashboard.hand import client_of, kubectl
from tests.labs.naming import Seen, named
from tests.scenarios import commands
from tests.workstation.learner import Shell, learner_at
from tests.world import World


@dataclass(slots=True)
class Edited:
    """What the editor shows of an object, and what that was made from."""

    target: Target
    text: str
    original: str


class Desk(commands.Stage):
    """A student's place: a cluster, and the lab that is open."""

    def __init__(self, folder: Any) -> None:
        super().__init__()
        self.lab = read_lab(folder)
        self.sitting: LabSession | None = None
        self.edited: Edited | None = None
        self._resources = ExitStack()

    @cached_property
    def shell(self) -> Shell:
        """The student's terminal, which opens on first use. Call `close` afterward."""
        return self._resources.enter_context(learner_at(self.on, step=2.0))

    def close(self) -> None:
        self._resources.close()

    @property
    def at(self) -> LabSession:
        assert self.sitting is not None, "a lab's script begins with `begin`"
        self.on.host.server.tell_asides()  # as an open picture does
        self.sitting.refresh()
        return self.sitting

    def look(self) -> Seen:
        pods = [pod["metadata"]["name"] for pod in self.on.all("pods", "default")]
        return Seen(cluster_status(self.on.cluster), pods, self.on.all("services", "default"))


def execute(desk: Desk, words: list[str], given: str) -> str:
    """One command, of the lab or of any scenario."""
    words = named(words, desk.look)
    if words[0] in WORDS:
        return str(WORDS[words[0]](desk, words[1:], given))
    return commands.execute(desk, words, given)


def begin(desk: Desk, words: list[str], given: str) -> str:
    """Its cluster, with what is in it at rest, and the first step."""
    desk.world = world_of(desk.lab.beginning)
    desk.world.run(60)
    commands.look(desk, [], "")
    run = LabRun.objects.create(cluster=desk.world.cluster, lab=desk.lab.name)
    desk.sitting = LabSession(run, desk.lab, lambda cluster: moment_of(desk.on, ClusterView.for_judging))
    return desk.sitting.step.title


def world_of(start: Beginning) -> World:
    """A cluster that has just begun, with what is in it."""
    world = World(members=start.members, workers=start.workers, profile=start.profile, layout=start.layout)
    world.run(1)
    for obj in start.objects:
        row = row_of(obj, start.objects)
        if row.namespaced:
            obj["metadata"].setdefault("namespace", "default")
        world.create(row.name, obj)
    return world


def answer(desk: Desk, words: list[str], given: str) -> str:
    return told(desk.at.answer(given or " ".join(words)))


def judge(desk: Desk, words: list[str], given: str) -> str:
    return told(desk.at.judge())


def go_on(desk: Desk, words: list[str], given: str) -> str:
    """Only past what was passed: a script shows the whole way."""
    verdict = desk.at.judge()
    if verdict.standing != "passed":
        return f"not yet\n{told(verdict)}"
    return desk.at.step.title if desk.at.go_on() else "the end"


def hint(desk: Desk, words: list[str], given: str) -> str:
    return desk.at.hint()


def facts(desk: Desk, words: list[str], given: str) -> str:
    """What was said beside what was, newest last."""
    return "\n".join(map(compared, desk.at.facts()))


def compared(fact: Fact) -> str:
    return f"{fact.question.name}: {'right' if fact.is_met else 'wrong'}: said {fact.said}; was {fact.was}"


def told(verdict: StepResult) -> str:
    """Of what went wrong also what led there."""
    lines = [str(verdict.standing)]
    for finding in verdict.findings:
        lines.append(f"  {finding.standing}: {finding.say}")
        lines += [f"    {line}" for line in finding.told if finding.standing == "wrong"]
    return "\n".join(lines)


def jump(desk: Desk, words: list[str], given: str) -> str:
    """`open ID` or `open TITLE`: read on to a step, past those before it, as a student may."""
    wanted = find_step(desk.lab.steps, " ".join(words))
    while desk.at.step is not wanted:
        assert desk.at.go_on(), f"there is no step {' '.join(words)!r}"
    return ""


def typed(desk: Desk, words: list[str], given: str) -> str:
    """`kubectl …`, as in the terminal of the page."""
    text = f" <<EOF\n{given}\nEOF" if given else ""
    return kubectl(desk.on, " ".join(words) + text)


def shell_line(desk: Desk, words: list[str], given: str) -> str:
    """`$ LINE` runs in the workstation's shell, and the input continues it. Cluster time passes while it waits."""
    result = desk.shell.run("\n".join([" ".join(words), *given.splitlines()]))
    assert result.status is not None, f"the command waits for input:\n{result.out}"
    return result.out


def apply(desk: Desk, words: list[str], given: str) -> str:
    """A manifest in the editor, and *Apply*."""
    return spoken.applied(applying.apply(client_of(desk.on), given), is_try=False).text


def edit(desk: Desk, words: list[str], given: str) -> str:
    """`edit RESOURCE/NAMESPACE/NAME`: opened, and left open."""
    target = Target.at(words[0], client_of(desk.on).registry)
    text = editing.text_of(target, client_of(desk.on).ask("get", *place(target)))
    desk.edited = Edited(target, text, text)
    return ""


def save(desk: Desk, words: list[str], given: str) -> str:
    """Each line that is given takes the place of the one with its field; then *Save*."""
    edited = desk.edited
    assert edited is not None, "`save` comes after `edit`"
    for line in given.splitlines():
        field = line.partition(":")[0]
        edited.text = re.sub(rf"^( *){field}:.*$", rf"\g<1>{line}", edited.text, flags=re.MULTILINE)
    saved = editing.save(client_of(desk.on), edited.target, edited.text, edited.original)
    if saved.meanwhile:
        edited.text, edited.original = saved.meanwhile.text, saved.meanwhile.original
    return spoken.saved(saved).text


WORDS = {
    "open": jump,
    "kubectl": typed,
    "$": shell_line,
    "apply": apply,
    "edit": edit,
    "save": save,
    "begin": begin,
    "answer": answer,
    "judge": judge,
    "next": go_on,
    "hint": hint,
    "facts": facts,
}


def handed_in(desk: Desk) -> bytes:
    """The run as a file; the cluster's clock stands where the script has come."""
    Cluster.objects.filter(pk=desk.on.cluster.pk).update(clock_base=desk.on.now, paused=True)
    return create_submission(desk.at)
