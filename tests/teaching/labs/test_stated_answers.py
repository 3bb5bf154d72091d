"""A prediction needs only its question, its choices and its answer."""

import pytest

from core.teaching.authoring.checking import check_lab
from core.teaching.authoring.predictions import NO_TASK, prediction_warnings
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.runs.untested import NOT_TESTED, untested_predictions
from tests.support.teaching.labs.small_lessons import played, shown, task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

CREATED = "objects.configmaps.exists(c, c.metadata.name == 'test')"
SECRET = {"that": "objects.secrets.exists(s, s.metadata.name == 'test')", "say": "You created a Secret."}
ASK = {"kind": "predict", "ask": "What happens?"}
PREDICTION = ASK | {"choices": {"stored": "It is stored", "lost": "It is lost"}, "answer": "stored"}
EXPLAIN = {"kind": "explain"}


def verdicts(player, *commands):
    shown(player, *commands)
    facts = [(fact.is_met, fact.was) for fact in player.session.facts()]
    return facts + [each.instead for each in untested_predictions(player.session)]


def test_the_answer_shows_when_the_next_task_is_passed(tmp_path):
    with played(write_steps(tmp_path, PREDICTION | {"instead": [SECRET]}, EXPLAIN, task(CREATED), EXPLAIN)) as player:
        assert verdicts(player, "answer stored", "answer lost", "open Step 3") == []
        assert verdicts(player, "kubectl create secret generic test") == [SECRET["say"]]
        assert verdicts(player, "kubectl create configmap test") == [(False, "It is stored")]


def test_a_skipped_task_reveals_nothing(tmp_path):
    with played(write_steps(tmp_path, PREDICTION, task(CREATED), task(SECRET["that"]))) as player:
        assert verdicts(player, "answer lost", "open Step 3", "kubectl create secret generic test") == [NOT_TESTED]


@pytest.mark.parametrize(
    ("fields", "given"),
    [
        ({"choices": {True: "Yes", False: "No"}, "answer": False}, "no"),
        ({"choices": {2: "Two", 3: "Three"}, "answer": 3}, "3"),
        ({"choices": {"a'\\\"ü": "Odd", "b": "Plain"}, "answer": "a'\\\"ü"}, "a'\\\"ü"),
        ({"number": {"unit": "Pods"}, "answer": 2.5}, 2.5),
        ({"click": "node/", "answer": "node/worker-1"}, "worker-1"),
    ],
)
def test_each_type_of_answer_can_be_stated(tmp_path, fields, given):
    question = read_lab(write_steps(tmp_path, ASK | fields, task(CREATED))).steps[0].question
    assert question.answer.is_met(given, question.truth.of({}, lambda *_: []))


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        (PREDICTION | {"answer": "kept"}, "'answer' must be the key of one of the choices: lost, stored"),
        (PREDICTION | {"truth": "'lost'"}, "either 'answer' or 'truth'"),
        (ASK | {"choices": PREDICTION["choices"]}, "'answer' is missing"),
        (ASK | {"number": {}, "answer": "many"}, "'answer' must be a number"),
    ],
)
def test_a_mistake_gets_one_error(tmp_path, fields, message):
    _, (problem,) = check_lab(write_steps(tmp_path, fields, task(CREATED)))
    assert message in str(problem)


def test_only_a_prediction_without_a_later_task_gets_a_warning(tmp_path):
    (warning,) = prediction_warnings(read_lab(write_steps(tmp_path, PREDICTION, task(CREATED), PREDICTION)))
    assert NO_TASK in str(warning)
