"""The source of a correct reconcile function."""

from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.steps.build import Build
from tests.support.teaching.labs.catalog import CATALOGUE

STEP = next(step for step in read_lab(CATALOGUE / "06-five-wanted").steps if isinstance(step, Build))
POD = STEP.code[STEP.code.index("def pod(") :]

GOOD = """def reconcile(key, api):
    owner = api.get("replicasets", key)
    if owner is None:
        return
    wanted = [f"{key}-{number}" for number in range(owner["spec"]["replicas"])]
    there = [each["metadata"]["name"] for each in api.list("pods", {"app": key})]
    for name in wanted:
        if name not in there:
            api.create("pods", pod(name, owner))
    for name in there:
        if name not in wanted:
            api.delete("pods", name)
"""
