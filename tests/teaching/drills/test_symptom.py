"""A drill fails while its symptom remains, whatever its goals say. Traces of the past do not count as the symptom."""

import pytest

from core.teaching.drills.proofs import SYMPTOM_REMAINS, prove
from tests.support.teaching.labs.drills.verdicts import drill_in, verdicts

pytestmark = pytest.mark.django_db(transaction=True)

READ_MODE = "kubectl exec deploy/web -- printenv MODE"
REPAIR = """kubectl patch configmap web -p '{"data":{"MODE":"open"}}'"""
RESTART = "kubectl rollout restart deployment/web"
GOAL = "wants: [{run: kubectl get configmap web -o yaml | grep open, say: S}]"
SETUP = """== setup
> kubectl create configmap web --from-literal=MODE=closed
> kubectl set env deployment/web --from=configmap/web
"""
OWN_REPAIR = f"== repair: edit and restart\n> {REPAIR}\n> {RESTART}\n"
REMAINS = f"The symptom in the ticket remains. This command still shows it: `{READ_MODE}`"


def drill_with(folder, symptom, shows, *, setup=SETUP, repair=OWN_REPAIR, goal=GOAL, **options):
    return drill_in(folder, "drill", goal, f"{setup}== symptom\n> {symptom}\n{shows}\n{repair}", **options)


def test_repair_that_meets_the_goals_but_has_not_taken_effect_fails(tmp_path):
    edited, restarted = verdicts(drill_with(tmp_path, READ_MODE, "closed"), REPAIR, f"{REPAIR}; {RESTART}")
    assert (edited.stage, edited.problems, edited.earned) == ("now", (REMAINS,), 0)
    assert (restarted.problems, restarted.earned) == ((), 1)


def test_symptom_that_returns_with_new_pods_fails(tmp_path):
    undone = f"{REPAIR}; {RESTART}; kubectl rollout status deployment/web; {REPAIR.replace('open', 'closed')}"
    (verdict,) = verdicts(drill_with(tmp_path, READ_MODE, "closed", goal=""), undone)
    assert (verdict.stage, verdict.problems) == ("later", (REMAINS,))


@pytest.mark.parametrize(
    ("symptom", "shows", "trace"),
    [
        (
            "kubectl get pods",
            "Pending",
            """kubectl run test --image=nginx --overrides='{"spec":{"schedulerName":"no"}}'""",
        ),
        ("kubectl get pods", "0/1", "kubectl create deployment test --image=nginx:0.0.0"),
        ("kubectl get events", "Failed", "kubectl run test --image=nginx:0.0.0; sleep 20; kubectl delete pod test"),
        ("kubectl logs deploy/web", "/missing", "kubectl exec deploy/web -- curl -s localhost/missing"),
        ("kubectl describe pods", "Terminated", "kubectl exec deploy/web -- sh -c 'kill 1'; sleep 20"),
    ],
    ids=["pod", "deployment", "event", "log", "restart"],
)
def test_trace_of_the_past_or_of_an_experiment_is_not_the_symptom(tmp_path, symptom, shows, trace):
    work = f"{REPAIR}; {RESTART}; kubectl rollout status deployment/web; sleep 40; {trace}; sleep 10"
    (verdict,) = verdicts(drill_with(tmp_path, symptom, shows), f"{work}; {symptom} | grep -F '{shows}'")
    assert verdict.problems == ()


def test_part_of_a_word_is_not_the_symptom(tmp_path):
    drill = drill_with(tmp_path, READ_MODE, "closed")
    work = f"{REPAIR.replace('open', 'open-and-disclosed')}; {RESTART}"
    assert [each.problems for each in verdicts(drill, work, REPAIR)] == [(), (REMAINS,)]


def test_symptom_that_outlasts_the_drills_own_repair_is_ignored_but_fails_the_proof(tmp_path):
    drill = drill_with(tmp_path, READ_MODE, "closed", repair=f"{OWN_REPAIR}== repair: edit\n> {REPAIR}\n")
    assert [each.problems for each in verdicts(drill, REPAIR)] == [()]
    (note,) = (note for note in prove(tmp_path / "sample", 0) if "symptom" in note.text and note.is_problem)
    assert "the repair “edit” must end the symptom" in note.text
    assert (note.result.file, note.result.line, note.result.messages) == ("scripts.txt", 10, (SYMPTOM_REMAINS,))
