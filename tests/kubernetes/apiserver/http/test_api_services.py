"""APIServices over HTTP: protobuf bodies, validation, and discovery while one is unavailable."""

import pytest

from core.kubernetes.apiserver.http import protobuf

pytestmark = pytest.mark.quick

PATH = "/apis/apiregistration.k8s.io/v1/apiservices"
AGGREGATED = {"accept": "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"}
SPEC = {"group": "example.com", "version": "v1", "groupPriorityMinimum": 9, "versionPriority": 8}
SERVICE = {"namespace": "default", "name": "x"}


def message(*fields):
    """Encode short strings and messages as the fields 1, 2 and so on."""
    return b"".join(bytes([number << 3 | 2, len(each)]) + each for number, each in enumerate(fields, 1))


def test_a_protobuf_body_is_decoded():
    spec = message(message(b"default", b"x"), b"example.com", b"v1") + bytes([7 << 3, 9, 8 << 3, 8])
    body = message(message(b"apiregistration.k8s.io/v1", b"APIService"), message(message(b"v1.example.com"), spec))
    assert protobuf.decode(protobuf.MAGIC + body)["spec"] == SPEC | {"service": SERVICE}


def test_an_unavailable_group_is_stale_until_its_api_service_is_deleted(api):
    created = api.post(PATH, {"metadata": {"name": "v1.example.com"}, "spec": SPEC | {"service": SERVICE}})
    assert created.code == 201
    assert api.get("/apis/example.com/v1").code == api.get("/apis/example.com/v1/things").code == 503
    assert "example.com" in [each["name"] for each in api.get("/apis").json["groups"]]
    groups = api.request("GET", "/apis", None, AGGREGATED).json["items"]
    assert {"metadata": {"name": "example.com"}, "versions": [{"version": "v1", "freshness": "Stale"}]} in groups
    assert api.request("DELETE", f"{PATH}/v1.example.com").code == 200
    assert api.get("/apis/example.com/v1").code == 404


def test_a_wrong_name_and_a_built_in_group_are_refused(api):
    assert api.post(PATH, {"metadata": {"name": "other"}, "spec": SPEC}).code == 422
    assert api.post(PATH, {"metadata": {"name": "v1.apps"}, "spec": SPEC | {"group": "apps"}}).code == 409
    assert "built into the simulator" in api.patch(f"{PATH}/v1.apps", {"spec": {"service": SERVICE}}).json["message"]
