"""Each case shows its expected output, and stops doing so when one of its tagged fields changes."""

import re
from itertools import count

import pytest

from core.lib.kube.errors import Forbidden, Invalid
from tests.support.fields.steps import observe
from tests.support.fields.table import CASES, choices_in, object_of, variant
from tests.support.soak import sweep
from tests.support.world import World

pytestmark = pytest.mark.django_db


def mismatches(case, output):
    patterns = case["expect"] if isinstance(case["expect"], list) else [case["expect"]]
    return [pattern for pattern in patterns if not re.search(pattern, output)]


@pytest.mark.parametrize("case", sweep(CASES.values(), checked=list(CASES.values())[::4]), ids=CASES)
def test_each_tagged_field_changes_the_output(case):
    worlds = (World(f"cluster-{index}", members=1, workers=2) for index in count())
    obj = object_of(case)
    choices = dict(choices_in(obj))
    paths = [path for path in choices if not choices[path].is_refused]
    # The unchanged object comes last, so the case fails if the variants compete for a port or a node.
    variants = [*(variant(obj, path) for path in paths), variant(obj)]
    groups = [[each] for each in variants] if case.get("alone") else [variants]
    *varied, unchanged = (output for group in groups for output in observe(next(worlds), case, group))
    assert not mismatches(case, unchanged), unchanged
    without_effect = [path for path, output in zip(paths, varied, strict=True) if not mismatches(case, output)]
    assert not without_effect, without_effect
    for path in choices.keys() - paths:
        with pytest.raises((Invalid, Forbidden)):
            observe(next(worlds), case | {"steps": []}, [variant(obj, path)])
