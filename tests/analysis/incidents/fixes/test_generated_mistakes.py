"""The generator's mistakes in a new application, among decoys. Each is in a namespace of its own."""

from random import Random

import pytest

from core.analysis.incidents.detection import detect
from tests.support.analysis.incidents.corrections import agreed_proposal
from tests.support.analysis.incidents.decoys import MARK, with_unused_service
from tests.support.analysis.incidents.manifests import create, manifest
from tests.support.analysis.incidents.mistakes import application, faulty_object
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

MISTAKES = 12


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(3))
def test_a_proposal_is_the_correction_and_edits_the_faulty_object(seed: int) -> None:
    world, random, descriptions = World(members=1, workers=4), Random(seed), {}
    world.run(5)
    for name in (f"case-{number}" for number in range(MISTAKES)):
        original, faulty, descriptions[name] = faulty_object(world, random)
        create(world, manifest("Namespace", name))
        world.run()
        for obj in with_unused_service([faulty if each == original else each for each in application()]):
            create(world, obj, name)
    world.run(60)
    view = view_of(world)
    subjects = {name: [each.subject for each in detect(view) if f"/{name}/" in each.subject] for name in descriptions}
    edits = {name: edit for name in descriptions if (edit := agreed_proposal(view, subjects[name]))}
    assert len(edits) >= MISTAKES / 3
    for name, edit in edits.items():
        assert descriptions[name].startswith(f"{edit.before['kind']} {edit.name} "), edit.fields
        assert MARK not in str(edit.fields), descriptions[name]
