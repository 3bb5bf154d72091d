"""A lab keeps its drawing, and each task ends with a short explanation that points at something in it."""

from itertools import pairwise

import pytest

from core.lib.language import speaking
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps import ActStep
from core.teaching.parsing.controls import mentioned_controls
from core.teaching.parsing.text import displayed_text

NEW_SUBJECTS: dict[str, dict[str, str]] = {
    "a-rollout-gone-wrong": {},
    "admin-cluster-setup": {},
    "admin-cluster-upgrades": {"certificates": "the API server and the health of the nodes"},
    "admin-helm": {"install": "the objects of a release"},
    "admin-kustomize": {"base": "the objects that Kustomize builds"},
    "admin-node-autoscaling": {},
    "admin-node-maintenance": {"budget": "the budget", "uncordon": "the nodes"},
    "admin-quotas": {},
    "admin-rbac": {"certificate": "the API server", "predict-scope": "who may do what"},
    "apps-blue-green": {},
    "apps-daemonsets": {},
    "apps-gateways": {},
    "apps-ingress": {},
    "apps-init-containers": {},
    "apps-jobs": {},
    "apps-network-policies": {
        "allow": "who can reach whom",
        "predict-egress": "the calls of one client",
        "challenge": "who can reach whom",
    },
    "apps-pod-termination": {},
    "apps-projected-volumes": {},
    "apps-statefulsets": {},
    "apps-storage-classes": {},
    "basics-configuration": {},
    "basics-deployments": {"predict-update": "the ReplicaSets"},
    "basics-namespaces": {},
    "basics-pods": {"manifest": "the fields of a Pod"},
    "basics-probes": {"requests": "the scheduler's decision", "challenge": "the fields of a Pod"},
    "basics-services": {},
    "basics-volumes": {"predict-move": "the nodes", "policy": "the volume"},
    "blind-drill": {},
    "elections-and-terms": {},
    "five-wanted": {"What belongs to it": "the owner references"},
    "from-bind-to-running": {},
    "intro-how-kubernetes-works": {"components": "every component"},
    "nobody-overwrites-me": {"Save what is old": "the API server", "Again, with open eyes": "the ConfigMap"},
    "one-packet": {
        "Kill the middleman": "the nodes",
        "New pods, old rules": "the path of a packet",
        "Mend it": "the node's rules",
        "session-affinity": "the fields of a Service",
    },
    "operations-admission": {},
    "operations-cascading-failures": {},
    "operations-custom-resources": {"define": "the definition and its objects"},
    "operations-etcd-backup": {},
    "operations-image-builds": {},
    "operations-quality-of-service": {},
    "operations-resources": {},
    "operations-slow-disks": {},
    "operations-static-pods": {},
    "the-gatekeepers": {
        "Allowed, and yet refused": "the quota",
        "That is no pod": "the API server",
        "Five lines": "the stored Pod",
        "In which order do they stand?": "the API server",
    },
    "when-a-node-dies": {"delay": "the tolerations", "challenge": "the nodes"},
    "where-does-it-run": {},
    "who-talks-to-etcd": {"The way of an order": "the stored objects", "Without the one in the middle": "the cluster"},
    "why-three": {},
}
"""The labs that these tests cover. Each lists the steps that change the drawing, by id, with their new subject."""

EXPLANATION_MAX = {"en": 160, "de": 200}  # characters
HEADLINE_MAX = 70  # characters of the first sentence, which the page prints in bold

each_lab = pytest.mark.parametrize("name", NEW_SUBJECTS)
each_basic_lab = pytest.mark.parametrize("name", [name for name in NEW_SUBJECTS if name.startswith("basics-")])


def tasks_of(lab: Lab) -> list[Step]:
    return [step for step in lab.steps if isinstance(step, ActStep)]


def drawing_of(step: Step) -> tuple[str, tuple[str, ...]]:
    return step.presentation.level, step.presentation.omit


def explanation_of(lab: Lab, step: Step) -> str:
    """Return the first paragraph of a step's result, in the active language."""
    return lab.translations.say(step.result).strip().partition("\n\n")[0]


@each_lab
def test_the_drawing_changes_only_with_the_subject(name):
    steps = pairwise(lab_named(name).steps)
    changes = [step.id for previous, step in steps if drawing_of(step) != drawing_of(previous)]
    assert changes == list(NEW_SUBJECTS[name])


@each_lab
def test_each_task_has_a_result_and_a_subject_to_point_at(name):
    tasks = tasks_of(lab_named(name))
    assert [step.id for step in tasks if not (step.result and step.presentation.highlight)] == []


@each_lab
@pytest.mark.parametrize("language", EXPLANATION_MAX)
def test_each_explanation_is_short_and_stands_alone(name, language):
    lab = lab_named(name)
    with speaking(language):
        explanations = [explanation_of(lab, step) for step in lab.steps if step.result]
    texts = [" ".join(displayed_text(each).split()) for each in explanations]
    assert [text for text in texts if len(text) > EXPLANATION_MAX[language]] == []
    assert [text for text in texts if not text.endswith(".")] == [], "what follows a colon stays in the lesson pane"


@each_basic_lab
def test_each_explanation_starts_with_a_short_sentence(name):
    lab = lab_named(name)
    texts = [" ".join(displayed_text(explanation_of(lab, step)).split()) for step in lab.steps]
    assert [text for text in texts if len(text.partition(". ")[0]) > HEADLINE_MAX] == []


@each_lab
def test_a_lab_lists_its_outcomes(name):
    assert 2 <= len(lab_named(name).outcomes) <= 4


@each_basic_lab
def test_a_basic_lab_leaves_out_etcd(name):
    assert [step.id for step in lab_named(name).steps if not omits_etcd(step)] == []


def omits_etcd(step: Step) -> bool:
    return step.presentation.level == "application" or "etcd" in step.presentation.omit


def test_ending_a_background_job_shows_no_power_buttons():
    assert mentioned_controls("Close it with `kill $!` or `kill %1`.") == set()
    assert mentioned_controls("Kill the scheduler.") == {"power"}
