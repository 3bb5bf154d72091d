"""A reconcile function in its worlds: what really goes wrong with such functions goes wrong here, and is shown."""

import pytest

from core.teaching.exercise_format.model.step import StepResult
from core.teaching.exercise_format.steps.build import judged
from tests.support.teaching.labs.worlds.reconcilers import GOOD, POD, STEP
from tests.support.work import counting_calls

COUNTS = """def reconcile(key, api):
    owner = api.get("replicasets", key)
    if owner is None:
        return
    there = api.list("pods", {"app": key})
    for number in range(len(there), owner["spec"]["replicas"]):
        api.create("pods", pod(f"{key}-{number}", owner))
    for each in there[owner["spec"]["replicas"]:]:
        api.delete("pods", each["metadata"]["name"])
"""

REMEMBERS = """made = []


def reconcile(key, api):
    owner = api.get("replicasets", key)
    if owner is None:
        return
    while len(made) < owner["spec"]["replicas"]:
        made.append(f"{key}-{len(made)}")
        api.create("pods", pod(made[-1], owner))
    while len(made) > owner["spec"]["replicas"]:
        api.delete("pods", made.pop())
"""

CHANCE = """def reconcile(key, api):
    owner = api.get("replicasets", key)
    if owner is None:
        return
    there = api.list("pods", {"app": key})
    wanted = owner["spec"]["replicas"]
    for number in range(wanted - len(there)):
        new = pod("", owner)
        new["metadata"] = {"generateName": f"{key}-", "labels": {"app": key}}
        api.create("pods", new)
    for each in there[wanted:]:
        api.delete("pods", each["metadata"]["name"])
"""


def played(program: str) -> StepResult:
    return judged(STEP.table, f"{program}\n\n{POD}")


def wrong(verdict: StepResult) -> list[str]:
    return [finding.say for finding in verdict.findings if finding.standing == "wrong"]


def test_function_that_reads_and_compares_holds_everywhere() -> None:
    verdict = played(GOOD)
    assert wrong(verdict) == []
    assert verdict.standing == "passed"
    assert len(verdict.findings) == 7


@pytest.mark.parametrize(
    ("program", "says"),
    [
        (COUNTS, ["A Pod is deleted: expected three Pods again at the end"]),
        (REMEMBERS, ["A Pod is deleted: expected three Pods again at the end"]),
        (CHANCE, ["Notifications arrive twice and one second late: there must never be more than three Pods"]),
    ],
    ids=["counts", "remembers", "names by chance"],
)
def test_usual_mistake_fails_in_its_world(program: str, says: list[str]) -> None:
    assert wrong(played(program)) == says


def test_what_it_did_is_told_line_by_line() -> None:
    last = played(CHANCE).findings[5].trace
    assert [(line.line, line.text) for line in last[:3]] == [
        (0, "reconcile('web') is called"),
        (2, "reads replicasets web"),
        (5, "lists pods: none"),
    ]
    assert str(last[3]).startswith(" 0.00 s  line 10  creates pods web-")


def test_mistake_in_the_program_is_said_with_its_line() -> None:
    assert wrong(played("def reconcile(key, api):\n    api.get('replicasets', key)['specs']"))[0] == (
        "Three Pods are desired and none exist: line 2: the dict has no key 'specs'"
    )
    assert wrong(played("def reconcile(key, api)\n    pass")) == ["line 1: expected ':'"]
    assert "the name `reconcile` is not defined" in wrong(played("x = 1"))[0]


@pytest.mark.parametrize(
    ("pod", "says"),
    [
        ("{'metadata': {'name': 'A'}, 'spec': {}}", 'request rejected: Pod "A" is invalid: [metadata.name'),
        (
            "{'metadata': {'name': 'a'}, 'specs': {}}",
            'request rejected: Pod in version "v1" cannot be handled as a Pod',
        ),
    ],
)
def test_api_server_refuses_as_the_real_one(pod: str, says: str) -> None:
    told = played(f"def reconcile(key, api):\n    api.create('pods', {pod})").findings[0].trace
    assert says in told[1].text


RESTLESS = {
    "for ever": "def reconcile(key, api):\n    while True:\n        api.list('pods')",
    "at its top": "while True:\n    pass",
    "creating": (
        "def reconcile(key, api):\n"
        "    for n in range(999):\n"
        "        api.create('configmaps', {'metadata': {'name': f'a-{n}'}})"
    ),
    "to and fro": (
        "def reconcile(key, api):\n"
        "    api.create('configmaps', {'metadata': {'name': 'a'}})\n"
        "    api.delete('configmaps', 'a')"
    ),
    "always refused": "def reconcile(key, api):\n    api.delete('pods', 'nobody')",
    "large objects": (
        "def reconcile(key, api):\n"
        "    api.create('configmaps', {'metadata': {'name': 'a'}, 'data': {'a': 'a' * 900000}})"
    ),
    "deep objects": (
        "x = {}\nfor i in range(29):\n    x = {'a': x}\ndef reconcile(key, api):\n    api.create('pods', x)"
    ),
    "odd objects": (
        "def reconcile(key, api):\n    for x in [[], 1, None, 'a', {}, {'metadata': 1}]:\n        api.create('pods', x)"
    ),
    "odd names": "def reconcile(key, api):\n    api.get('pods', ['a'])",
    "words": "def reconcile(key, api):\n    while True:\n        print('a' * 1000)",
}


@pytest.mark.parametrize("program", RESTLESS.values(), ids=RESTLESS)
def test_every_world_ends_after_limited_work(program: str) -> None:
    with counting_calls() as calls:
        verdict = played(program)
    assert calls.count < 1_500_000 * len(STEP.table.worlds)
    assert verdict.standing == "wrong"
    assert all(
        len(finding.trace) <= 60 and all(len(line.text) <= 200 for line in finding.trace)
        for finding in verdict.findings
    )


def test_same_program_does_the_same() -> None:
    first = played(CHANCE)
    judged.cache_clear()
    assert played(CHANCE) == first
