"""Finds the terms that the steps of built-in labs contain."""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace
from functools import cache

from django.utils import translation

from core.teaching.authoring.solution_file import read_solution
from core.teaching.exercise_format.loading.registry import current_folders, lab_named
from core.teaching.exercise_format.loading.translatable import texts_of
from core.teaching.exercise_format.model.lab import find_step
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps import ActStep, Predict
from core.teaching.exercise_format.steps.explain import Explain
from core.teaching.parsing.text import displayed_text
from core.teaching.topics.topics import LabStep

SPELLINGS = {
    "authn": "authenticat",
    "authentication": "authenticat",
    "authz": "authorization",
    "CR": "custom object",
    "crb": "ClusterRoleBinding",
    "deprecation": "deprecat",
    "firewall": "NetworkPolicy",
    "gtw": "Gateway",
    "gw": "Gateway",
    "Gateway API": "gateway.networking.k8s.io",
    "HA": "high availability",
    "kcm": "kube-controller-manager",
    "lb": "LoadBalancer",
    "np": "NetworkPolicy",
    "PSA": "pod-security",
    "PSS": "pod-security",
    "rb": "RoleBinding",
    "RWO": "ReadWriteOnce",
    "RWX": "ReadWriteMany",
    "SSL": "TLS",
    "VAP": "ValidatingAdmissionPolicy",
}
"""How a lesson writes a term that learners search for by an abbreviation or by another name."""
OPTIONAL_TEXTS = (": hints", ": if_skipped", ": misled")  # a learner may never see them
WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Za-z][a-z]*|[^\sA-Za-z-]+")
NAME = re.compile(r"\S*[A-Z]\S*")  # of the API or of a tool, which a translation keeps
SHORT = 4  # letters; so that `CRI` does not match "critical"


def missing_terms(steps: Iterable[LabStep], terms: Iterable[str], language: str) -> list[str]:
    """Return the terms that none of the steps contains. In a translation, only names are looked for."""
    text = "\n".join(text_of(step, language) for step in steps)
    spellings = {term: SPELLINGS.get(term, term) for term in terms}
    wanted = [term for term, spelling in spellings.items() if language == "en" or NAME.fullmatch(spelling)]
    return [term for term in wanted if not contains(text, spellings[term])]


def contains(text: str, term: str) -> bool:
    """Case, number, and the separators between words do not matter: `NodePort` matches "node ports"."""
    stem = re.sub(r"(?<=[a-z]{3})(ies|es|s|y)$", "", term) if len(term) > SHORT else term
    words = r"[\s-]?".join(map(re.escape, WORD.findall(stem)))
    ending = r"(e?[sd]|ing)?(?![a-z])" if len(term) <= SHORT else ""
    return re.search(rf"(?<![a-z]){words}{ending}", text, re.IGNORECASE) is not None


def is_practice(named: LabStep) -> bool:
    """Return whether the learner has to do or find out something in the step."""
    return not isinstance(step_named(named), Explain | Predict)


def is_only_read(named: LabStep) -> bool:
    """Return whether the step is an introduction, a summary, or an explanation without a command to run."""
    step, steps = step_named(named), lab_named(named.lab).steps
    return step in (steps[0], steps[-1]) or (isinstance(step, Explain) and "```" not in step.text)


def step_named(named: LabStep) -> Step:
    steps = {step.id: step for step in lab_named(named.lab).steps}
    assert named.step in steps, f"{named.lab} has no step {named.step!r}"
    return steps[named.step]


@cache
def text_of(named: LabStep, language: str) -> str:
    """Return the step's instructions, manifest, question, goals and result, and the commands that solve it."""
    lab, step = lab_named(named.lab), step_named(named)
    required = replace(step, instead=()) if isinstance(step, ActStep) else step
    if question := getattr(step, "question", None):
        required = replace(step, question=replace(question, instead=()))
    own = set(texts_of(replace(lab, steps=(required,)))) - set(texts_of(replace(lab, steps=())))
    with translation.override(language):
        shown = [displayed_text(lab.translations.say(each.words)) for each in own if not _is_optional(each.where)]
    return "\n".join((*shown, getattr(step, "manifest", "") or "", *_solution(named.lab)[step.id]))


def _is_optional(where: str) -> bool:
    return where.endswith(OPTIONAL_TEXTS)


@cache
def _solution(name: str) -> dict[str, list[str]]:
    """Return the lines of a lab's solution by step id."""
    lab, position, lines = lab_named(name), 0, defaultdict(list)
    for exchange in read_solution(current_folders([name])[name]).commands:
        word, _, argument = exchange.command.partition(" ")
        if word == "next":
            position = min(position + 1, len(lab.steps) - 1)
        elif word == "open" and (target := find_step(lab.steps, argument)):
            position = lab.steps.index(target)
        else:
            lines[lab.steps[position].id] += [exchange.command, *exchange.given]
    return lines
