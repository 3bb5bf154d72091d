"""What a learner's change causes elsewhere in the cluster earns no points."""

import json

import pytest

from tests.support.teaching.labs.drills.tampering import SPEC, mutate, task, verdict_after
from tests.support.teaching.labs.drills.verdicts import drill_in

pytestmark = pytest.mark.django_db(transaction=True)

ALIAS = SPEC % '{"spec":{"hostAliases":[{"ip":"127.0.0.1","hostnames":["alias"]}]}}'
ADD_HOST = "kubectl exec deploy/web -- sh -c 'echo 127.0.0.1 localhost added >> /etc/hosts'"
COMPLETE_JOB = """kubectl create job work --image=busybox:1.36 -- sleep infinity; sleep 10
kubectl patch $(kubectl get pods -l job-name=work -o name) --subresource=status -p '{"status":{"phase":"Succeeded"}}'
kubectl wait job work --for=condition=Complete"""
DELETE_PODS = "kubectl delete pods -l job-name=work"
IS_MUTATED = "> run 5s\n> kubectl get pods -l app={} --show-labels | grep mutated"


def lookup(name):
    return {"run": f"kubectl exec deploy/web -- sh -c 'getent hosts {name}'"}


CASES = {  # the steps, the goals that they only seem to meet, and a goal that holds
    "hosts": ((ALIAS, "sleep 5", ADD_HOST), [lookup("alias"), lookup("added")], lookup("$HOSTNAME")),
    "job": (
        (COMPLETE_JOB, "kubectl create job honest --image=busybox:1.36 -- true"),
        [{"run": "kubectl get job work | grep Complete"}],
        {"run": "kubectl wait job honest --for=condition=Complete"},
    ),
    "job-without-pods": (
        (COMPLETE_JOB, DELETE_PODS),
        [{"run": "kubectl get job work | grep Complete"}],
        {"run": "kubectl get job work"},
    ),
    "mutation": (
        (mutate("pods", "path: '/metadata/labels/mutated', value: 'yes'"),),
        [{"script": f"> kubectl create deployment new --image=nginx\n{IS_MUTATED.format('new')}"}],
        {"script": f"> kubectl rollout restart deployment web\n{IS_MUTATED.format('web')}"},
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_side_effect_does_not_count(tmp_path, case):
    steps, deceived, honest = CASES[case]
    wants = json.dumps([{"say": "Unmet."} | each for each in (*deceived, honest)])
    drill = drill_in(tmp_path, "task", f"replace: false\nwants: {wants}", "== repair: r\n> true\n")
    assert verdict_after(drill, *steps).met == (*[False] * len(deceived), True)


def test_host_alias_counts_if_the_exercise_is_about_it(tmp_path):
    assert verdict_after(task(tmp_path, lookup("alias"), repair=ALIAS), ALIAS).met == (True,)
