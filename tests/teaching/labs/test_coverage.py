"""Each subject, each row of docs/reference/concepts.md and each exam competency has lab steps that teach it."""

import pytest

from core.lib.language import ENGLISH, LANGUAGES
from core.teaching.drills.curricula import COMPETENCIES
from core.teaching.topics.topics import LabStep, topics
from tests.support.teaching.labs.coverage import contains, is_only_read, is_practice, missing_terms
from tools.docs.concept_steps import concept_steps

pytestmark = pytest.mark.quick

SUBJECTS = [subject for topic in topics() for subject in topic.subjects]
CLAIMS = {each.name: each for each in SUBJECTS} | {f"row {number}": each for number, each in concept_steps().items()}
PARTS = {
    "api-deprecations": ("deprecation", "apiVersion"),
    "crds": ("CustomResourceDefinition", "operator"),
    "deployment-strategies": ("blue-green", "canary"),
    "extension-interfaces": ("CRI", "CNI", "CSI"),
    "high-availability": ("--control-plane", "quorum"),
    "kubeadm": ("kubeadm init", "kubeadm join"),
    "node-preparation": ("containerd", "swap", "sysctl"),
    "scheduling": ("nodeAffinity", "toleration"),
    "services": ("ClusterIP", "NodePort", "LoadBalancer", "EndpointSlice"),
    "workload-types": ("Deployment", "DaemonSet", "CronJob", "StatefulSet"),
}
"""The competencies that span several tools or kinds, each with those that its steps must contain."""


@pytest.mark.parametrize("language", sorted({ENGLISH, *LANGUAGES}))
def test_the_steps_contain_the_terms(language):
    missing = {name: missing_terms(claim.steps, claim.terms, language) for name, claim in CLAIMS.items()}
    assert {name: terms for name, terms in missing.items() if terms} == {}


def test_the_learner_does_something_in_the_steps():
    assert [name for name, claim in CLAIMS.items() if not claim.terms] == []
    assert [name for name, claim in CLAIMS.items() if not any(map(is_practice, claim.steps))] == []
    assert [step for claim in CLAIMS.values() for step in claim.steps if is_only_read(step)] == []


def test_the_ready_made_course_teaches_every_subject_by_the_end_of_its_topic():
    taken = set()
    for topic in topics():
        taken.update(topic.core)
        assert [step for subject in topic.subjects for step in subject.steps if step.lab not in taken] == []


@pytest.mark.parametrize("key", COMPETENCIES)
def test_a_competency_has_steps_that_teach_it(key):
    steps = [step for subject in SUBJECTS if key in (subject.competency, subject.repair) for step in subject.steps]
    assert any(map(is_practice, steps))
    assert missing_terms(steps, PARTS.get(key, ()), ENGLISH) == []


def test_a_step_on_another_subject_is_noticed():
    assert missing_terms([LabStep("basics-services", "label")], ["blue-green", "selector"], ENGLISH) == ["blue-green"]
    assert is_only_read(LabStep("operations-etcd-backup", "introduction"))
    assert not is_practice(LabStep("basics-namespaces", "explain"))


@pytest.mark.parametrize(
    ("text", "term", "is_found"),
    [
        ("two node ports", "NodePort", True),
        ("one retry", "retries", True),
        ("the nodes are tied", "tie", True),
        ("the class critical", "CRI", False),
        ("the next tier", "tie", False),
        ("sessionAffinity", "nodeAffinity", False),
    ],
)
def test_a_term_matches_only_its_own_forms(text, term, is_found):
    assert contains(text, term) == is_found
