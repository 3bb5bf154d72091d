"""Declared goals and access goals in a running lab: when they pass, and what an unmet one reports."""

import pytest

from core.teaching.authoring.solutions.reasons import reasons
from core.teaching.exercise_format.loading.loader import read_lab
from tests.support.teaching.labs.declared_goals import to_expression
from tests.support.teaching.labs.small_lessons import played, shown, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

CREATE = "kubectl create deployment api --image=nginx:1.27 --replicas=2"
NEW_IMAGE = {"spec": {"template": {"spec": {"containers": [{"image": "nginx:1.28"}]}}}}
READER = {"service_account": "reader", "required": [{"verbs": ["list"], "resources": ["pods"]}]}


def task(*goals, **fields):
    return {"kind": "act", "wants": list(goals), **fields}


def holds(player, **goal):
    session = player.session
    return session.cel_context(session.run.step, session.cluster_view).holds(to_expression(goal))


def test_goals_follow_a_workload(tmp_path):
    with played(write_steps(tmp_path, task({"exists": "cm/never"}))) as player:
        shown(player, CREATE, "kubectl create service clusterip api --tcp=80")
        assert not holds(player, ready="deploy/api")
        assert not holds(player, endpoints="svc/api")
        assert holds(player, endpoints="svc/api", count=0)
        assert not holds(player, endpoints="svc/other", count=0)
        shown(player, "run 15s")
        assert holds(player, ready="deploy/api", replicas=2)
        assert holds(player, ready="pod/api-*")
        assert holds(player, ready="node/worker-1")
        assert holds(player, ready="rs/api-*")
        assert holds(player, endpoints="svc/api", count=2)
        assert holds(player, endpoints="svc/api", of="deploy/api", port=80)
        assert not holds(player, endpoints="svc/api", of="deploy/ap")
        assert not holds(player, ready="deploy/api", replicas=">2")
        assert not holds(player, replaced="deploy/api")

        shown(player, "kubectl set image deployment/api nginx=nginx:0.0.0-missing", "run 10s")
        assert not holds(player, ready="deploy/api"), "the old Pods are ready, but the rollout is stuck"
        assert holds(player, ready="deploy/api", once=True)
        shown(player, "kubectl set image deployment/api nginx=nginx:1.28", "run 20s")
        assert holds(player, ready="deploy/api", has=NEW_IMAGE)
        assert holds(player, replaced="deploy/api")

        shown(player, "kubectl scale deployment api --replicas=0", "run 5s")
        assert not holds(player, ready="deploy/api")
        assert holds(player, ready="deploy/api", replicas=0)
        assert holds(player, endpoints="svc/api", count=0)
        assert holds(player, endpoints="svc/api", count=2, once=True)
        assert not holds(player, absent="svc/api", once=True)
        shown(player, "kubectl delete service api", "kubectl create service clusterip api --tcp=80")
        assert holds(player, absent="svc/api", once=True)


def test_goals_follow_jobs_and_components(tmp_path):
    with played(write_steps(tmp_path, task({"exists": "cm/never"}))) as player:
        shown(player, "kubectl create cronjob tick --image=busybox:1.36 --schedule=@yearly -- true")
        assert not holds(player, completed="cronjob/tick")
        shown(player, "kubectl create job now --from=cronjob/tick")
        shown(player, "kubectl run bad --image=busybox:1.36 --restart=Never -- false", "run 15s")
        assert holds(player, completed="cronjob/tick")
        assert holds(player, completed="job/now")
        assert holds(player, failed="pod/bad")
        assert not holds(player, failed="cronjob/tick")

        assert not holds(player, stopped="scheduler", once=True)
        shown(player, "kill scheduler", "kill etcd-0")
        assert holds(player, stopped="scheduler")
        assert holds(player, stopped="etcd/0")
        shown(player, "restart scheduler", "restart etcd-0")
        assert holds(player, running="scheduler")
        assert holds(player, stopped="etcd-0", once=True)


def test_unmet_goal_names_the_difference(tmp_path):
    goals = [
        {"exists": "svc/api", "has": {"spec": {"ports": [{"port": 80, "targetPort": 8080}]}}},
        {"ready": "deploy/api", "replicas": 3},
        {"exists": "deploy/api", "has": NEW_IMAGE},
        {"exists": "pod/big", "has": {"spec": {"containers": [{"resources": {"limits": {"memory": "1Gi"}}}]}}},
        {"endpoints": "svc/api", "count": 3},
        {"endpoints": "svc/api", "port": 8080},
        {"uses": "cm/settings", "by": "deploy/api"},
    ]
    limited = '{"spec":{"containers":[{"name":"a","image":"nginx","resources":{"limits":{"memory":"64Mi"}}}]}}'
    with played(write_steps(tmp_path, task(*goals))) as player:
        assert "api does not exist, but apy does" in shown(player, CREATE.replace("api", "apy"))
        assert "in the namespace kube-public" in shown(player, f"{CREATE} -n kube-public")
        shown(player, CREATE, "kubectl expose deployment api --port=80", "kubectl create configmap settings")
        feedback = shown(player, f"kubectl run big --image=nginx --overrides='{limited}'", "run 15s")
        for_author = "\n".join(reasons(player.session, 0))
    assert "found '80', expected '8080'" in for_author
    assert "objects." not in for_author
    assert "ports.targetPort set to “80”, but this goal needs “8080”" in feedback
    assert "replicas set to “2”, but this goal needs “3”" in feedback
    assert "image set to “nginx:1.27”, but this goal needs “nginx:1.28”" in feedback
    assert "limits.memory set to “64Mi”, but this goal needs “1Gi”" in feedback
    assert "The Service api has 2 ready endpoints." in feedback
    assert "to the target port 80, which" in feedback
    assert "The Deployment api does not use" in feedback


@pytest.mark.parametrize("fields", [{"hide_cause": True}, {"fog": ["scheduler"]}, {"title": "Challenge: repair it"}])
def test_hidden_answer_is_in_neither_sentence_nor_feedback(tmp_path, fields):
    goals = [
        {"ready": "deploy/api", "replicas": 7},
        {"exists": "deploy/api", "has": NEW_IMAGE},
        {"uses": "cm/answer", "by": "deploy/api"},
        {"stopped": "controller-manager"},
        {"permissions": READER},
        {"file": "notes", "contains": "answer"},
    ]
    with played(write_steps(tmp_path, task(*goals, **fields))) as player:
        feedback = shown(player, CREATE, "kubectl create configmap answr", "echo x > notes", "run 15s")
        text = " ".join([feedback, *(goal.say for goal in player.lab.steps[0].wants)])
        assert "list pods" in "".join(reasons(player.session, 0)), "the author gets the difference"
    assert "Deployment api" in text
    assert [word for word in ("“7”", " 7", "1.28", "answer", "controller-manager", "list pods") if word in text] == []


@pytest.mark.parametrize(("fields", "is_named"), [({"hide_cause": True}, False), ({"title": "Challenge: do it"}, True)])
def test_the_object_that_is_a_hidden_cause_is_not_named(tmp_path, fields, is_named):
    goals = {"absent": "networkpolicy/answer"}, {"exists": "configmap/answer"}
    (step,) = read_lab(write_steps(tmp_path, task(*goals, **fields))).steps
    assert ["answer" in goal.say for goal in step.wants] == [is_named] * 2


def test_permissions_goal_refuses_extra_access_and_compares_with_the_start_of_its_step(tmp_path):
    grant = "kubectl create rolebinding {0} --role={0} --serviceaccount=default:reader"
    with played(write_steps(tmp_path, task({"exists": "rolebinding/ann"}), task({"permissions": READER}))) as player:
        shown(player, "kubectl create rolebinding ann --clusterrole=view --user=ann")
        assert "no binding gives the ServiceAccount default/reader the permission “list pods”" in shown(player, "next")
        shown(player, "kubectl create role wide --verb=list,delete --resource=pods")
        assert "the permission “delete pods”" in shown(player, grant.format("wide"))
        shown(player, "kubectl create role narrow --verb=list --resource=pods", grant.format("narrow"))
        assert "no longer gives the user ann" in shown(player, "kubectl delete rolebinding wide ann")
        assert shown(player, "kubectl create rolebinding again --clusterrole=view --user=ann").startswith("passed")


def test_connections_and_routes_goals_pass_in_a_lab(tmp_path):
    goals = [
        {"connections": [{"deny": {"to": {"workload": "deployment/api"}, "from": {"workload": "pod/client"}}}]},
        {"routes": {"rules": [{"host": "api.example.com", "service": "api"}]}},
    ]
    policy = (
        '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"a"},"spec":{"podSelector":{}}}'
    )
    with played(write_steps(tmp_path, task(*goals))) as player:
        shown(player, CREATE, "kubectl expose deployment api --port=80", "kubectl run client --image=nginx:1.27")
        feedback = shown(player, "run 15s")
        assert "no NetworkPolicy blocks connections" in feedback
        assert "gets the status 404" in feedback
        shown(player, "kubectl create ingress api --class=nginx --rule=api.example.com/*=api:80")
        assert shown(player, f"echo '{policy}' | kubectl apply -f -").startswith("passed")
