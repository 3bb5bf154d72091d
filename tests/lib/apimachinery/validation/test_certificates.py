"""Certificate requests: one row a rule."""

import base64
from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

PEM = base64.b64encode(b"-----BEGIN CERTIFICATE REQUEST-----\nx\n-----END CERTIFICATE REQUEST-----\n").decode()
REQUEST: Obj = {
    "metadata": {"name": "r"},
    "spec": {"request": PEM, "signerName": "example.com/s", "usages": ["client auth"]},
}
REQUESTS: Table = {
    "plain": ({},),
    "not one": (
        {"spec.request": "eA=="},
        'spec.request: Invalid value: "eA==": PEM block type must be CERTIFICATE REQUEST',
    ),
    "signer": ({"spec.signerName": "s"}, f'spec.signerName: Invalid value: "s": {formats.SIGNER}'),
    "legacy": (
        {"spec.signerName": "kubernetes.io/legacy-unknown"},
        'spec.signerName: Invalid value: "kubernetes.io/legacy-unknown": the legacy signerName is not allowed via this'
        " API version",
    ),
    "no use": ({"spec.usages": []}, "spec.usages: Required value"),
    "short": (
        {"spec.expirationSeconds": 5},
        "spec.expirationSeconds: Invalid value: 5: may not specify a duration less than 600 seconds (10 minutes)",
    ),
    "use": (
        {"spec.usages": ["X", "X"]},
        'spec.usages[0]: Unsupported value: "X": supported values: "any", "cert sign", "client auth", "code'
        ' signing", "content commitment", "crl sign", "data encipherment", "decipher only", "digital'
        ' signature", "email protection", "encipher only", "ipsec end system", "ipsec tunnel", "ipsec'
        ' user", "key agreement", "key encipherment", "microsoft sgc", "netscape sgc", "ocsp signing",'
        ' "s/mime", "server auth", "signing", "timestamping"',
        'spec.usages[1]: Unsupported value: "X": supported values: "any", "cert sign", "client auth", "code'
        ' signing", "content commitment", "crl sign", "data encipherment", "decipher only", "digital'
        ' signature", "email protection", "encipher only", "ipsec end system", "ipsec tunnel", "ipsec'
        ' user", "key agreement", "key encipherment", "microsoft sgc", "netscape sgc", "ocsp signing",'
        ' "s/mime", "server auth", "signing", "timestamping"',
        'spec.usages[1]: Duplicate value: "X"',
    ),
    "no signer": (
        {"spec.signerName": ""},
        "spec.signerName: Required value",
    ),
    "signer of one word": (
        {"spec.signerName": "example/s"},
        f'spec.signerName: Invalid value: "example": {formats.TWO_SEGMENTS}',
    ),
    "signer's path": (
        {"spec.signerName": "example.com/S"},
        f'spec.signerName: Invalid value: "S": {formats.SUBDOMAIN}',
    ),
    "not base 64": (
        {"spec.request": "eA=="},
        'spec.request: Invalid value: "eA==": PEM block type must be CERTIFICATE REQUEST',
    ),
    "condition": (
        {"status.conditions": [{"type": "Other", "status": "X"}, {"type": "", "status": ""}]},
        'status.conditions[0].status: Unsupported value: "X": supported values: "False", "True", "Unknown"',
        "status.conditions[1].type: Required value",
        "status.conditions[1].status: Required value",
    ),
    "denied somehow": (
        {"status.conditions": [{"type": "Denied", "status": "False"}]},
        'status.conditions[0].status: Unsupported value: "False": supported values: "True"',
    ),
    "approved twice": (
        {"status.conditions": [{"type": "Approved", "status": "True"}] * 2},
        'status.conditions[1].type: Duplicate value: "Approved"',
    ),
}
SIGNED = changed(
    REQUEST,
    {"status": {"conditions": [{"type": "Approved", "status": "True"}], "certificate": REQUEST["spec"]["request"]}},
)
REQUEST_STATUS: Table = {
    "another certificate": (
        {"status.certificate": "eA=="},
        "status.certificate: Forbidden: updates may not change certificate content",
    ),
    "no longer approved": (
        {"status.conditions": []},
        'status.conditions: Forbidden: updates may not remove a condition of type "Approved"',
    ),
    "failed": ({"status.conditions[1]": {"type": "Failed", "status": "True"}},),
}
REQUEST_APPROVAL: Table = {
    "certificate": (
        {"status.certificate": "eA=="},
        "status.certificate: Forbidden: updates may not set certificate content",
    ),
    "denied as well": (
        {"status.conditions[1]": {"type": "Denied", "status": "True"}},
        'status.conditions[1].type: Invalid value: "Denied": Approved and Denied conditions are mutually exclusive',
    ),
}


@cases(
    request=("certificatesigningrequests.certificates.k8s.io", REQUEST, REQUESTS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


def test_a_decision_is_made_once() -> None:
    name = "certificatesigningrequests.certificates.k8s.io"
    approved = {"status.conditions": [{"type": "Approved", "status": "True"}]}
    assert updated(name, REQUEST, approved, "approval") == []
    assert updated(name, REQUEST, approved, "status") == [
        'status.conditions: Forbidden: updates may not add a condition of type "Approved"'
    ]
    both = {"status.conditions": [{"type": kind, "status": "True"} for kind in ("Approved", "Denied")]}
    assert updated(name, REQUEST, both, "approval") == [
        'status.conditions[1].type: Invalid value: "Denied": Approved and Denied conditions are mutually exclusive'
    ]


@cases(
    signed=("certificatesigningrequests.certificates.k8s.io", SIGNED, REQUEST_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes


@cases(
    signed=("certificatesigningrequests.certificates.k8s.io", SIGNED, REQUEST_APPROVAL),
)
def test_an_approval(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "approval") == causes
