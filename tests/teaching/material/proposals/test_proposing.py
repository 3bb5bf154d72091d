"""What a proposal never has, the goals of a repair, and *Solve it another way*."""

import json
from base64 import b64encode
from functools import cache

import pytest
from django.contrib.auth.models import AnonymousUser
from django.test import RequestFactory

from core.models import Cluster
from core.teaching.history_scripts.jobs import Refused
from core.teaching.history_scripts.recording import mark_of
from core.teaching.material.proposals.loosening import loosened, loosened_in_copy
from core.teaching.material.proposals.proposing import propose
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.teaching.proposals import script_of, solved, start_after

pytestmark = pytest.mark.django_db(transaction=True)

start_with = cache(start_after)


def test_no_goal_has_a_secret_value_or_a_generated_name():
    lines = """\
kubectl create secret generic token --from-literal=TOKEN=x7-Quince-41
kubectl create configmap urls --from-literal=DATABASE=postgres://app:Plum-88-secret@db/quiz
kubectl set env deployment/api COPY=x7-Quince-41
pod=$(kubectl get pods -l app=front -o name | head -1); echo $pod > name
kubectl label $pod debug=yes"""
    step = solved(start_with(), lines)

    proposed = step.proposed()

    text = json.dumps(proposed)
    pod = step.recording.home["/name"].data.strip().removeprefix("pod/front-")
    for hidden in ("x7-Quince-41", b64encode(b"x7-Quince-41").decode(), "Plum-88-secret", *pod.split("-")):
        assert hidden not in text
    assert '"env": [{"name": "COPY", "value": "*"}]' in json.dumps(proposed.goals)
    assert {"exists": "pod/front-*", "has": {"metadata": {"labels": {"debug": "yes"}}}} in proposed.goals


def test_no_goal_has_a_part_of_a_password():
    def write(word: str) -> str:
        data = json.dumps({"data": {"app.conf": f"port 80\nlogin {word}\n"}})
        return f"kubectl patch configmap settings -p '{data}'\n"

    lines = f"kubectl create secret generic token --from-literal='A=Sunflower!2024'\n{write('Sunflower!2024')}"

    text = json.dumps(solved(start_with(write("none")), lines).proposed())

    assert "app.conf" in text
    assert "Sunflower" not in text


def test_deleting_an_object_does_not_count_as_removing_its_field():
    goals = solved(start_with(), "kubectl patch configmap settings -p 'data: {MODE: null}'").proposed().goals

    assert solved(start_with(), "kubectl delete configmap settings").unmet(goals)


def test_a_step_that_changes_nothing_has_no_goals():
    assert solved(start_with(), "kubectl scale deployment api --replicas=2").proposed() == ([], [])


def test_the_goals_of_a_repair_accept_any_way_to_the_effect():
    broken = start_with("kubectl set image deployment/api nginx=nginx:0.0-missing\nsettle\n")

    proposed = solved(broken, "kubectl rollout undo deployment api").proposed(is_repair=True)

    assert proposed.goals == [{"ready": "deployment/api"}]
    assert "nginx:1.27" in json.dumps(proposed.optional)


def test_another_solution_keeps_what_both_share():
    def container(**fields: object) -> dict:
        return {"exists": "deployment/api", "has": {"spec": {"template": {"spec": {"containers": [fields]}}}}}

    wants = [
        container(image="nginx:1.28", env=[{"name": "COLOR", "value": "blue"}]),
        {"ready": "deployment/api", "replicas": 3},
        {"exists": "service/api"},
    ]
    other = solved(start_with(), "kubectl set env deployment/api COLOR=red")

    assert loosened_in_copy(other.recording, wants) == [
        container(env=[{"name": "COLOR", "value": "*"}]),
        {"ready": "deployment/api"},
    ]


def test_the_jobs_read_the_live_cluster_and_refuse_with_a_reason():
    request = RequestFactory().post("/")
    request.user, request.session = AnonymousUser(), {}
    script = script_of("kubectl scale deployment api --replicas=3")
    with VirtualCluster.restore(start_with()) as live:
        Cluster.objects.update(clock_base=live.now(), paused=True)
        mark = mark_of(live.cluster)
        live.play(read_script("solution", script))
        live.save()
        Cluster.objects.update(clock_base=live.now(), paused=True)

        assert propose(request, live.cluster, mark, script).goals == [
            {"exists": "deployment/api", "has": {"spec": {"replicas": 3}}},
            {"ready": "deployment/api"},
        ]
        with pytest.raises(Refused, match="share no goal that is unmet"):
            loosened(request, live.cluster, mark, script, [{"ready": "deployment/api", "replicas": 4}])
        with pytest.raises(Refused, match="no longer has the start"):
            propose(request, live.cluster, mark | {"revision": 10**6}, script)
