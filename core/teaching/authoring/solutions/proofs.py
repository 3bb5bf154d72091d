"""Proves that a lab can be passed, by playing its solution. Run `prove` in a child of the runner's server."""

import re
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from typing import Any

from core.lib.language import Phrase, phrase
from core.teaching.authoring.checking import check_lab, is_built_in
from core.teaching.authoring.mistakes import lesson_step, mistake_note, unfinished_steps
from core.teaching.authoring.solution_file import SOLUTION, has_solution, read_solution
from core.teaching.authoring.solutions.player import Player, create_cluster
from core.teaching.authoring.solutions.reasons import reasons
from core.teaching.authoring.solutions.step_proofs import NO_SOLUTION, SETUP_FAILED, StepProofs
from core.teaching.exercise_format.loading.loader import CARD, LESSON, read_lab
from core.teaching.exercise_format.model.lab import Lab, find_step
from core.teaching.exercise_format.model.requirements import needs_server
from core.teaching.exercise_format.steps import ActStep, Observe, Predict
from core.teaching.parsing.fields import text_of
from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.parsing.translations import FILES
from core.teaching.runs.records import has_passed
from core.teaching.scripts.proof import NOT_PROVEN, Note, State, command_message
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import Script
from core.teaching.scripts.virtual_cluster import ScriptFailed

OTHER_SEED, OTHER_NAME = 2, "another-cluster"
NOT_PLAYED = f"not played, because it has no {SOLUTION}"
NEEDS_SERVER = f"not played, because {SOLUTION} needs a running server; try it in the terminal"
PORTABLE = "with 'prepare', the solution must work with any seed and cluster name, and with a new shell in each step"
NEEDS_TASKS = re.compile(r"NotFound|(?<!command )not found|was not met|did not print")
"""Errors of a set-up that the tasks before it could have prevented."""

RUNS_PROGRAM = phrase("The solution runs a program that needs a running server, so this step is not proven.")
CANNOT_PREPARE = phrase("Do it for me works only up to the first step that has no solution.")
NOT_PORTABLE = phrase(
    "The solution does not work in another student’s cluster, so Do it for me would fail. "
    "Use no generated name, and no variable of an earlier step."
)


def prove(folder: Path) -> Iterator[Note]:
    """Yield the progress and the results of a lab's proof. The steps before its first mistake are played."""
    lab, mistakes = check_lab(folder, is_trusted=is_built_in(folder))
    found = Problems([*mistakes, *(unfinished_steps(lab) if lab else ())])
    solution = _playable_solution(folder, found)
    places: list[int | None] = []
    for mistake in found.in_order():
        is_in_solution = mistake.place == SOLUTION
        place = _solution_step(folder, lab, mistake.line) if lab and is_in_solution else lesson_step(folder, mistake)
        yield mistake_note(mistake, place)
        places += [] if mistake.place in FILES.values() else [place]
    if lab is None or not (count := min((place or 0 for place in places), default=len(lab.steps))):
        return
    playable = replace(lab, steps=lab.steps[:count])
    try:
        if solution is None:
            yield from _without_solution(playable, NOT_PLAYED, NO_SOLUTION)
        elif needs_server(solution, lab.requires):
            yield from _without_solution(playable, NEEDS_SERVER, RUNS_PROGRAM)
        else:
            yield from _with_solution(playable, solution, is_whole=not places)
    except ScriptFailed as error:  # of the initial objects, or of the first step's set-up
        is_setup = str(error).startswith(LESSON)
        yield _setup_note(error, 0) if is_setup else Note.failed(str(error))


def prove_solution(folder: Path) -> Iterator[Note]:
    """Prove only that the solution passes each step. Raises BadLab or ScriptFailed."""
    lab = read_lab(folder)
    with create_cluster(lab) as cluster, closing(Player(lab, cluster)) as player:
        yield from StepProofs(player, read_solution(folder), tests_openings=False).notes()


def _playable_solution(folder: Path, problems: Problems) -> Script | None:
    """Return the solution up to its first error, and add its errors to `problems`."""
    if not has_solution(folder):
        return None
    try:
        return read_solution(folder)
    except BadLab as error:
        problems += error.problems
        return _solution_before(folder, error.line)


def _solution_before(folder: Path, line: int) -> Script:
    try:
        return read_solution(folder, line - 1)
    except BadLab:  # the file itself cannot be read
        return Script(SOLUTION)


def _solution_step(folder: Path, lab: Lab, line: int) -> int | None:
    """Return the index of the step to which a line of the solution belongs."""
    try:
        lines = text_of(folder / SOLUTION).splitlines()[: line - 1]
    except BadLab:
        return None
    moves = [Exchange(0, each[2:].rstrip(), [], []) for each in lines if re.match(r"> (next|open)\b", each)]
    marker = Exchange(line, "settle", [], [])
    shares = commands_of_steps(lab, Script(SOLUTION, 1, (*moves, marker)))
    place = next(index for index, commands in enumerate(shares) if marker in commands)
    return min(place, len(lab.steps) - 1) if lab.steps else None


def _with_solution(lab: Lab, solution: Script, *, is_whole: bool) -> Iterator[Note]:
    states: set[State] = set()
    with create_cluster(lab) as cluster, closing(Player(lab, cluster)) as player:
        for note in StepProofs(player, solution, is_whole=is_whole).notes():
            states.update([note.result.state] if note.result else [])
            yield note
    if not lab.prepares or not is_whole or State.FAILED in states:
        return
    if State.NOT_PROVEN in states:
        yield Note.not_proven(f"{NOT_PROVEN} 'prepare', which needs a solution for each step", CARD, 1, CANNOT_PREPARE)
    else:
        yield from _prove_preparation(lab, solution)


def _prove_preparation(lab: Lab, solution: Script) -> Iterator[Note]:
    """Yield the problem that a preparation would have in a cluster with another seed and name."""
    yield Note(f"playing it again with the seed {OTHER_SEED}, because the lab sets 'prepare'", False)
    place = 0
    try:
        with create_cluster(lab, OTHER_NAME, OTHER_SEED) as cluster, closing(Player(lab, cluster)) as player:
            for _ in completed_steps(player, solution):
                player.workstation().end_bash()
                place = min(place + 1, len(lab.steps) - 1)
    except ScriptFailed as error:
        yield Note.failed(f"{error}\n    {PORTABLE}", NOT_PORTABLE, step=place)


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
    if not has_passed(session.run.steps[step.id]) and not isinstance(step, Predict):
        problem = f"{SOLUTION}:{line}: the solution does not pass the step “{step.title}”"
        raise ScriptFailed("\n    ".join([problem, *reasons(session, place)]))
    return session.run.steps[step.id]["given"]


def _without_solution(lab: Lab, text: str, message: Phrase) -> Iterator[Note]:
    yield Note(text, False)
    for place, step in enumerate(lab.steps):
        if step.worth:
            yield Note.not_proven("", LESSON, step.line_of("title"), message, step=place)
        else:
            yield Note.proven(LESSON, step.line_of("title"), place)
    if any(step.setup for step in lab.steps):
        yield from _run_setups(lab)


def _setup_note(error: ScriptFailed, place: int) -> Note:
    return Note.failed(str(error), SETUP_FAILED.format(problem=command_message(str(error))), step=place)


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
                    yield _setup_note(error, place)
