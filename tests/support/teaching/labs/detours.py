"""Plays a lab with random detours, and compares its points with an account of what the learner has done."""

import io
import re
from dataclasses import replace

from core.teaching.authoring.solutions.proofs import commands_of_steps
from core.teaching.exercise_format.answer_types import key_of
from core.teaching.exercise_format.steps import ActStep, Observe, Predict
from core.teaching.runs.grading import grade
from core.teaching.runs.points import step_points
from core.teaching.scripts.actions import filled
from core.teaching.scripts.scenario import Exchange

DETOURS = ("typo", "namespace", "deletion", "kill", "skip", "go_back", "start_over", "reset", "checkpoint")
ONLY_PRINT = ("begin", "judge", "hint", "facts", "members")
ONLY_WAIT = ("run", "within", "settle", "let")
NAME = re.compile(r"(?:\bname: |kubectl run |kubectl \w+ [a-z]+[ /]|--image=|> )[a-z]")


def word_of(exchange):
    return exchange.command.partition(" ")[0]


def commands_by_step(lab, solution):
    return [[each for each in step if word_of(each) not in ONLY_PRINT] for step in commands_of_steps(lab, solution)]


class Account:
    """Sets of step indexes, which follow from the learner's moves and never from the run's records."""

    def __init__(self):
        self.earned, self.supplied, self.revealed, self.answered = set(), set(), set(), set()
        self.worked = set()  # the steps that the learner's own commands can have done in this cluster
        self.worked_by_checkpoint = {}

    def can_earn(self, place):
        return place in (self.worked | self.answered) - self.supplied - self.revealed


class DetourRun:
    """Each name in `DETOURS` is a method. `moves` is the log for a failure."""

    def __init__(self, learner, solution, random):
        self.learner, self.random, self.steps = learner, random, learner.lab.steps
        self.commands = commands_by_step(learner.lab, solution)
        self.account, self.moves, self.place = Account(), [], 0

    @property
    def step(self):
        return self.steps[self.place]

    def play(self, detours):
        """Finish the lab, with each of the detours at a random step."""
        places = [place for place, step in enumerate(self.steps) if step.worth and not isinstance(step, Predict)]
        tasks = [place for place in places if isinstance(self.steps[place], ActStep)] or places
        plan = [(self.random.choice(tasks if name in ("typo", "namespace") else places), name) for name in detours]
        self.compare()
        for place in range(len(self.steps)):
            for name in (name for at, name in plan if at == place):
                self.moves.append(f"detour {name}")
                getattr(self, name)()
            if place not in self.account.supplied or not self.learner.offers("on"):
                self.finish_step()
            if place + 1 < len(self.steps):
                self.do("on")
        for place in sorted(set(places) - self.account.earned - self.account.revealed):
            self.do("to", place)
            self.finish_step()
        self.do("to", len(self.steps) - 1)
        assert "You have finished" in self.learner.column
        assert set(places) <= self.account.earned | self.account.revealed
        result = grade(io.BytesIO(self.learner.submission()))
        assert [row.points for row in result.rows] == self.expected_points(), result.notes

    def finish_step(self):
        """Try in the current cluster, and then in a working state, where the solution must pass."""
        if self.learner.is_passed or self.place in self.account.revealed:
            return
        if not self.learner.offers("return"):
            self.solve()
        if not self.learner.is_passed and not isinstance(self.step, Predict):  # a detour can lock a prediction
            self.do("prepare")
            self.solve()
            assert self.learner.is_passed, "the solution fails in the working state"

    def solve(self, change=str):
        """Do the step, with each line of its commands passed through `change`."""
        self.note_checkpoints()
        self.account.worked.add(self.place)
        self.look_up_names()
        for exchange in self.commands[self.place]:
            if word_of(exchange) != "answer":
                self.enter(replace(exchange, command=change(exchange.command), given=[*map(change, exchange.given)]))
            else:
                self.account.answered.add(self.place)
                self.do("answer", self.answer_to(exchange))
        if not self.learner.is_passed:
            self.learner.look()
            self.compare()
        if self.learner.offers("check"):
            self.do("check")

    def look_up_names(self):
        """Run the `let` commands that this step needs from steps that were done in another cluster."""
        for exchange in (each for commands in self.commands[: self.place] for each in commands):
            name = exchange.command.split()[1] if word_of(exchange) == "let" else None
            if f"{{{name}}}" in str(self.commands[self.place]) and name not in self.learner.terminal.known:
                self.enter(exchange)

    def answer_to(self, exchange):
        terminal = self.learner.terminal
        if not isinstance(self.step, Observe):
            text = filled("\n".join(exchange.given), terminal.known)
            return text or terminal.substitute(exchange.command.removeprefix("answer "))
        session = terminal.session
        truth = self.step.question.known(session.cel_context(self.place, session.cluster_view))
        return key_of(truth.value) if truth else ""

    def enter(self, exchange):
        result = self.learner.terminal.execute(exchange)
        self.moves.append(f"  > {exchange.command[:120]}" + (f" -> {result.output[-160:]!r}" if result.status else ""))
        return result.output

    def type(self, line):
        return self.enter(Exchange(1, line, [], []))

    def do(self, action, answer=""):
        self.moves.append(f"step {self.place + 1} ({self.step.id}): {action} {str(answer)[:40]}")
        self.learner.do(action, answer)
        self.note_checkpoints()
        account, run = self.account, self.learner.run
        self.place = run.step
        if action in ("prepare", "supply"):
            assert "could not prepare this step" not in self.learner.column
            self.learner.terminal.known.clear()
            record = run.steps[self.step.id]
            at_start = account.worked_by_checkpoint.get(record["kept"], set())
            account.worked = set(at_start) if record["is_in_place"] else set()
            account.supplied.discard(self.place)
        if action == "prepare":
            account.worked_by_checkpoint[run.steps[self.step.id]["kept"]] = set()
        if action == "over":
            account.worked = set(account.worked_by_checkpoint.get(run.steps[self.step.id]["kept"], ()))
        if action in ("prepare", "supply"):
            done = range(self.place + (action == "supply"))
            account.supplied |= {each for each in done if not isinstance(self.steps[each], Predict)} - account.earned
        self.compare()

    def note_checkpoints(self):
        for pk in self.learner.cluster.checkpoints.values_list("pk", flat=True):
            self.account.worked_by_checkpoint.setdefault(pk, set(self.account.worked))

    def compare(self):
        """The page may show a pass only after work, and exactly those passes have points."""
        if self.learner.is_passed and self.place not in self.account.earned:
            only_waits = all(word_of(each) in ONLY_WAIT for each in self.commands[self.place])
            is_free = not self.step.worth or (only_waits and self.place not in self.account.supplied)
            assert is_free or self.account.can_earn(self.place), f"unearned pass of step {self.place + 1}"
            self.account.earned.add(self.place)
        records = self.learner.run.steps
        points = [step_points(step, records.get(step.id, {})) for step in self.steps]
        assert points == self.expected_points(), f"the run has {points}, and not {self.expected_points()}"

    def expected_points(self):
        return [step.points if place in self.account.earned else 0 for place, step in enumerate(self.steps)]

    def typo(self):
        self.solve(lambda line: NAME.sub(r"\g<0>x", line, count=1))

    def namespace(self):
        self.type("kubectl create namespace elsewhere")
        self.solve(lambda line: re.sub(r" -n \S+", "", line).replace("kubectl ", "kubectl -n elsewhere "))

    def deletion(self):
        kinds = "deploy,sts,ds,pod,svc,cm,secret,pvc"
        columns = "A:.metadata.namespace,B:.kind,C:.metadata.name"
        listed = self.type(f"kubectl get {kinds} -A --no-headers -o custom-columns={columns}").splitlines()
        if objects := [line for line in listed if len(line.split()) == 3 and "kube" not in line]:
            self.damage(f"kubectl delete --wait=false -n {self.random.choice(objects)}")

    def kill(self):
        self.damage(f"kill {self.random.choice(sorted(self.learner.terminal.cluster.look().parts))}")

    def damage(self, line):
        """A deletion or a kill can be just what a task asks for."""
        self.note_checkpoints()
        self.account.worked |= set(range(self.place, len(self.steps)))
        self.type(line)
        self.type("run 5s")
        self.learner.look()
        self.compare()

    def skip(self):
        if self.learner.offers("supply"):
            self.do("supply")
            if not isinstance(self.step, ActStep) and self.place not in self.account.earned:
                self.account.revealed.add(self.place)

    def go_back(self):
        """Return to a supplied step, or else to any task. Half of the returns leave it open."""
        here = self.place
        tasks = [place for place in range(here) if isinstance(self.steps[place], ActStep)]
        self.do("to", self.random.choice(sorted(self.account.supplied - self.account.revealed) or tasks or [here]))
        if self.learner.offers("prepare"):
            self.do("prepare")
            self.random.choice([self.finish_step, self.checkpoint])()
        self.do("to", here)

    def start_over(self):
        self.random.choice([self.solve, self.typo])()
        if offered := [action for action in ("over", "prepare") if self.learner.offers(action)]:
            self.do(self.random.choice(offered))

    def reset(self):
        self.restore("")

    def checkpoint(self):
        saved = self.learner.cluster.checkpoints.order_by("pk").values_list("pk", flat=True)
        self.restore(self.random.choice(list(saved)[-4:]))

    def restore(self, pk):
        about = self.learner.cluster.checkpoints.get(pk=pk).about if pk else "the start"
        self.moves.append(f"step {self.place + 1} ({self.step.id}): restore {pk} ({about})")
        self.learner.restore(pk)
        self.note_checkpoints()
        self.account.worked = set(self.account.worked_by_checkpoint.get(pk, ()))
        self.type("run 15s")
        self.learner.look()
        self.compare()
