"""Declared goals in the repair of a drill or a task."""

import json
from types import SimpleNamespace

import pytest

from core.lib.language import speaking
from core.teaching.drills.goal_list import unmet_text
from core.teaching.exercise_format.loading.loader import read_lab, source_texts
from core.teaching.parsing.problems import BadLab
from tests.support.teaching.labs.drills.tampering import verdict_after
from tests.support.teaching.labs.drills.verdicts import drill_in

SCRIPTS = "== setup\n> true\n== repair: r\n> true\n"
SCALED = {"ready": "deploy/web", "replicas": 2}


def drill_with(folder, *goals, kind="drill"):
    return drill_in(folder, kind, f"replace: false\nwants: {json.dumps(goals)}", SCRIPTS)


@pytest.mark.django_db(transaction=True)
def test_check_tests_a_declared_goal_and_names_only_its_object(tmp_path):
    drill = drill_with(tmp_path, SCALED, {"run": "true"}, kind="task")
    assert verdict_after(drill).problems == ("This goal is not met: The Deployment web is as the task requires.",)
    assert verdict_after(drill, "kubectl scale deployment web --replicas=2").problems == ()


@pytest.mark.parametrize(
    ("is_answered", "text"),
    [
        (False, "Ein Ziel der Reparatur ist nicht erreicht."),
        (True, "Dieses Ziel ist nicht erreicht: Deployment web ist so, wie die Aufgabe es verlangt."),
    ],
)
def test_sentence_names_the_faulty_object_only_after_the_diagnosis(tmp_path, is_answered, text):
    drill = drill_with(tmp_path, SCALED)
    result = SimpleNamespace(is_answered=is_answered, has_debrief=False)
    session = SimpleNamespace(drill=drill, has_diagnosis=True, result=result)
    with speaking("de"):
        assert unmet_text(session, drill.repair.criteria.wants[0]) == text


def test_goal_is_about_the_namespace_of_the_drill_and_can_have_variables(tmp_path):
    drill_with(tmp_path, {"ready": "deploy/{{app}}", "replicas": "{{port}}", "and": [{"absent": "cm/old"}]})
    card = tmp_path / "sample/lab.yaml"
    card.write_text(card.read_text().replace("[default]", "[shop]"))
    (repair,) = (step for step in read_lab(card.parent).steps if step.kind == "repair")
    assert ["namespace == 'shop'" in goal.that.text for goal in repair.criteria.conditions] == [True, True]
    assert not [text for text in source_texts(card.parent) if "not met" in text.words]


@pytest.mark.parametrize(
    ("goal", "message"),
    [
        (SCALED | {"once": True}, "a drill cannot have 'once'"),
        ({"replaced": "deploy/web"}, "a drill cannot have 'replaced'"),
        ({"exists": "servce/web"}, "did you mean 'service'"),
        ({"exists": "svc/web", "has": {"spek": {}}}, "did you mean 'spec'"),
        ({"that": "true"}, "'say' is missing"),
    ],
)
def test_mistake_is_reported(tmp_path, goal, message):
    with pytest.raises(BadLab, match=message):
        drill_with(tmp_path, goal)
