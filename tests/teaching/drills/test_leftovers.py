"""A leftover gets a note and costs nothing, unless it does harm or does the solution's work."""

import random
import re

import pytest

from core.teaching.drills import verdict
from core.teaching.exercise_format.loading.loader import lab_name, read_lab
from tests.support.soak import cases
from tests.support.teaching.labs.drills.leftovers import OF_CLUSTER, OF_WORKLOAD, untidy_solution
from tests.support.teaching.labs.drills.proving import FOLDERS
from tests.support.teaching.labs.drills.solutions.grading import grade
from tests.support.teaching.labs.drills.verdicts import drill_in, verdicts

PATCH = "kubectl patch deployment/web -p 'spec: {template: {spec: {%s}}}'"
SETUP = """== setup
> kubectl set env deployment/web A=1
> kubectl create service clusterip web --tcp=80
> kubectl create ingress web --rule=web.example/=web:80
> kubectl create job once --image=busybox:1.36 -- date
"""
HARMLESS = [
    *(each.replace("NAMESPACE", "default").replace("WORKLOAD", "deploy/web") for each in (*OF_CLUSTER, *OF_WORKLOAD)),
    PATCH % "tolerations: [{key: a, operator: Exists}, {key: b, operator: Exists}]",
    PATCH % "containers: [{name: debug, image: busybox, command: [sleep, infinity]}]",
    PATCH % "terminationGracePeriodSeconds: 45",
    "kubectl patch service web -p 'spec: {ports: [{name: other, port: 81}]}'",
    "kubectl create job once --image=busybox:1.36 --dry-run=client -o json -- date"
    """ | jq '.spec.template.spec.containers[0].env = [{name: "B", value: "1"}]' | kubectl replace --force -f -""",
]
SCRATCH = "kubectl create deployment test --image=nginx; kubectl expose deployment test --port=80 --type=NodePort"
OF_SCRATCH = [
    "kubectl create ingress test --rule=test.example/=test:80 --rule=/=absent:80",
    "kubectl create pdb test --selector=app=test --min-available=1",
    "kubectl autoscale deployment test --max=2",
    "kubectl create serviceaccount test; kubectl set serviceaccount deployment/test test",
    "kubectl create role test --verb=get --resource=pods",
    "kubectl create rolebinding test --role=test --serviceaccount=default:test",
    "(echo ---; echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: test},"
    " spec: {podSelector: {matchLabels: {app: test} }, ingress: [{}] } }') | kubectl create -f -",
]
HARMFUL = {
    "kubectl create ingress direct --rule=test.example/=web:80": "Ingress direct",
    "kubectl expose deploy web --name=b --port=80; kubectl create ingress indirect --rule=/=b:80": "Ingress indirect",
    "kubectl create ingress same-host --rule=web.example/a=absent:80": "Ingress same-host",
    f"{SCRATCH}; kubectl create ingress other --rule=web.example/a=test:80": "answers in place of",
    "kubectl set env deployment/web A=2 0DEBUG=1": "the environment variable A",
    PATCH % "tolerations: [{operator: Exists}]": "the taints that it tolerates",
    "kubectl expose deployment web --name=open --port=80 --type=NodePort": "Service open",
    "kubectl create pdb strict --selector=app=web --min-available=1": "PodDisruptionBudget strict",
    "kubectl create rolebinding reader --clusterrole=view --serviceaccount=default:default": "RoleBinding reader",
    "kubectl create priorityclass usual --value=5 --global-default": "PriorityClass usual",
}
SHUFFLED = sorted(FOLDERS, key=lambda folder: random.Random(f"leftovers {folder.name}").random())


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("start", range(0, len(HARMLESS), 4))
def test_harmless_leftover_gets_a_note_without_a_field_path(tmp_path, start):
    lines = HARMLESS[start : start + 4]
    [found] = verdicts(drill_in(tmp_path, "drill", "changes: []", SETUP), "; ".join(lines))
    assert found.problems == ()
    assert len(found.notes) >= len(lines)
    assert not re.search(r"\w[.\[]\w", " ".join(found.notes))


@pytest.mark.django_db(transaction=True)
def test_objects_that_concern_only_a_scratch_workload_are_leftovers(tmp_path):
    [found] = verdicts(drill_in(tmp_path, "drill", "changes: []", SETUP), "; ".join([SCRATCH, *OF_SCRATCH, "sleep 20"]))
    assert (found.problems, found.earned) == ((), 1)


@pytest.mark.django_db(transaction=True)
def test_workload_that_the_exercise_asks_for_is_not_scratch(tmp_path):
    [found] = verdicts(drill_in(tmp_path, "drill", "changes: [deployment/test]"), f"{SCRATCH}; sleep 20")
    assert "Service test" in found.problems[0]


@pytest.mark.django_db(transaction=True)
def test_spare_definition_and_its_resource_are_leftovers(tmp_path):
    manifests = [
        "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.example.com},"
        " spec: {group: example.com, scope: Namespaced, names: {plural: widgets, kind: Widget},"
        " versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object} } }] } }",
        "{apiVersion: example.com/v1, kind: Widget, metadata: {name: spare} }",
    ]
    line = "; sleep 3; ".join(f"(echo ---; echo '{each}') | kubectl create -f -" for each in manifests)
    [found] = verdicts(drill_in(tmp_path, "drill", "changes: []"), line)
    assert (found.problems, len(found.notes)) == ((), 2)


@pytest.mark.django_db(transaction=True)
def test_only_the_added_key_of_a_node_selector_counts(tmp_path):
    setup = f"== setup\n> kubectl label node worker-1 disk=ssd rack=a\n> {PATCH % 'nodeSelector: {disk: ssd} '}\n"
    lines = [PATCH % f"nodeSelector: {{{label}}}" for label in ("kubernetes.io/os: linux", "rack: a")]
    found = verdicts(drill_in(tmp_path, "drill", "changes: []", setup), *lines)
    assert [each.earned for each in found] == [1, 0]


@pytest.mark.django_db(transaction=True)
def test_only_an_added_toleration_counts(tmp_path):
    def tolerate(*keys):
        items = ", ".join(f'{{key: "{key}", operator: Exists}}' for key in keys)
        return PATCH % f"tolerations: [{items}]"

    setup = f"== setup\n> kubectl taint node worker-1 a:PreferNoSchedule b:PreferNoSchedule\n> {tolerate('a')}\n"
    harmless = [tolerate("a", "x"), tolerate("x", "a"), tolerate("a", "x", "z"), tolerate("x", "z", "a")]
    harmful = [tolerate("a", "b"), tolerate("a", "x", "b"), tolerate("a", ""), tolerate("b"), tolerate("x")]
    harmful.append(tolerate("a", *(f"x{number}" for number in range(700))))  # too many to search
    found = verdicts(drill_in(tmp_path, "drill", "changes: []", setup), *harmless, *harmful)
    assert [each.earned for each in found] == [1] * len(harmless) + [0] * len(harmful)


@pytest.mark.django_db(transaction=True)
def test_harmful_change_is_refused(tmp_path):
    drill = drill_in(tmp_path, "drill", "changes: []", SETUP)
    for words, found in zip(HARMFUL.values(), verdicts(drill, *HARMFUL), strict=True):
        assert (found.earned, found.notes) == (0, ())
        assert words in found.problems[0]


@pytest.mark.django_db(transaction=True)
def test_leftover_costs_a_goal_only_if_it_does_the_work(tmp_path):
    goals = """wants:
  - {run: kubectl exec deploy/web -- printenv A, say: a, points: 3, changes: [deployment/web envFrom]}
  - {that: 'true', say: b, points: 2, changes: [deployment/other, node/*]}"""
    label = "kubectl label node worker-1 spare=yes"
    needed, partial = verdicts(drill_in(tmp_path, "task", goals), f"{label}; kubectl set env deploy/web A=1", label)
    assert (needed.earned, partial.earned) == (2, 2)
    assert "works only with a change to the Deployment web" in needed.problems[0]


@pytest.mark.django_db(transaction=True)
def test_tidy_solution_is_checked_once(tmp_path, monkeypatch):
    monkeypatch.delattr(verdict, "remove_leftovers")
    [found] = verdicts(drill_in(tmp_path, "drill", "changes: [deployment/web env]"), "kubectl set env deploy/web A=1")
    assert (found.earned, found.notes) == (1, ())


@pytest.mark.parametrize("seed", cases(1, 24))
def test_model_repair_passes_with_leftovers(seed):
    folder = next(each for each in SHUFFLED[seed::24] if not read_lab(each).drill.requires)
    [result] = grade(folder, [untidy_solution(folder, seed)])
    assert result.is_expected, f"{lab_name(folder)}: {result.summary}"
