"""*Your commands* lists what the lesson has shown, and nothing that it still holds back."""

import re
from html import unescape

import pytest

from core.models import LabRun
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.labs.learned_commands import commands_by_step
from core.teaching.parsing.commands import commands_in
from tests.support.teaching.labs.custom_lab import Learner, home, write_lab
from tests.support.teaching.labs.drills.runs import learner

__all__ = ["home", "learner"]

pytestmark = pytest.mark.django_db(transaction=True)

LESSON = """---
kind: write
title: First
ask: Which word?
accept: [word]
hints: ["Run `kubectl get first-hint`.", "Run `kubectl get second-hint`."]
result: Compare `kubectl get result`.
---
Run `kubectl get text`, and read `spec.replicas`.

---
kind: explain
title: Second
---
Run `kubectl get second`.

---
kind: explain
title: Third
---
Run `kubectl get third`.
"""
BEGUN = {"began": {"revision": 0, "seq": 0, "time": 0}, "truth": None}


def listed(client, url):
    return [unescape(each) for each in re.findall(r'data-insert="([^"]+)"', client.get(f"{url}commands").text)]


def test_commands_are_found_in_blocks_and_sentences():
    text = (
        "Use `kubectl`, `image` and `helm list`.\n\n```sh\ncd app\nls\n```\n\n```yaml\nkind: Pod\n```\n\n- `curl web`"
    )
    assert commands_in(text) == ("helm list", "cd app\nls", "curl web")


def test_a_comparison_with_docker_and_the_name_of_a_command_are_not_listed():
    text = "Instead of `docker run -d nginx`, use `kubectl run`. `kubectl logs --previous` needs a Pod: `kubectl logs web`."
    assert commands_in(text) == ("kubectl logs web",)
    assert commands_in("```sh\ndocker build .\n```") == ("docker build .",)


def test_a_hint_and_a_result_are_listed_only_after_the_lesson_has_shown_them(client, home):
    write_lab(home, LESSON)
    student = Learner(client)
    assert listed(client, student.url) == []
    student.do("on")
    assert listed(client, student.url) == ["kubectl get text"]
    for action, answer in [("to", "0"), ("hint", ""), ("answer", "word"), ("on", ""), ("on", "")]:
        student.do(action, answer)
    assert listed(client, student.url) == [f"kubectl get {each}" for each in ("second", "text", "first-hint", "result")]


def test_a_finished_lab_is_listed_in_other_labs_but_not_in_its_next_run(client, home):
    write_lab(home, LESSON)
    student = Learner(client)
    other = client.post("/labs/why-three/").url
    assert listed(client, other) == []
    for action, answer in [("answer", "word"), ("on", ""), ("on", "")]:
        student.do(action, answer)
    assert listed(client, other) == [f"kubectl get {each}" for each in ("text", "result", "second", "third")]
    assert listed(client, client.post("/labs/mine/").url) == []


def test_the_upgrade_of_a_worker_has_the_commands_of_the_control_plane():
    lab = lab_named("admin-cluster-upgrades")
    visited = lab.steps[: [step.id for step in lab.steps].index("worker") + 1]
    run = LabRun(lab=lab.name, steps={step.id: BEGUN for step in visited})
    text = "\n".join(command.text for each in commands_by_step(run, lab) for command in each.commands)
    for needed in ("sed -i s/v1.37/v1.38/", "apt-mark unhold", "install -y kubeadm=", "systemctl restart kubelet"):
        assert needed in text
    assert "kubectl drain worker-1" not in text


def test_a_drill_has_no_list(learner):
    assert learner.client.get(f"/clusters/{LabRun.objects.get().cluster.name}/lab/commands").status_code == 404
