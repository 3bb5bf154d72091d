"""`lab check` finds goals and answers that cannot work, and accepts all shipped content."""

import json
import shutil

import pytest

from core.teaching.authoring.checking import check_lab
from core.teaching.catalog import CATALOG
from core.teaching.exercise_format.loading.loader import read_lab
from tests.support.soak import sweep

SHIPPED = sorted(path.parent for path in CATALOG.rglob("lab.yaml"))
CHECKED = list({folder.parent: folder for folder in SHIPPED}.values())
"""`make check` takes the last exercise of each folder of the catalog."""
CHOICES = "choices: {stays: Stays, stops: Stops}"


def goal(text, field="that"):
    return f"kind: act\nwants: [{{say: Done., {field}: {json.dumps(text)}}}]"


def question(answer, truth):
    return f"kind: observe\ntruth: {json.dumps(truth)}\nask: What?\n{answer}"


def problems_of(folder, fields):
    (folder / "lab.yaml").write_text("title: Mine\nabout: A lab.\nminutes: 5\nconcepts: []\n")
    (folder / "lesson.md").write_text(f"---\ntitle: One\n{fields}\n---\nText.\n")
    read_lab(folder)  # an installed lab still loads
    return [str(problem) for problem in check_lab(folder)[1]]


@pytest.mark.parametrize("folder", sweep(SHIPPED, CHECKED), ids=lambda folder: folder.name)
def test_a_copy_of_shipped_content_has_no_problems(folder, tmp_path):
    assert [str(each) for each in check_lab(shutil.copytree(folder, tmp_path / folder.name))[1]] == []


@pytest.mark.parametrize(
    ("fields", "advice"),
    [
        (goal("objects.deployments.exists(d, d.status.readyReplica == 3)"), "'readyReplicas'"),
        (goal("objects.deployments.exists(d, d.name == 'web')"), "'metadata.name'"),
        (goal("objects.deployments.exists(d, d.status.readyReplicas == '3')"), "3, without quotes"),
        (goal("objects.pods.all(p, p.spec.containers.exists(c, has(c.imag)))"), "'image'"),
        (goal("objects.pods[0].status.phase == 'running'"), "'Running'"),
        (goal("objects.pods.exists(p, p.status.conditions[0].status == true)"), "'True'"),
        (goal("objects.services.exists(s, s.spec.type == 'ClusterIp')"), "'ClusterIP'"),
        (goal("objects.nodes[0].spec.taints.exists(t, t.effect == 'NoScheduling')"), "'NoSchedule'"),
        (goal("objects.pods[0].spec.containers[0].imagePullPolicy == 'always'"), "'Always'"),
        (goal("objects.deployments[0].spec.template.spec.restartPolicy == 'OnError'"), "never 'OnError'"),
        (goal("objects.deployments[0].spec.replicas > '1'"), "int and string"),
        (goal("journal.exists(e, e.kind == 'fault' && e.member == 'etcd-0')"), "no field 'member'"),
        (goal("journal.exists(e, e.kind == 'raft.elections')"), "'raft.election'"),
        (goal("history.filter(h, h.resource == 'pods')[0].object.spec.nodename == 'a'"), "'nodeName'"),
        (goal("history.exists(h, h.resource == 'deployments')"), "'deployments.apps'"),
        (goal("history.filter(h, h.did == 'delete')", "never"), "'deleted'"),
        (goal("history.exists(h, h.did == 'deleted')", "never"), "type list"),
        (goal("members.exists(m, roles[m] == 'Leader')"), "'leader'"),
        (goal("parts['schedular'] == 'stopped'"), "'scheduler'"),
        (goal("answers.guess == 'a'"), "no field 'guess'"),
        (goal("1 > 2"), "always false"),
        (goal("objects.pods.size()"), "type bool"),
        (question(CHOICES, "'x'"), "stays, stops"),
        (question(CHOICES, "now > 1.0 ? 'stays' : 'stop'"), "'stops'"),
        (question(CHOICES, "now > 1.0"), "never the key"),
        (question("number: {unit: s}", "'soon'"), "finite number"),
        (question("click: node/", "'node/worker-1'"), "'worker-1'"),
        ("kind: order\nbefore: [a < b, b < a]\nask: How?\norder: {a: A, b: B}", "no order satisfies"),
    ],
)
def test_a_slip_is_reported_with_its_line(fields, advice, tmp_path):
    (problem,) = problems_of(tmp_path, fields)
    assert problem.startswith("lesson.md:4: ")
    assert advice in problem


@pytest.mark.parametrize(
    "text",
    [
        "objects['websites.example.com'].exists(w, w.spec.anything == '3')",
        "history.exists(h, h.resource == 'websites.example.com' && h.object.spec.size == 3)",
        "objects.configmaps.exists(c, c.data.mode == 'a' && c.metadata.labels['x'] == 'y')",
        "objects.services[0].spec.ports.exists(p, p.targetPort == 80 || p.targetPort == 'http')",
        "objects.pods[0].spec.containers[0].resources.limits.cpu == '1'",
        "journal.exists(e, e.kind == 'fault' && e.verb == 'kill' || e.kind == 'raft.role' && e.term > 1)",
        "roles['etcd-4'] == 'leader' && parts['kubelet/extra'] == 'running'",
        "history.exists(a, history.exists(b, a.name == b.name && a.at < b.at))",
    ],
)
def test_a_correct_goal_is_accepted(text, tmp_path):
    assert problems_of(tmp_path, goal(text)) == []
