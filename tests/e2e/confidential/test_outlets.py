"""Plants the values of Secrets in random fields, in each encoding, and finds none in any outlet."""

import pytest
from django.test import Client

from core.teaching.links.description import parse_description
from core.teaching.links.setup import set_up
from core.teaching.scripts.virtual_cluster import START, VirtualCluster
from tests.support.confidential.application import PROBES, application
from tests.support.confidential.detector import leaks
from tests.support.confidential.outlets import OUTLETS, world_after
from tests.support.confidential.planting import CARRIER, ENCODINGS, Command, Planting
from tests.support.confidential.surface import SURFACE
from tests.support.teaching.classroom.watching import no_background_jobs, redis
from tests.support.teaching.labs.saving_demos import omissions, played, save

__all__ = ["no_background_jobs", "redis"]

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("encoding", ENCODINGS)
def test_the_detector_finds_each_value(encoding):
    planting = Planting(0)
    for value in planting.values.values():
        assert len(leaks(f"<p>x{ENCODINGS[encoding](value)}</p>", planting.words)) == 1


@pytest.mark.parametrize(("seed", "outlet"), list(enumerate(OUTLETS)))
def test_no_outlet_shows_a_value(seed, outlet, redis):
    planting = Planting(seed)
    pages = list(OUTLETS[outlet](planting))
    assert [(name, leak) for name, text in pages for leak in leaks(text, planting.words)] == []
    assert set(SURFACE["outlets"][outlet]["routes"]) <= {name for name, _ in pages}
    assert any(leaks(text, [CARRIER]) for _, text in pages), "the outlet shows nothing"


@pytest.mark.soak
def test_a_linked_cluster_works_as_its_original():
    planting = Planting(20)
    world_after([*application(planting.values), *(Command(probe) for probe in PROBES)])
    copy = Client().get("/clusters/demo/link").context["copy"]
    assert leaks(copy.text, planting.words) == []
    assert (copy.omitted, copy.added) == (["The data of Secrets, which is replaced with placeholders"], [])
    with VirtualCluster.restore(set_up(parse_description(copy.text), START)) as opened:
        opened.run(30)
        outputs = {probe: opened.shell(probe).output for probe in PROBES}
    assert {probe: output for probe, output in outputs.items() if PROBES[probe] not in output} == {}


@pytest.mark.soak
def test_a_saved_demo_works_as_its_original(tmp_path):
    planting = Planting(21)
    response = save(Client(), world_after([*application(planting.values), *(Command(probe) for probe in PROBES)]))
    assert leaks(response.text, planting.words) == []
    assert omissions(response) == []
    outputs = [output for _, output in played(response, tmp_path)][-len(PROBES) :]
    assert [output for output, expected in zip(outputs, PROBES.values(), strict=True) if expected not in output] == []
