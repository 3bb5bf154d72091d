"""A step passes only with the right namespace, its files, and no broken reference."""

import json

import pytest

from core.teaching.authoring.solutions.reasons import reasons
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.parsing.problems import BadLab
from tests.support.teaching.labs.small_lessons import played, shown, task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

SETTINGS = "objects.configmaps.exists(c, c.metadata.name == 'settings' && has(c.data.GREETING))"
CREATE = "kubectl create configmap settings --from-literal=GREETING=hi"
APP = ["object/deployments.apps/*/app"]


@pytest.mark.parametrize(
    ("step", "card", "status"),
    [
        (task(SETTINGS), {}, "open"),
        (task("history.exists(h, h.name == 'settings')"), {}, "open"),
        (task(SETTINGS), {"release": "0.4.0"}, "open"),
        (task(SETTINGS + " && objects.nodes.size() > 0"), {"namespace": "kube-public"}, "passed"),
        (task(SETTINGS, namespace="*"), {}, "passed"),
        (task("history.exists(h, h.namespace == 'kube-public')"), {}, "passed"),
    ],
)
def test_goal_sees_one_namespace(tmp_path, step, card, status):
    with played(write_steps(tmp_path, step, **card)) as player:
        assert shown(player, f"{CREATE} -n kube-public").startswith(status)


@pytest.mark.parametrize(
    ("step", "card", "error"),
    [
        (task(SETTINGS, broken_references=True), {}, "'broken_references' has no effect"),
        (task("objects.nodes.size() > 1", namespace="a"), {}, "'namespace' has no effect"),
        (task(SETTINGS, namespace="a"), {"namespace": "b"}, "'namespace' has no effect"),
        (task(SETTINGS, namespace="A b"), {}, "must be the name of a namespace"),
        ({"kind": "explain", "namespace": "a"}, {}, "unknown field"),
        (task({"file": "a/../../b"}), {}, "in the home directory"),
        (task({"file": "a", "that": "true"}), {}, "cannot have 'that'"),
        (task({"contains": "a", "that": "true"}), {}, "unknown field"),
    ],
)
def test_field_without_effect_is_an_error(tmp_path, step, card, error):
    with pytest.raises(BadLab, match=error):
        read_lab(write_steps(tmp_path, step, **card))


def test_broken_reference_keeps_a_step_open_until_only_old_pods_have_it(tmp_path):
    steps = [task(SETTINGS, focus=APP, **each) for each in ({"broken_references": True}, {"hide_cause": True}, {})]
    with played(write_steps(tmp_path, *steps)) as player:
        shown(player, "kubectl create deployment app --image=nginx:1.27", CREATE.replace("EE", "E"))
        shown(player, "kubectl set env deployment/app --from=configmap/settings", "run 10s")
        assert shown(player, "kubectl delete configmap settings", CREATE) == "passed"
        assert shown(player, "next") == "open | An object of this step still has a problem."
        assert "settings has no key or file GRETING." in shown(player, "open Step 3")
        assert "`broken_references: true`" in "".join(reasons(player.session, 2))
        assert shown(player, "kill scheduler", "kubectl set env deployment/app GRETING-", "run 2s") == "passed"


def test_file_goal_names_a_near_miss_and_keeps_its_pass(tmp_path):
    with played(write_steps(tmp_path, task({"file": "~/hello.yaml", "contains": "grüß"}))) as player:
        assert shown(player) == "open"
        assert "but ~/helo.yaml does" in shown(player, CREATE, "echo hi > helo.yaml")
        assert "exists, but lacks the text" in shown(player, "mv helo.yaml hello.yaml")
        assert shown(player, "echo grüß > hello.yaml") == shown(player, "rm hello.yaml") == "passed"


@pytest.mark.parametrize(("fields", "status"), [({"broken_references": True}, "passed"), ({}, "open")])
def test_a_wrong_service_name_counts_unless_the_step_allows_it(tmp_path, fields, status):
    pod = {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "nginx:1.27"}]}}
    spec = {"serviceName": "other", "selector": {"matchLabels": {"app": "db"}}, "template": pod}
    manifest = json.dumps({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec})
    with played(write_steps(tmp_path, task(SETTINGS, focus=["object/statefulsets.apps/*/db"], **fields))) as player:
        shown(
            player, "kubectl create service clusterip db --clusterip None", f"$ echo '{manifest}' | kubectl create -f -"
        )
        assert shown(player, CREATE).startswith(status)
