"""No built-in prediction gets a verdict if the student skips its experiment, and does the rest of the lab.

`test_catalogue.py` checks that each solution gets the verdicts.
"""

from contextlib import suppress

import pytest

from core.teaching.authoring.predictions import prediction_warnings
from core.teaching.authoring.solution_file import read_solution
from core.teaching.exercise_format.loading.registry import builtin_folders
from core.teaching.exercise_format.steps import Predict
from core.teaching.runs.untested import experiment_of, untested_predictions
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.virtual_cluster import ScriptFailed
from tests.support.teaching.labs.catalog import SERVER_SCRIPTS, TESTED_BY_THE_LAB, shared_lab, sweep_of_labs
from tests.support.teaching.labs.detours import commands_by_step, word_of
from tests.support.teaching.labs.small_lessons import played

DONE_LATER = {("who-talks-to-etcd", "Who will write the pods?"): "challenge"}
"""A prediction → the later step whose commands or set-up do the same experiment."""
CASES = sweep_of_labs("01-who-talks-to-etcd", "11-one-packet", "basics-pods")
"""`make check` plays the labs with an exception, and one without."""


def commands_without_experiments(folder, lab):
    """Return the solution's commands for each step. Only time passes in an experiment."""
    skipped = {experiment_of(lab, place) for place, step in enumerate(lab.steps) if isinstance(step, Predict)}
    needs_server = folder / "solution.txt" in SERVER_SCRIPTS
    for place, commands in enumerate(commands_by_step(lab, read_solution(folder))):
        if place in skipped:
            yield [Exchange(1, "run 20s", [], [])]
        else:
            yield [each for each in commands if not needs_server or word_of(each) == "answer"]


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("folder", CASES, ids=lambda folder: folder.name)
def test_a_skipped_experiment_gets_no_verdict(folder):
    verdicts, untested = {}, set()
    with played(folder) as player:
        lab = player.lab
        names = {step.question.name: step.id for step in lab.steps if isinstance(step, Predict)}
        for step, commands in zip(lab.steps, commands_without_experiments(folder, lab), strict=False):
            for exchange in commands:
                with suppress(ScriptFailed, LookupError, ValueError):  # it can need the result of an experiment
                    player.execute(exchange)
            for fact in player.session.facts():
                verdicts.setdefault((lab.name, names[fact.question.name]), step.id)
            untested |= {names[each.question.name] for each in untested_predictions(player.session)}
            player.session.judge()
            player.session.go_on()
    assert untested == {step for step in names.values() if (lab.name, step) not in TESTED_BY_THE_LAB}
    unexpected = {key: step for key, step in verdicts.items() if key not in TESTED_BY_THE_LAB}
    assert unexpected == {key: step for key, step in DONE_LATER.items() if key[0] == lab.name}


@pytest.mark.parametrize("folder", builtin_folders(), ids=lambda folder: folder.name)
def test_a_constant_answer_has_an_experiment(folder):
    assert prediction_warnings(shared_lab(folder)) == []
