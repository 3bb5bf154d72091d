"""Requests that reach no server, or do not wait for one."""

import pytest

from core.analysis.why.chains import answers
from core.analysis.why.subjects import subject_at
from tests.support.analysis.why.asked import asked
from tests.support.linux.kernel.load.shop import scale, set_env, shop
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.demo import moment_of, working_world

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("name", "reason"),
    [("gone", "Service gone does not exist. Available: web"), ("web", "Service web has no port 81. Available: 80")],
)
def test_ingress_names_its_missing_backend(name, reason):
    world = working_world()
    spec = {"defaultBackend": {"service": {"name": name, "port": {"number": 81}}}}
    world.create("ingresses.networking.k8s.io", {"metadata": {"name": "shop", "namespace": "default"}, "spec": spec})
    address = "object/ingresses.networking.k8s.io/default/shop"
    view = moment_of(world)
    assert (
        asked(view, address)[0]
        == f"Why does a route have no backend? [fails] spec.defaultBackend in Ingress shop: {reason}."
    )
    ((_, answer),) = answers(view, subject_at(view, address))
    assert answer.symptom.statement_about("shop") == "shop has a route without a backend"


def test_service_names_the_workload_without_replicas():
    world = working_world(has_users=False)
    scale(world, "web", 0)
    world.run(40)
    assert "Deployment web is scaled to 0 replicas" in asked(moment_of(world), "service/default/web")[0]


def test_service_names_a_timeout_that_is_too_short():
    world = shop()
    set_env(world, "orders", TIMEOUT="1ms")
    world.run(50)
    assert "The caller's timeout ended a request to payments" in asked(view_of(world), "service/default/payments")[0]
