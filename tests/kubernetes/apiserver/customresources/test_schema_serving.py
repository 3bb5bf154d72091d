"""The API server applies a definition's schema to requests, tracks field ownership by it, and publishes it."""

import orjson
import pytest

from core.kubernetes.apiserver.http import openapi
from core.lib.kube.errors import BadRequest, Conflict, Invalid, TooLarge
from core.lib.kube.registry import Registry
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import CRDS
from tests.support.kubernetes.apiserver.customresources.schemas import (
    INT_OR_STRING,
    INTEGER,
    PRESERVE,
    SET,
    STRING,
    array,
    fields,
    map_list,
)
from tests.support.kubernetes.apiserver.customresources.widgets import WIDGETS, definition, version, widget

PORT = fields(port=INTEGER, protocol=STRING | {"default": "UDP"}) | {"required": ["port"]}
SPEC = fields(
    color=STRING | {"pattern": "^[a-z]+$", "default": "red"},
    note=STRING | {"nullable": True},
    surge=INT_OR_STRING,
    ports=map_list(PORT, "port", "protocol"),
    tags=array(STRING) | SET,
    args=array(STRING),
    config=PRESERVE,
)
PATH = "apis/example.com/v1"


@pytest.fixture
def crd(world):
    world.create(CRDS, definition(version(schema=fields(spec=SPEC))))
    return world.get(CRDS, "", WIDGETS)


def apply(world, manager, resource, obj):
    place = obj["metadata"].get("namespace", ""), obj["metadata"]["name"]
    return world.api("patch", resource, *place, obj, patch_type=PatchType.APPLY, options={"fieldManager": manager})


def test_a_write_is_pruned_defaulted_and_validated(world, crd):
    assert world.create(WIDGETS, widget(spec={"size": 1}))["spec"] == {"color": "red"}
    with pytest.raises(Invalid, match=r"spec\.color in body should match"):
        world.patch(WIDGETS, "default", "a", {"spec": {"color": "Red"}})
    with pytest.raises(BadRequest, match=r'strict decoding error: unknown field "spec\.size"'):
        world.api(
            "create", WIDGETS, "default", body=widget("b", spec={"size": 1}), options={"fieldValidation": "Strict"}
        )


def test_managers_share_sets_map_lists_and_unspecified_maps_but_not_other_lists(world, crd):
    first = {"ports": [{"port": 1}], "tags": ["a"], "args": ["a"], "config": {"x": {"a": 1}}, "note": None}
    apply(world, "one", WIDGETS, widget(spec=first))
    both = apply(world, "two", WIDGETS, widget(spec={"ports": [{"port": 2}], "tags": ["b"], "config": {"x": {"b": 2}}}))
    ports = [{"port": 1, "protocol": "UDP"}, {"port": 2, "protocol": "UDP"}]
    assert both["spec"] == first | {
        "color": "red",
        "ports": ports,
        "tags": ["a", "b"],
        "config": {"x": {"a": 1, "b": 2}},
    }
    with pytest.raises(Conflict, match=r'conflict with "one": \.spec\.args'):
        apply(world, "two", WIDGETS, widget(spec={"args": ["b"]}))
    with pytest.raises(BadRequest, match=r"\.spec\.size: field not declared in schema"):
        apply(world, "two", WIDGETS, widget(spec={"size": 1}))
    assert apply(world, "one", WIDGETS, widget(spec={}))["spec"]["ports"] == ports[1:]


@pytest.mark.soak
def test_a_definition_with_more_fields_than_other_objects_may_have_can_be_applied(world):
    large = definition(version(schema=fields(**{f"field{index}": STRING for index in range(11_000)})))
    assert apply(world, "one", CRDS, large)["metadata"]["managedFields"][0]["manager"] == "one"


def test_an_applied_definition_keeps_a_null_in_an_enum(world):
    crd = definition(version(schema=fields(spec=STRING | {"nullable": True, "enum": ["a", None]})))
    assert apply(world, "one", CRDS, crd)["spec"]["versions"] == crd["spec"]["versions"]


def test_the_items_of_a_set_count_toward_the_fields_of_an_apply(world, crd):
    with pytest.raises(TooLarge):
        apply(world, "one", WIDGETS, widget(spec={"tags": list(map(str, range(20_001)))}))


def test_a_request_to_a_subresource_cannot_rewrite_the_managers(world):
    world.create(CRDS, definition(version(subresources={"status": {}})))
    entries = apply(world, "one", WIDGETS, widget(spec={"a": 1}))["metadata"]["managedFields"]
    patch = {"metadata": {"managedFields": [entries[0] | {"manager": "two"}]}}
    options = {"patch_type": PatchType.MERGE, "subresource": "status", "user_agent": "kubectl"}
    assert world.api("patch", WIDGETS, "default", "a", patch, **options)["metadata"]["managedFields"] == entries


def test_openapi_follows_the_definitions(world, crd):
    registry = Registry([crd])
    document = orjson.loads(openapi.v3(PATH, registry).body)
    schemas = document["components"]["schemas"]
    assert openapi.references(document, openapi.V3) <= schemas.keys()
    spec = schemas["com.example.v1.Widget"]["properties"]["spec"]["properties"]
    assert spec == SPEC["properties"] | {"surge": INT_OR_STRING | {"anyOf": [INTEGER, STRING]}}
    patch = document["paths"][f"/{PATH}/namespaces/{{namespace}}/widgets/{{name}}"]["patch"]
    assert set(patch["requestBody"]["content"]) == set(PatchType) - {PatchType.STRATEGIC}
    older = orjson.loads(openapi.v2(registry).body)["definitions"]["com.example.v1.Widget"]
    assert older["properties"]["spec"]["properties"]["note"] == {}

    changed = Registry([world.patch(CRDS, "", WIDGETS, {"spec": {"versions": [version()]}})])
    before, after, without = (orjson.loads(openapi.index(one).body)["paths"] for one in (registry, changed, Registry()))
    assert [path for path in before if before[path] != after[path]] == [PATH]
    assert PATH not in without
    assert openapi.v3(PATH) is None


def test_a_new_object_has_the_default_status_in_spite_of_the_status_subresource(world):
    waiting = {"phase": "Waiting"}
    schema = fields(spec=PRESERVE, status=fields(phase=STRING) | {"default": waiting})
    world.create(CRDS, definition(version(schema=schema) | {"subresources": {"status": {}}}))
    assert world.create(WIDGETS, widget() | {"status": {"phase": "Done"}})["status"] == waiting
    assert world.get(WIDGETS, "default", "a")["status"] == waiting
    assert world.api("list", WIDGETS, "default")["items"][0]["status"] == waiting
