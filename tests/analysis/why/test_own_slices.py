"""Why a Service without a selector has no endpoint, although a user has written its slice or its Endpoints."""

import pytest

from core.analysis.why.chains import ask
from core.lib.kube.objects import Obj
from tests.support.analysis.why.asked import asked
from tests.support.builders import make_pod, make_service, make_slice
from tests.support.web.dashboard.scene import scene

pytestmark = pytest.mark.quick

OWN_SLICE = make_slice("web").port(8080).endpoint("10.0.0.1").obj()


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        ({"addressType": "IPv6"}, "The EndpointSlice web-abc12 has addressType IPv6, but the Service web uses only"),
        ({"addressType": "FQDN"}, "The EndpointSlice web-abc12 has addressType FQDN, but the Service web uses only"),
        ({"endpoints": []}, "The EndpointSlice web-abc12 lists no endpoints"),
        (
            {"endpoints": [{"addresses": ["10.0.0.1"], "conditions": {"ready": False}}]},
            "No endpoint in the EndpointSlice web-abc12 is ready",
        ),
    ],
    ids=["IPv6", "FQDN", "empty", "not ready"],
)
def test_a_slice_without_a_usable_endpoint_is_not_called_missing(change: Obj, reason: str) -> None:
    view = scene(make_service("web").port(80).at("10.96.0.9").obj(), OWN_SLICE | change, make_pod("client").obj())
    chain = ask(view, "service/default/web")
    assert reason in asked(view, "service/default/web")[0]
    assert "create an EndpointSlice" not in repr(chain)


def test_a_slice_of_another_address_type_must_be_replaced():
    service = make_service("web").port(80).at("10.96.0.9").obj()
    view = scene(service, OWN_SLICE | {"addressType": "IPv6"}, make_pod("client").obj())
    assert "Replace the EndpointSlice with one that has addressType IPv4" in repr(ask(view, "service/default/web"))


@pytest.mark.parametrize(
    ("state", "reason"), [("stopped", "are not being updated"), ("running", "is mirroring its Endpoints")]
)
def test_endpoints_that_wait_for_their_slice_are_not_called_missing(state: str, reason: str) -> None:
    obj = make_service("web").port(80).at("10.96.0.9").obj()
    subsets = [{"addresses": [{"ip": "10.0.0.1"}], "ports": [{"port": 8080}]}]
    endpoints = {"apiVersion": "v1", "kind": "Endpoints", "metadata": obj["metadata"], "subsets": subsets}
    view = scene(obj, endpoints, make_pod("client").obj(), states={"controller-manager": state})
    assert reason in asked(view, "service/default/web")[0]
