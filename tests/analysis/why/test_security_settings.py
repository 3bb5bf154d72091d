"""Why? names a security setting that keeps a Pod or a webhook from working."""

import pytest

from core.analysis.why.webhooks import failing_webhook
from core.lib.kube.webhooks import VALIDATING_WEBHOOKS
from tests.support.analysis.why.asked import asked
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def test_a_runtime_handler_that_the_node_lacks():
    world = World(workers=1)
    runtime = {"apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": "r"}, "handler": "nosuch"}
    world.create("runtimeclasses.node.k8s.io", runtime)
    spec = {"runtimeClassName": "r", "containers": [{"name": "web", "image": "nginx:1.27"}]}
    metadata = {"name": "web", "namespace": "default"}
    world.create("pods", {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec})
    world.run(10)
    text, _ = asked(moment_of(world), "pod/default/web")
    assert "The container runtime cannot create the Pod's sandbox" in text
    assert "nosuch" in text


def test_an_untrusted_webhook_is_not_blamed_on_its_service():
    world = World(workers=1)
    webhook = {"name": "a.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"]}
    webhook["clientConfig"] = {"service": {"namespace": "default", "name": "hook"}}
    kind = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration"}
    world.create(VALIDATING_WEBHOOKS, kind | {"metadata": {"name": "a"}, "webhooks": [webhook]})
    message = 'failed calling webhook "a.example.com": tls: failed to verify certificate'
    clauses, service = failing_webhook(moment_of(world), message)
    assert "cannot verify the server's certificate with the webhook's caBundle" in clauses[-1].text
    assert not service
