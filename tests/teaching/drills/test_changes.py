"""`changes` allows the listed and the harmless changes, and no others."""

import json
from copy import deepcopy
from dataclasses import replace

import pytest
import yaml

from core.lib.kube.resources import SERVED
from core.teaching.drills.changes.comparison import disallowed_changes, misplaced_objects
from core.teaching.drills.changes.entries import parse_entry
from core.teaching.drills.changes.fields import field_values
from core.teaching.drills.changes.validation import entry_errors
from core.teaching.drills.setup import set_up
from core.teaching.drills.verdict import Check
from core.teaching.parsing.fields import BadLab
from core.teaching.scripts.virtual_cluster import START
from core.terminal.kits.attachment import attach_to_cluster, kit_configmaps
from core.terminal.kits.storage import store
from tests.support.teaching.labs.drills.verdicts import drill_in, verdicts
from tests.support.terminal.kits.course import kit_of

KEY = "Deployment/shop/web"
WEB = """kind: Deployment
metadata: {labels: {tier: front}}
spec:
  replicas: 2
  template:
    spec:
      containers:
        - {name: image, image: nginx, env: [{name: A, value: a}, {name: B, value: b}], livenessProbe: {periodSeconds: 5}}
"""
POLICY = (
    "echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p, META}, spec: {podSelector: {}}}'"
    " | sed '1i ---' | kubectl create -f -"
)


def sentences(before, after, *entries, key=KEY):
    initial = {key: [field_values(before)]} if before else {}
    current = {key: field_values(after)} if after else {}
    return [
        each.detail or each.sentence for each in disallowed_changes(initial, current, list(map(parse_entry, entries)))
    ]


@pytest.mark.parametrize(
    ("old", "new", "fields", "reported"),
    [
        ("nginx", "httpd", "image", None),
        ("nginx", "httpd", "env", "containers[image].image"),
        ("value: a", "value: c", "image", "env[A].value"),
        ("value: a", "value: c", "env.A", None),
        ("value: b", "value: c", "env.A", "env[B].value"),
        ("value: b", "value: c", "env -env.B", "env[B].value"),
        ("A, value: a}, {name: B, value: b", "B, value: b}, {name: A, value: a", "", None),
        ("name: image", "name: other", "", None),
        ("- {", "- {name: second, image: nginx}\n        - {", "image", "containers[second].name"),
        ("nginx", "nginx, command: [sh]", "* containers", "command"),
        ("nginx", "nginx, command: [sh]", "command", None),
        ("nginx", "nginx, lifecycle: {postStart: {exec: {command: [sh]}}}", "* command", "postStart.exec.command"),
        ("nginx", "nginx, resources: {limits: {cpu: 1}}", "", None),
        ("nginx", "nginx, resources: {limits: {cpu: 1}}", "* -limits", "limits.cpu"),
        ("nginx", "nginx, resources: {limits: {cpu: 1m}}", "", "limits.cpu"),
        ("nginx", "nginx, readinessProbe: {periodSeconds: 5}", "", None),
        ("nginx", "nginx, readinessProbe: {exec: {command: [sh]}}", "", "exec.command"),
        ("periodSeconds: 5", "periodSeconds: 5, initialDelaySeconds: 99", "", "initialDelaySeconds"),
        ("replicas: 2", "replicas: 3\n  paused: false", "", None),
        ("replicas: 2", "replicas: 1", "", "spec.replicas"),
        ("tier: front", "tier: front, command: x", "", None),
        ("tier: front", "tier: back", "", "labels[tier]"),
    ],
)
def test_changed_field(old, new, fields, reported):
    found = sentences(yaml.safe_load(WEB), yaml.safe_load(WEB.replace(old, new)), f"deployment/web {fields}")
    assert [f"{reported} of the Deployment web" in each for each in found] == ([True] if reported else [])


def test_created_and_deleted_objects():
    paused = yaml.safe_load(WEB.replace("replicas: 2", "paused: true"))
    assert not sentences(None, paused, "deployment/* -resources")
    assert sentences(None, paused, "deployment/web *")
    assert sentences(paused, None, "deployment/web image") == ["The Deployment web no longer exists."]
    assert not sentences(paused, None, "deployment/w* *")


def test_empty_rule_or_selector_is_a_change():
    before = {"kind": "NetworkPolicy", "spec": {"ingress": [{"from": [{"podSelector": {}}]}]}}
    with_rule, with_selector = deepcopy(before), deepcopy(before)
    with_rule["spec"]["ingress"].append({})
    with_selector["spec"]["ingress"][0]["from"][0]["namespaceSelector"] = {}
    assert sentences(before, with_rule, key="NetworkPolicy/shop/p")
    assert sentences(before, with_selector, key="NetworkPolicy/shop/p")


@pytest.mark.django_db(transaction=True)
def test_change_costs_the_goals_that_name_its_object_or_else_one_point(tmp_path):
    goals = "wants: [{that: 'true', say: a, points: 3, changes: [deployment/web]}, {that: 'true', say: b, points: 2}]"
    drill = drill_in(tmp_path, "task", goals, "== setup\n> kubectl set env deployment/web A=1")
    untidy, changed, terminating = verdicts(
        drill,
        "kubectl rollout undo deployment/web; kubectl run debug --image=nginx --port=80 --expose",
        "kubectl set env deployment/web A=2",
        POLICY.replace("META", "finalizers: [example.com/a]") + "; kubectl delete networkpolicy p --wait=false",
    )
    assert (untidy.earned, untidy.problems) == (5, ())
    assert (changed.earned, changed.met) == (2, (False, True))
    assert changed.problems == (changed.failures[0].reason,)
    assert terminating.earned == 4
    assert "The new NetworkPolicy p affects" in terminating.problems[0]


@pytest.mark.django_db(transaction=True)
def test_run_without_a_stored_state_is_not_compared(tmp_path):
    drill = drill_in(tmp_path, "drill", "changes: []")
    broken = set_up(drill.lab.beginning, drill.scripts.setup, 0, START)
    for baseline, earned in ((broken.baseline, 0), (None, 1)):
        with broken.restore() as cluster:
            cluster.shell("kubectl set image deployment/web web=nginx:1.27")
            assert Check(cluster, drill.expectations(broken.state.time, baseline)).run().earned == earned


@pytest.mark.django_db(transaction=True)
def test_new_kit_of_the_class_is_not_a_change(tmp_path):
    drill = drill_in(tmp_path, "drill", "changes: []")
    first, second = (store(kit_of({"notes.txt": text})) for text in "ab")
    beginning = replace(drill.lab.beginning, objects=(*kit_configmaps(first), *drill.lab.beginning.objects))
    broken = set_up(beginning, drill.scripts.setup, 0, START)
    with broken.restore() as cluster:
        attach_to_cluster(cluster.cluster, second)
        assert Check(cluster, drill.expectations(broken.state.time, broken.baseline)).run().problems == ()


def test_misspelled_entries_are_reported(tmp_path):
    entries = map(parse_entry, ["deployments/web *", "service/web -port -prots labels.a", "backup/* size"])
    kind, field = entry_errors(entries, SERVED, ["Backup"])
    assert "'deployments'" in kind
    assert "'prots'" in field
    with pytest.raises(BadLab, match="an entry of 'changes'"):
        drill_in(tmp_path, "drill", "changes: [web image]")


@pytest.mark.django_db(transaction=True)
def test_custom_resource_is_not_taken_for_a_built_in_kind(tmp_path):
    create = """kubectl create -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: services.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Service, plural: services}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
END
sleep 2
echo '{"apiVersion": "example.com/v1", "kind": "Service", "metadata": {"name": "kubernetes"}}' | kubectl create -f -"""
    [verdict] = verdicts(drill_in(tmp_path, "drill", "changes: ['customresourcedefinition/* *']"), create)
    assert verdict.problems == ()


@pytest.mark.parametrize(("scope", "count"), [("default", 0), ("default.a.example", 0), ("default.b.example", 1)])
def test_only_the_learners_own_kind_is_free_in_another_namespace(scope, count):
    own = {"metadata": {"name": "backups.a.example"}, "spec": {"group": "a.example", "names": {"kind": "Backup"}}}
    assert len(list(misplaced_objects({}, {f"Backup/{scope}/daily": {}}, "default", [own]))) == count


def define_backups(group: str) -> str:
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    definition = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"backups.{group}"},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"kind": "Backup", "plural": "backups"},
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
        },
    }
    backup = {"apiVersion": f"{group}/v1", "kind": "Backup", "metadata": {"name": "daily"}, "size": 1}
    return " && sleep 2 && ".join(f"echo '{json.dumps(each)}' | kubectl create -f -" for each in (definition, backup))


@pytest.mark.django_db(transaction=True)
def test_custom_kinds_of_one_name_are_compared_separately(tmp_path):
    setup = f"== setup\n> {define_backups('a.example')}\n> {define_backups('b.example')}"
    edits = "kubectl patch backups.a.example daily --type=merge -p 'size: 2'; kubectl delete backups.b.example daily"
    [verdict] = verdicts(drill_in(tmp_path, "drill", "changes: []", setup), edits)
    assert verdict.problems == (
        "The Backup daily has a change that the ticket does not allow: the setting named size.",
        "The Backup daily no longer exists.",
    )
