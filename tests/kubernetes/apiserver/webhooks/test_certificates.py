"""The API server calls a webhook only if its `caBundle` verifies the server's certificate."""

import base64

import pytest
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.x509 import CertificateBuilder

from core.lib.kube.objects import clone
from core.lib.kube.requests import ADMIN, Request
from core.lib.kube.webhooks import VALIDATING_WEBHOOKS
from core.lib.kubeadm import keys, pki
from core.lib.kubeadm.ca_bundle import trust_error
from tests.support.kubernetes.apiserver.webhooks.cluster import (
    AGNHOST,
    CA_BUNDLE,
    configure,
    creation,
    error_of,
    hook,
    names,
    serve,
    submit,
    with_server,
)
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.machine import ROOT
from tests.support.world import World

pytestmark = pytest.mark.django_db

HOST = "secure.hooks.svc"
UNKNOWN = "tls: failed to verify certificate: x509: certificate signed by unknown authority"
NGINX = """server { listen 8443 ssl; ssl_certificate /etc/nginx/conf.d/crt; ssl_certificate_key /etc/nginx/conf.d/key;
  return 200 '{"response": {"allowed": false}}'; }"""
TLS_FLAGS = ["--tls-cert-file=/etc/nginx/conf.d/crt", "--tls-private-key-file=/etc/nginx/conf.d/key"]


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def denying(ca_bundle, **more):
    webhook = hook("/always-deny", **more)
    webhook["clientConfig"]["caBundle"] = ca_bundle
    return webhook


def reconfigure(world, *webhooks):
    body = clone(world.all(VALIDATING_WEBHOOKS)[0]) | {"webhooks": list(webhooks)}
    body["metadata"].pop("selfLink", None)
    assert isinstance(submit(world, Request("update", VALIDATING_WEBHOOKS, "", "test", body=body, user=ADMIN)), dict)


def test_a_call_without_a_usable_ca_bundle_fails_by_its_failure_policy():
    world = with_server()
    configure(world, denying(""))
    assert error_of(world, creation()).endswith(f'/always-deny?timeout=10s": {UNKNOWN}')
    reconfigure(world, denying("Cg=="))
    assert "could not get REST client: unable to load root certificates" in error_of(world, creation())
    reconfigure(world, denying("", failurePolicy="Ignore"))
    submit(world, creation())
    assert "cm" in names(world, "configmaps")


@pytest.mark.parametrize("container", [AGNHOST | {"args": AGNHOST["args"] + TLS_FLAGS}, {"image": "nginx"}])
def test_the_bundle_must_hold_the_authority_of_the_certificate_that_the_server_loaded(container):
    world = with_server()
    authority = pki.new_authority("ca", "", world.now)
    pair = pki.issue(authority, pki.Profile("a", hosts=(HOST,)), world.now)
    files = {"crt": pair.certificate, "key": pair.key, "tls.conf": NGINX}
    world.create("secrets", {"metadata": {"namespace": "hooks", "name": "tls"}, "stringData": files})
    mounts = {"volumeMounts": [{"name": "tls", "mountPath": "/etc/nginx/conf.d"}]}
    serve(world, "secure", container | mounts, volumes=[{"name": "tls", "secret": {"secretName": "tls"}}])
    configure(world, denying(CA_BUNDLE, service="secure"))
    assert error_of(world, creation()).endswith(UNKNOWN)
    reconfigure(world, denying(encoded(authority.certificate), service="secure", admissionReviewVersions=["v1beta1"]))
    assert "denied the request" in error_of(world, creation())


def test_a_stored_webhook_without_a_record_needs_a_bundle_too(monkeypatch):
    world = with_server()
    with monkeypatch.context() as patched:
        patched.setattr("core.kubernetes.apiserver.verbs.writing.update_record", lambda *arguments: None)
        configure(world, denying(""))
    assert error_of(world, creation()).endswith(UNKNOWN)
    reconfigure(world, denying(CA_BUNDLE))
    assert "denied the request" in error_of(world, creation())


@pytest.mark.parametrize(
    ("profile", "now", "error"),
    [
        (pki.Profile("a", hosts=("*.hooks.svc",)), 0, ""),
        (pki.Profile("a", hosts=(HOST,)), -pki.YEAR, ""),
        (pki.Profile("a", hosts=(HOST,)), 2 * pki.YEAR, "certificate has expired or is not yet valid"),
        (pki.Profile("a", hosts=("secure", "*.svc")), 0, f"certificate is valid for secure, *.svc, not {HOST}"),
        (pki.Profile(HOST), 0, "certificate relies on legacy Common Name field, use SANs instead"),
        (pki.Profile("a", usages=("client",), hosts=(HOST,)), 0, "certificate specifies an incompatible key usage"),
    ],
)
def test_a_certificate_is_verified_as_in_go(profile, now, error):
    authority = pki.new_authority("ca", "", 0)
    found = trust_error(encoded(authority.certificate), pki.issue(authority, profile, 0).certificate, HOST, now)
    assert found.removeprefix("tls: failed to verify certificate: x509: ").partition(":")[0] == error


def test_a_self_signed_rsa_certificate_can_be_its_own_bundle():
    key = rsa.generate_private_key(65537, 2048)
    like = pki.parse(pki.issue(pki.new_authority("ca", "", 0), pki.Profile("a", hosts=(HOST,)), 0).certificate).x509
    dates = like.not_valid_before_utc, like.not_valid_after_utc
    builder = CertificateBuilder(like.subject, like.subject, key.public_key(), 1, *dates, list(like.extensions))
    pem = builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM).decode()
    assert pki.check_pair(pem, keys.key_pem(key)).profile.hosts == (HOST,)
    assert trust_error(encoded(pem), pem, HOST, 0) == ""


def test_the_example_in_the_manual_denies_a_labeled_config_map():
    world = World(members=1, workers=1)
    section = (ROOT / "docs" / "reference/admission.md").read_text().partition("## Admission webhooks")[2]
    assert on_workstation(world, section.split("```")[1].removeprefix("sh"))[1] == 0
    world.run(10)
    request = creation()
    request.body["metadata"]["labels"] = {"checked": "yes"}
    assert error_of(world, request).endswith("this webhook denies all requests")
    assert "selfLink" not in on_workstation(world, "kubectl get validatingwebhookconfigurations -o yaml")[0]
