"""Calls of webhooks cross the simulated network, and take virtual time, for every kind of sender."""

import socket

import pytest
from django.db import connection

from core.kubernetes.apiserver.processing.deferred import TIMED_OUT
from core.kubernetes.apiserver.processing.in_flight import WebhookWait
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.webhooks import MUTATING_WEBHOOKS
from core.models import WebhookCall
from core.simulator.engine.nodes import webhook_client
from core.simulator.faults.verbs import act
from tests.support.kubernetes.apiserver.webhooks.cluster import (
    configure,
    creation,
    error_of,
    hook,
    names,
    serve,
    submit,
    with_server,
)

pytestmark = pytest.mark.django_db(transaction=True)

SLOW = "/always-allow-delay-5s"


@pytest.mark.soak
@pytest.mark.parametrize(
    ("timeout", "policy", "seconds", "is_stored"),
    [(10, "Fail", 5, True), (2, "Fail", 2, False), (2, "Ignore", 2, True)],
)
def test_validating_webhooks_run_in_parallel_until_their_timeout(timeout, policy, seconds, is_stored):
    world = with_server()
    configure(world, *(hook(SLOW, name, timeoutSeconds=timeout, failurePolicy=policy) for name in "ab"))
    began, answer = world.now, submit(world, creation())
    assert world.now - began == pytest.approx(seconds, abs=0.2)
    assert ("cm" in names(world, "configmaps")) == is_stored
    assert is_stored or answer.message.endswith('?timeout=2s": context deadline exceeded')


def test_mutating_webhooks_add_up_to_the_timeout_of_the_request():
    world = with_server()
    configure(world, *(hook(SLOW, name) for name in "abcdefg"), kind=MUTATING_WEBHOOKS)
    assert error_of(world, creation()) == TIMED_OUT


def test_a_waiting_request_holds_up_neither_its_batch_nor_the_lock(monkeypatch):
    world, connect, locked = with_server(), webhook_client.WebhookConnection, []
    monkeypatch.setattr(
        webhook_client, "WebhookConnection", lambda *args: locked.append(connection.in_atomic_block) or connect(*args)
    )
    configure(world, hook(SLOW, objectSelector={"matchLabels": {"slow": "yes"}}))
    requests = [creation("first"), creation("slow"), creation("last")]
    requests[1].body["metadata"]["labels"], requests[1].can_wait = {"slow": "yes"}, True
    first, wait, last = world.host.server.execute(requests)
    assert (first["metadata"]["name"], type(wait), last["metadata"]["name"]) == ("first", WebhookWait, "last")
    world.run(5)
    assert world.host.server.follow_up([wait])[0]["metadata"]["name"] == "slow"
    assert locked == [False]


def test_a_controller_waits_for_the_webhook():
    world = with_server()
    webhook = hook(SLOW, resource="pods")
    webhook["rules"][0]["operations"] = ["CREATE"]
    configure(world, webhook)
    world.patch("deployments.apps", "hooks", "agnhost", {"spec": {"replicas": 3}})
    world.run(4)
    assert len(names(world, "pods", "hooks")) == 1
    world.run(7)
    assert len(names(world, "pods", "hooks")) == 3


def test_the_api_server_of_another_process_waits_for_the_worker_to_call():
    world = with_server()
    configure(world, hook(SLOW))
    server, request = ApiServer(world.cluster.pk, world.clock.now), creation()
    request.can_wait = True
    (wait,) = server.execute([request])
    world.run(4)
    assert server.follow_up([wait]) == [wait]
    assert WebhookCall.objects.count() == 1
    world.run(2)
    assert server.follow_up([wait])[0]["metadata"]["name"] == "cm"
    assert not WebhookCall.objects.exists()


def test_a_call_that_no_worker_takes_times_out():
    world = with_server()
    configure(world, hook("/configmaps"))
    server, request = ApiServer(world.cluster.pk, world.clock.now), creation()
    request.can_wait = True
    (wait,) = server.execute([request])
    assert server.follow_up([wait]) == [wait]
    world.clock.time = wait.check_at
    assert server.follow_up([wait])[0].message.endswith("context deadline exceeded")
    assert not WebhookCall.objects.exists()


def test_a_pod_that_calls_the_api_waits_for_the_webhook():
    world = with_server()
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"}
    subjects = [{"kind": "ServiceAccount", "namespace": "hooks", "name": "default"}]
    binding = {"metadata": {"name": "hooks"}, "roleRef": role, "subjects": subjects}
    world.create("clusterrolebindings.rbac.authorization.k8s.io", binding)
    configure(world, hook(SLOW))
    script = """post() { curl -skf -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" \
        -H 'Content-Type: application/json' -d '{"metadata":{"name":"'$1'"}}' -w '%{http_code}' -o /dev/null \
        https://kubernetes.default/api/v1/namespaces/default/configmaps; }; post after-$(post first); sleep 1000"""
    serve(world, "client", {"image": "curlimages/curl", "command": ["sh", "-c", script]})
    assert "after-201" not in names(world, "configmaps")
    world.run(10)
    assert {"first", "after-201"} <= set(names(world, "configmaps"))


def test_a_network_policy_drops_the_call():
    world = with_server()
    configure(world, hook("/configmaps", timeoutSeconds=1))
    policy = {"metadata": {"namespace": "hooks", "name": "deny"}, "spec": {"podSelector": {}}}
    world.create("networkpolicies.networking.k8s.io", policy)
    world.run(1)
    assert error_of(world, creation()).endswith("context deadline exceeded")


def test_a_fault_of_the_service_applies():
    world = with_server()
    configure(world, hook("/configmaps"))
    act(world.cluster, "fail-http", "service/hooks/agnhost", "100%", now=world.clock.now)
    world.run(1)
    assert error_of(world, creation()).endswith("the server is currently unable to handle the request")


def test_in_the_kubeadm_layout_the_call_goes_through_the_cluster_ip():
    world = with_server("kubeadm")
    configure(world, hook("/configmaps"))
    assert submit(world, creation("first"))["metadata"]["name"] == "first"
    world.patch("deployments.apps", "hooks", "agnhost", {"spec": {"replicas": 0}})
    world.run(5)
    address = world.get("services", "hooks", "agnhost")["spec"]["clusterIP"]
    assert error_of(world, creation()).endswith(f"dial tcp {address}:443: connect: connection refused")


@pytest.mark.parametrize("layout", ["managed", "kubeadm"])
@pytest.mark.parametrize("host", ["127.0.0.1", "localhost"])
def test_a_url_never_makes_the_host_connect(host, layout):
    world = with_server(layout)
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
        configure(world, hook("", clientConfig={"url": f"https://{host}:{port}/"}))
        assert error_of(world, creation()).endswith(f"dial tcp 127.0.0.1:{port}: connect: connection refused")
        listener.setblocking(False)
        with pytest.raises(BlockingIOError):
            listener.accept()
