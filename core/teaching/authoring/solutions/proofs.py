"""Proves that a lab can be passed, by playing its solution. Run `prove` in a child of the runner's server."""

import re
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

from core.teaching.authoring.solutions.incident_log import IncidentLog
from core.teaching.authoring.solutions.player import WORDS, Player, create_cluster
from core.teaching.authoring.solutions.reasons import reasons
from core.teaching.exercise_format.loading.loader import LESSON, read_lab
from core.teaching.exercise_format.model.lab import Lab, find_step
from core.teaching.exercise_format.model.requirements import needs_server
from core.teaching.exercise_format.steps import ActStep, Observe, Predict
from core.teaching.parsing.fields import find_file, text_of
from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.runs.records import has_passed
from core.teaching.scripts.jobs import Note
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import Script, read_script
from core.teaching.scripts.virtual_cluster import ScriptFailed, expect

SOLUTION = "solution.txt"
OTHER_SEED, OTHER_NAME = 2, "another-cluster"
NOT_PLAYED = f"not played, because it has no {SOLUTION}"
NEEDS_SERVER = f"not played, because {SOLUTION} needs a running server; try it in the terminal"
PORTABLE = "with 'prepare', the solution must work with any seed and cluster name, and with a new shell in each step"
NEEDS_TASKS = re.compile(r"NotFound|(?<!command )not found|was not met|did not print")
"""Errors of a set-up that the tasks before it could have prevented."""


def has_solution(folder: Path) -> bool:
    """Return whether a lab's folder has a solution."""
    return find_file(folder, SOLUTION).exists()


def read_solution(folder: Path) -> Script:
    """Parse the solution of a lab. Raises BadLab."""
    text = "\n".join(line.rstrip() for line in text_of(folder / SOLUTION).splitlines())
    script, problems = read_script(SOLUTION, text), Problems()
    for number, line in enumerate(text.splitlines(), 1):
        if re.match(r">\S", line):
            problems.append(BadLab(SOLUTION, number, "a command must start with `>` and a space"))
    problems.raise_any()
    return script


def prove(folder: Path) -> Iterator[Note]:
    """Yield the progress and the problems of the solution. If it is missing or cannot be played, run only the set-ups."""
    try:
        lab = read_lab(folder)
        if not has_solution(folder):
            yield from _run_setups(lab)
        elif needs_server(solution := read_solution(folder), lab.requires):
            yield Note(NEEDS_SERVER, False)
            yield from _run_setups(lab)
        else:
            yield from _play(lab, solution)
    except BadLab as error:
        yield from (Note(str(problem)) for problem in error.problems)
    except ScriptFailed as error:
        yield Note(str(error))


def prove_preparation(folder: Path) -> Iterator[Note]:
    """Yield the problem that a preparation would have in a cluster with another seed and name."""
    lab = read_lab(folder)
    yield Note(f"playing it again with the seed {OTHER_SEED}, because the lab sets 'prepare'", False)
    try:
        with create_cluster(lab, OTHER_NAME, OTHER_SEED) as cluster, closing(Player(lab, cluster)) as player:
            for _ in completed_steps(player, read_solution(folder)):
                player.workstation().end_bash()
    except ScriptFailed as error:
        yield Note(f"{error}\n    {PORTABLE}")


def commands_of_steps(lab: Lab, script: Script) -> list[list[Exchange]]:
    """Return the commands that a solution runs in each step, followed by those after the last step."""
    commands: list[list[Exchange]] = [[] for _ in range(len(lab.steps) + 1)]
    place = 0
    for exchange in script.commands:
        word, _, name = exchange.command.partition(" ")
        if word == "next":
            place = min(place + 1, len(lab.steps))
        elif word == "open" and (target := find_step(lab.steps[place:], name)):
            place = lab.steps.index(target)
        else:
            commands[place].append(exchange)
    return commands


def completed_steps(player: Player, script: Script) -> Iterator[Any]:
    """Play a solution without comparing output. Yield each step's answer before the next opens. Raises ScriptFailed."""
    steps, line = player.lab.steps, 1
    for exchange in script.commands:
        word, _, name = exchange.command.partition(" ")
        line = exchange.line
        if word == "next":
            yield _answer_of(player, line)
            if not player.session.go_on():
                return
        elif word == "open" and (target := find_step(steps[player.session.run.step :], name)):
            while player.session.step is not target:
                yield _answer_of(player, line)
                player.session.go_on()
        else:
            player.execute(exchange)
    yield _answer_of(player, line)
    if player.session.step is not steps[-1]:
        raise ScriptFailed(f"{SOLUTION}:{line}: the solution ends before the last step")


def _answer_of(player: Player, line: int) -> Any:
    """The answer to an observation comes from the run, because it can depend on the seed."""
    session = player.session
    place, step = session.run.step, session.step
    session.judge()
    session.lock_predictions()
    if isinstance(step, Observe) and (truth := step.question.known(session.cel_context(place, session.cluster_view))):
        return truth.value
    if not has_passed(session.run.steps[step.id]):
        problem = f"{SOLUTION}:{line}: the solution does not pass the step “{step.title}”"
        raise ScriptFailed("\n    ".join([problem, *reasons(session, place)]))
    return session.run.steps[step.id]["given"]


def _play(lab: Lab, script: Script) -> Iterator[Note]:
    with create_cluster(lab) as cluster, closing(Player(lab, cluster)) as player:
        shown, incidents = None, IncidentLog(player)
        for exchange in script.commands:
            if (place := player.session.run.step) != shown:
                shown = place
                yield Note(f"playing step {place + 1} of {len(lab.steps)}: {lab.steps[place].title}", False)
            incidents.sample()
            result = player.execute(exchange)
            try:
                expect(SOLUTION, exchange, result, player.known, WORDS)
            except ScriptFailed as error:
                is_judged = result.status and exchange.command.split()[0] in ("next", "answer")
                yield Note("\n    ".join([str(error), *(reasons(player.session, place) if is_judged else ())]))
                return
        yield from _omissions(player, script.commands[-1].line if script.commands else 1)
        yield from (Note(warning, False) for warning in incidents.warnings())


def _omissions(player: Player, last_line: int) -> Iterator[Note]:
    session = player.session
    session.judge()
    session.lock_predictions()
    for place, step in enumerate(player.lab.steps):
        record, line = session.record(step), step.line_of("title")
        if record is None:
            yield Note(f"{SOLUTION}:{last_line}: the solution ends before the step “{step.title}” ({LESSON}:{line})")
            return
        if step.worth and not has_passed(session.run.steps[step.id]):
            problem = f"the solution does not pass the step “{step.title}”"
        elif isinstance(step, Predict) and record.truth is None:
            problem = f"the run never shows the answer to the prediction “{step.title}”"
        else:
            continue
        yield Note("\n    ".join([f"{LESSON}:{line}: {problem}", *reasons(session, place)]))


def _run_setups(lab: Lab) -> Iterator[Note]:
    """No task is done here, so a set-up that misses the result of one gets a remark instead of an error."""
    with create_cluster(lab) as cluster:
        for place, step in enumerate(lab.steps):
            if step.setup is None:
                continue
            yield Note(f"running the set-up of step {place + 1}: {step.title}", False)
            try:
                cluster.play(step.setup.script)
            except ScriptFailed as error:
                has_tasks = any(isinstance(each, ActStep) for each in lab.steps[:place])
                if has_tasks and NEEDS_TASKS.search(str(error)):
                    yield Note(f"this set-up fails if a student skips the earlier tasks: {error}", False)
                else:
                    yield Note(str(error))
