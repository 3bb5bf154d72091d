"""The built-in `kubectl diff` and `kubectl certificate`."""

import json

import pytest

from tests.support.kubernetes.controllers.certificates.requests import pem, request
from tests.support.terminal.kubectl.process import HOME
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

KUSTOMIZATION = """
generatorOptions: {disableNameSuffixHash: true}
configMapGenerator: [{name: settings, literals: [%s]}]
secretGenerator: [{name: login, literals: [user=jane, password=%s]}]
"""


def test_diff_shows_what_apply_would_change_and_changes_nothing() -> None:
    world = World(workers=0)

    def kubectl(line: str, settings: str, password: str):
        files = {f"{HOME}/kustomization.yaml": (KUSTOMIZATION % (settings, password)).encode()}
        return run_kubectl(world, line.split(), files=files)

    new = kubectl("diff -k .", "a=x, b=x", "old")
    assert (new.status, "+kind: ConfigMap\n" in new.stdout) == (1, True)
    assert kubectl("apply -k .", "a=x, b=x", "old").stdout == "configmap/settings created\nsecret/login created\n"
    assert kubectl("diff -k .", "a=x, b=x", "old") == ("", "", "", 0)
    changed = kubectl("diff -k .", "a=z", "new")
    assert changed.status == 1
    assert [line for line in changed.stdout.splitlines() if line.startswith(("- ", "+ "))] == [
        *("-  a: x", "-  b: x", "+  a: z"),
        *("-  password: '*** (before)'", "+  password: '*** (after)'"),
    ]
    assert world.get("configmaps", "default", "settings")["data"] == {"a": "x", "b": "x"}
    assert kubectl("diff -k . -n missing", "a=x", "old").status == 2


def test_a_request_is_approved_once_and_then_cannot_be_denied() -> None:
    world = World(workers=0)
    run_kubectl(world, ["create", "-f", "-"], stdin=json.dumps(request(pem("alice"))).encode())
    for _ in range(2):
        approved = run_kubectl(world, ["certificate", "approve", "alice"])
        assert approved.output == "certificatesigningrequest.certificates.k8s.io/alice approved\n"
    world.run(2)
    assert "Approved,Issued" in run_kubectl(world, ["get", "csr", "alice"]).stdout
    assert "mutually exclusive" in run_kubectl(world, ["certificate", "deny", "alice"]).stderr
