"""The card of the image registry."""

from dataclasses import replace

import orjson
import pytest

from core.analysis.readmodel.secrecy import EXPLANATIONS
from core.kubernetes.runtime.built.manifest import ImageConfig, Manifest, Step
from core.kubernetes.runtime.references import parse_reference
from core.simulator.engine.nodes.image_store import ImageStore, Kind
from core.web.dashboard.application.cache import document_json
from core.web.dashboard.application.document import Query
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

QUERY = Query(["registry/", "object/deployments.apps/default/menu#image"])


def manifest(digit):
    steps = (*(Step(f"COPY {name} /", 0, f"sha256:{digit * 64}") for name in "abcd"), Step("USER 1", 0))
    return Manifest("docker.io/library/nginx:1.27", "", ImageConfig([], [], {}, "", "/", 15, [], []), steps).text


def push(world, digit):
    names = ("docker.io/cafe/menu:stable", f"docker.io/cafe/menu@sha256:{digit * 64}")
    ImageStore(world.cluster.pk).write({(Kind.PUSHED, name): manifest(digit) for name in names})


def test_the_card_follows_a_push_that_changes_no_object():
    world = World(members=1, workers=0)
    kubectl(world, "create deployment menu --image=cafe/menu:stable --replicas=0")
    for digit in "12":
        push(world, digit)
        document = orjson.loads(document_json(view_of(world), QUERY))
        tag, _, *layers = document["cards"][-1]["rows"]
        assert (tag["value"], layers[0]["note"]) == (f"sha256:{digit * 12}", digit * 6)
        assert [row["key"] for row in layers] == ["COPY d /", "COPY c /", "COPY b /", "and 1 more", "FROM nginx:1.27"]
        assert [edge["target"] for edge in document["edges"]] == ["registry/"]
        assert document["is_changing"]


@pytest.mark.parametrize("image", ["menu", "cafe/menu", "registry.example/a-team-with-a-long-name/menu:1"])
def test_each_spelling_of_an_image_is_joined_to_its_tag(image):
    world = World(members=1, workers=0)
    kubectl(world, f"create deployment menu --image={image} --replicas=0")
    ImageStore(world.cluster.pk).write({(Kind.PUSHED, str(parse_reference(image))): manifest("1")})
    assert [edge["target"] for edge in orjson.loads(document_json(view_of(world), QUERY))["edges"]] == ["registry/"]


def test_drills_share_links_recordings_and_the_past_have_no_card():
    view = view_of(World(members=1, workers=0))
    assert b"Image registry" in document_json(view, QUERY)
    assert b"Image registry" not in document_json(view, replace(QUERY, is_recording=True))
    for change in ({"hidden": {EXPLANATIONS: "hidden"}}, {"is_shared": True}, {"is_past": True}):
        assert b"Image registry" not in document_json(replace(view, **change), QUERY)
