"""What holds for every built-in drill without running it."""

import pytest

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.proofs import omissions
from core.teaching.exercise_format.loading.registry import drill_catalog, lab_catalog, lab_named
from tests.support.teaching.labs.drills.proving import FOLDERS

pytestmark = pytest.mark.quick


def test_every_drill_is_listed_translated_and_not_among_the_labs():
    drills, problems = drill_catalog()
    assert not problems
    assert len(drills) == len(FOLDERS) == len({lab.title for lab in drills.values()})
    assert [name for name, lab in drills.items() if lab.translations.lacking != {"de": 0}] == []
    assert drills.keys().isdisjoint(lab_catalog().labs)


def test_no_drill_lacks_a_section():
    for name, lab in drill_catalog().labs.items():
        assert list(omissions(DrillLab(lab))) == [], name


def test_seed_selects_the_variant_and_the_order_of_the_causes():
    variants = [lab_named("service-unreachable", seed) for seed in range(1, 9)]
    causes = [lab.steps[1] for lab in variants]
    assert len({cause.objects for cause in causes}) > 2
    assert len({cause.choices(seed).index(cause.cause) for seed, cause in enumerate(causes, 1)}) > 2
    first_service = [next(obj for obj in lab.beginning.objects if obj["kind"] == "Service") for lab in variants]
    is_first = {
        cause.is_faulty(f"service/{obj['metadata']['name']}") for cause, obj in zip(causes, first_service, strict=True)
    }
    assert is_first == {True, False}
    for lab in variants:
        assert f"Namespace `{lab.drill.namespace}`" in lab.translations.texts["de"][lab.steps[0].text]
