"""A prediction gets a verdict only after its experiment. Until then, the page says what the student did instead."""

from io import StringIO

import pytest
from django.core.management import call_command
from django.template.loader import render_to_string
from django.utils.html import strip_tags

from core.lib.language import speaking
from core.teaching.authoring.checking import check_lab
from core.teaching.labs.views import column_context
from core.teaching.runs.untested import NOT_TESTED
from tests.support.teaching.labs.small_lessons import played, shown, task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

CREATED = "objects.configmaps.exists(c, c.metadata.name == 'test')"
SECRET = {"that": "objects.secrets.exists(s, s.metadata.name == 'test')", "say": "You created a Secret."}
QUESTION = {"ask": "What happens?", "choices": {"stored": "It is stored", "lost": "It is lost"}, "truth": "'stored'"}
PREDICTION = {"kind": "predict", **QUESTION, "when": CREATED, "instead": [SECRET]}
EXPLAIN = {"kind": "explain"}
UNTESTED = "What happens? You predicted: It is lost"


def rows(player, *commands):
    """Run the commands, and return the text of the predictions by their place on the page."""
    shown(player, *commands)
    context = column_context(player.session)
    return {
        place: text_of(player.lab, *row) for place in ("new_facts", "facts_before_question") for row in context[place]
    }


def text_of(lab, fact, said, was):
    html = render_to_string("labs/prediction.html", {"lab": lab, "fact": fact, "said": said, "was": was})
    return " ".join(strip_tags(html).split())


def test_another_action_is_reported_until_the_experiment_is_done(tmp_path):
    with played(write_steps(tmp_path, PREDICTION, task(CREATED))) as player:
        assert rows(player, "answer lost", "next") == {}
        assert rows(player, "kubectl create secret generic test") == {"new_facts": f"{UNTESTED} You created a Secret."}
        assert player.session.facts() == []
        (text,) = rows(player, "kubectl create configmap test").values()
    assert "It is stored" in text
    assert "Secret" not in text


def test_a_skipped_experiment_has_no_verdict_until_it_is_done(tmp_path):
    with played(write_steps(tmp_path, PREDICTION, EXPLAIN, task(CREATED), EXPLAIN, EXPLAIN)) as player:
        assert rows(player, "answer lost", "open Step 3") == {}
        assert rows(player, "open Step 4") == {"new_facts": f"{UNTESTED} {NOT_TESTED}"}
        assert rows(player, "open Step 5", "kubectl create secret generic test") == {}
        assert "It is stored" in rows(player, "kubectl create configmap test")["new_facts"]


def test_a_passed_task_leaves_time_for_the_next_one(tmp_path):
    steps = PREDICTION | {"instead": []}, task(SECRET["that"]), task(CREATED), EXPLAIN
    with played(write_steps(tmp_path, *steps)) as player:
        assert rows(player, "answer lost", "next", "kubectl create secret generic test", "next") == {}
        assert rows(player, "open Step 4") == {"new_facts": f"{UNTESTED} {NOT_TESTED}"}


def test_nothing_is_reported_between_the_experiment_and_its_result(tmp_path):
    prediction = PREDICTION | {"truth": "objects.pods[0].metadata.name"}
    with played(write_steps(tmp_path, prediction, task(CREATED))) as player:
        assert rows(player, "answer lost", "next", "kubectl create secret generic test") != {}
        assert rows(player, "kubectl create configmap test") == {}


def test_a_skipped_prediction_is_not_listed(tmp_path):
    with played(write_steps(tmp_path, PREDICTION, task(CREATED), EXPLAIN)) as player:
        assert rows(player, "open Step 3", "kubectl create secret generic test") == {}


def test_the_report_does_not_read_as_the_answer_to_another_question(tmp_path):
    with played(write_steps(tmp_path, PREDICTION, task(CREATED), PREDICTION | {"name": "second"})) as player:
        assert list(rows(player, "answer lost", "open Step 3")) == ["facts_before_question"]


def test_the_report_is_translated(tmp_path):
    (tmp_path / "de.po").write_text('msgid "You created a Secret."\nmsgstr "Du hast ein Secret angelegt."\n')
    with played(write_steps(tmp_path, PREDICTION, task(CREATED))) as player, speaking("de"):
        text = rows(player, "answer lost", "next", "kubectl create secret generic test")["new_facts"]
    assert text.endswith("Du hast ein Secret angelegt.")


def test_an_observation_replies_with_the_report(tmp_path):
    with played(write_steps(tmp_path, task(CREATED), PREDICTION | {"kind": "observe"})) as player:
        text = shown(player, "kubectl create secret generic test", "open Step 2", "answer stored")
    assert text == "open | You created a Secret."


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({"instead": [SECRET]}, "'instead' needs 'truth', and the experiment in 'when'"),
        ({"when": CREATED, "instead": "Other."}, "'instead' must be a list"),
        ({"when": CREATED, "instead": [{"say": "Other."}]}, "'that' is missing"),
        ({"when": CREATED, "instead": [SECRET | {"say": " "}]}, "'say' must report"),
        ({"when": CREATED, "instead": [SECRET | {"never": "history"}]}, "unknown field 'never'"),
        ({"when": CREATED, "instead": [SECRET | {"that": "objects.pods.size()"}]}, "must have the type bool"),
    ],
)
def test_an_invalid_entry_is_reported(tmp_path, fields, problem):
    _, problems = check_lab(write_steps(tmp_path, {"kind": "predict", **QUESTION, **fields}))
    assert problem in "\n".join(map(str, problems))


@pytest.mark.parametrize(
    ("fields", "is_warned"),
    [({}, True), ({"when": "true"}, True), ({"when": CREATED}, False), ({"kind": "observe"}, False)],
)
def test_lab_check_warns_about_a_constant_without_an_experiment(tmp_path, fields, is_warned):
    output, errors = StringIO(), StringIO()
    folder = write_steps(tmp_path, {"kind": "predict", **QUESTION, **fields})
    call_command("lab", "check", str(folder), stdout=output, stderr=errors)
    assert "OK" in output.getvalue()
    assert ("describe the experiment in 'when'" in errors.getvalue()) == is_warned
