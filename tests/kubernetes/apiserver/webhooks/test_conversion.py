"""A CustomResourceDefinition whose versions agnhost converts: `hostPort` in v1, and `host` and `port` in v2."""

import orjson
import pytest

from core.kubernetes.apiserver.processing.conversion_webhooks import convert_with
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import ADMIN, Request
from core.lib.kube.resources import CRDS
from core.lib.kube.webhooks import Outcome
from tests.support.kubernetes.apiserver.customresources.widgets import definition, version
from tests.support.kubernetes.apiserver.webhooks.cluster import AGNHOST, hook, serve
from tests.support.linux.programs.addons.cluster import kubectl
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

GROUP = "stable.example.com"
WIDGETS = f"widgets.{GROUP}"


@pytest.fixture
@played_once
def world():
    world = World(members=1, workers=1)
    world.create("namespaces", {"metadata": {"name": "hooks"}})
    serve(world, "agnhost", AGNHOST | {"args": ["crd-conversion-webhook", "--port=8443"]})
    webhook = {"conversionReviewVersions": ["v1"], "clientConfig": hook("/crdconvert")["clientConfig"]}
    conversion = {"strategy": "Webhook", "webhook": webhook}
    world.create(CRDS, definition(version(), version("v2", storage=False), group=GROUP, conversion=conversion))
    create(world, "a", "v1", hostPort="a:1")
    return world


def create(world, name, version, **fields):
    body = {"apiVersion": f"{GROUP}/{version}", "kind": "Widget", "metadata": {"name": name}, **fields}
    return world.api("create", WIDGETS, "default", body=body, version=version)


def test_writes_reads_and_watches_convert(world):
    server = world.host.server
    watch = server.watch(Request("watch", WIDGETS, "default", user=ADMIN, version="v2"))
    assert [each["object"]["host"] for each in server.poll(watch, 1000)] == ["a"]
    created = create(world, "b", "v2", host="b", port="2")
    assert created["metadata"] == world.get(WIDGETS, "default", "b")["metadata"]
    kubectl(world, 'patch widget a --type=merge -p {"port":"3"}')
    assert sorted(each["hostPort"] for each in world.all(WIDGETS)) == ["a:3", "b:2"]
    assert kubectl(world, "get widgets -o jsonpath={.items[*].port}") == "3 2"
    assert [each["object"]["port"] for each in server.poll(watch, 10000)] == ["2", "3"]
    kubectl(world, "delete widgets --all")
    assert world.all(WIDGETS) == []


def test_only_the_storage_version_works_without_the_webhook(world):
    create(world, "b", "v1", hostPort="no-port")
    assert "Kind=Widget failed: invalid hostPort value" in kubectl(world, "get widgets")
    kubectl(world, "delete -n hooks service agnhost")
    world.run(1)
    assert '/crdconvert?timeout=30s": service "agnhost" not found' in kubectl(world, "get widget a")
    assert world.get(WIDGETS, "default", "a")["hostPort"] == "a:1"
    kubectl(world, f"delete crd {WIDGETS}")
    assert world.all(WIDGETS) == []


def test_a_response_is_checked_and_can_change_only_labels_and_annotations(world):
    (stored,), row = world.all(WIDGETS), world.host.server.cache.registry.find(WIDGETS, "v2")
    good = stored | {"apiVersion": row.api_version}

    def convert(*objects, **more):
        def call(posts):
            review = orjson.loads(posts[0].body)
            response = {"uid": review["request"]["uid"], "result": {"status": "Success"}, "convertedObjects": objects}
            return [Outcome(0, status=200, body=orjson.dumps(review | {"response": response | more}).decode())]

        return convert_with(call, row, [stored])[0]

    def with_metadata(**fields):
        return good | {"metadata": good["metadata"] | fields}

    assert convert(with_metadata(labels={"a": "b"}, generation=9)) == with_metadata(labels={"a": "b"})
    for objects, more, message in (
        ([good], {"uid": "x"}, "expected response.uid"),
        ([good], {"result": 1}, "not a ConversionReview"),
        ([], {}, "returned 0 objects, expected 1"),
        ([7], {}, "not a ConversionReview"),
        ([stored], {}, "invalid groupVersion"),
        ([with_metadata(name="z")], {}, "must have the same name"),
        ([with_metadata(labels={"a": 1})], {}, "invalid metadata.labels"),
    ):
        with pytest.raises(ApiError, match=message):
            convert(*objects, **more)
