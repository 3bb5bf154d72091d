"""Goals have names, and an unmet one is explained in a sentence."""

import re

import pytest

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.goal_list import goal_names
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import CATALOGUE, drill_catalog
from core.teaching.goals.observations import is_about_status
from core.teaching.parsing.fields import BadLab
from tests.support.teaching.labs.drills.tampering import shipped, task, verdict_after
from tests.support.teaching.labs.drills.verdicts import drill_in

pytestmark = pytest.mark.django_db(transaction=True)

NO_CONFIGMAP = "objects.configmaps.exists(c, c.metadata.namespace == 'default' && c.metadata.name == 'xyz')"


def test_a_stuck_rollout_names_the_new_pod_and_keeps_the_operands_for_the_author():
    context = "{readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]} }"
    patch = f"[{{op: add, path: /spec/template/spec/containers/0/securityContext, value: {context} }}]"
    verdict = verdict_after(shipped(164), "kubectl patch deploy {{app}} -n {{namespace}} --type=json -p " + repr(patch))
    (reason,) = {each.reason for each in verdict.failures}
    assert re.fullmatch(r"The new Pod \S+ does not start. Its status is (CrashLoopBackOff|Error).", reason)
    assert is_about_status(reason)
    assert verdict.failures[1].mismatch.subject.endswith(".status.updatedReplicas")


@pytest.mark.parametrize(
    ("kind", "reason"), [("task", "The Deployment web has revisionHistoryLimit set to 10."), ("drill", "")]
)
def test_only_a_task_names_the_wrong_setting(tmp_path, kind, reason):
    goal = "objects.deployments.exists(d, d.metadata.name == 'web' && d.spec.revisionHistoryLimit == 3)"
    drill = drill_in(
        tmp_path, kind, f'wants: [{{say: Unmet., that: "{goal}"}}]', "== setup\n> true\n== repair: r\n> true\n"
    )
    assert [each.reason for each in verdict_after(drill).failures] == [reason]
    assert not is_about_status(reason)


@pytest.mark.soak
def test_every_built_in_goal_has_a_sentence_without_an_expression():
    drills = [DrillLab(lab) for lab in drill_catalog().labs.values()]
    steps = [step for path in CATALOGUE.glob("*/lab.yaml") for step in read_lab(path.parent).steps]
    goals = [goal for drill in drills for goal in drill.repair.criteria.conditions]
    goals += [goal for step in steps for goal in getattr(step, "wants", ())]
    operand = re.compile(r"\b(spec|status|metadata|objects)\.\w|==|&&|\[\d")
    assert len(goals) > 500
    assert [goal.say for goal in goals if operand.search(goal.say) or not re.fullmatch(r"\S+ .+\.", goal.say)] == []
    assert all(goal.name for drill in drills if drill.card.is_task for goal in drill.repair.criteria.wants)


def test_rejected_pods_are_explained_by_the_admission_error():
    verdict = verdict_after(
        shipped(166), "kubectl label ns {{namespace}} pod-security.kubernetes.io/enforce=restricted"
    )
    assert "violates PodSecurity" in str(next(each for each in verdict.failures if each.goal == 1))
    assert "timed out" not in str(verdict)


@pytest.mark.parametrize(
    ("goal", "reason"),
    [
        ({"run": "echo yes yes configmaps [] []", "shows": "no"}, ""),
        ({"that": "objects.pods.filter(p, true).size() == 9"}, ""),
        ({"that": NO_CONFIGMAP}, "The ConfigMap xyz does not exist in the namespace default."),
        ({"script": "> echo a; kubectl get secret <random>"}, 'The API server answered: secrets "<random>" not found'),
        ({"run": "! ls /tmp/key && false"}, ""),
        ({"run": "cat /tmp/answer"}, "The check cannot find the file /tmp/answer."),
        (
            {
                "script": "> kubectl run job --image=nginx:none --image-pull-policy=Never; sleep 9; kubectl exec job -- id"
            },
            "The Pod job has the status ErrImageNeverPull (READY 0/1).",
        ),
    ],
)
def test_feedback_has_a_sentence_in_place_of_the_output(tmp_path, goal, reason):
    (failure,) = verdict_after(task(tmp_path, goal)).failures
    assert failure.reason == reason


def test_first_unmet_condition_gives_the_sentence(tmp_path):
    met, unmet = {"run": "true", "say": "Met."}, {"that": "false", "say": "Extra."}
    conditions = ([met, unmet, unmet | {"say": "Later."}], [{"script": "> false", "say": "Script."}], [met])
    verdict = verdict_after(task(tmp_path, *({"that": "true", "and": each} for each in conditions)))
    assert (verdict.problems, verdict.met) == (("Extra.", "Script."), (False, False, True))


def test_goal_without_a_name_is_named_by_its_request_or_its_number(tmp_path):
    drill = task(tmp_path, {"name": "It runs", "run": "true"}, {"request": "http://web"}, {"run": "true"})
    assert goal_names(drill) == ["It runs", "Requests to `http://web` succeed", "Goal 3"]


@pytest.mark.parametrize(
    ("fields", "problem"),
    [
        ({"name": "x" * 121}, "at most 120 characters"),
        ({"and": [{"run": "true", "say": "S"}] * 9}, "at most 8 conditions"),
        ({"and": [{"run": "true", "say": "S", "points": 2}]}, "points"),
    ],
)
def test_bad_goal_is_refused(tmp_path, fields, problem):
    with pytest.raises(BadLab, match=problem):
        task(tmp_path, {"run": "true"} | fields)


def test_a_missing_file_is_named_for_the_programs_that_goals_use(tmp_path):
    readers = ("grep a", "sed s/a/b/", "awk 1", "head", "sort", "xargs <", "kubectl diff -f", "docker load -i")
    verdict = verdict_after(task(tmp_path, *({"run": f"{reader} /tmp/answer"} for reader in readers)))
    reasons = {readers[each.goal]: each.reason for each in verdict.failures}
    assert reasons == dict.fromkeys(readers, "The check cannot find the file /tmp/answer.")


def test_a_wrong_page_is_quoted_without_its_markup(tmp_path):
    setup = "> kubectl run page --image=nginx:1.27 --port=80 --expose\n> run 20s\n"
    goal = "wants: [{say: Unmet., request: 'http://page.default', shows: tea}]"
    drill = drill_in(tmp_path, "drill", goal, f"== setup\n{setup}== repair: r\n> true\n")
    (reason,) = (each.reason for each in verdict_after(drill).failures)
    assert "Welcome to nginx" in reason
    assert "<" not in reason
