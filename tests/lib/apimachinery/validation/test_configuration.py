"""ConfigMaps and Secrets, and what all metadata must be: one row a rule."""

import base64
from typing import Any

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, created, updated

SUB, LABEL, QUALIFIED = formats.SUBDOMAIN, formats.LABEL, formats.QUALIFIED
FIXED = "field is immutable"
CONFIG: Obj = {"metadata": {"name": "c"}, "data": {"a": "b"}}
CONFIGS: Table = {
    "plain": ({},),
    "key": ({"data": {"a b": "c"}}, f'data[a b]: Invalid value: "a b": {formats.CONFIG_KEY}'),
    "twice": (
        {"binaryData": {"a": "Yg=="}},
        'data[a]: Invalid value: "a": duplicate of key present in binaryData',
    ),
    "name": ({"metadata.name": "A"}, f'metadata.name: Invalid value: "A": {SUB}'),
    "label": ({"metadata.labels": {"a": "b c"}}, f'metadata.labels: Invalid value: "b c": {formats.VALUE}'),
    "annotation": ({"metadata.annotations": {"a b": ""}}, f'metadata.annotations: Invalid value: "a b": {QUALIFIED}'),
    "finalizer": (
        {"metadata.finalizers": ["x"]},
        'metadata.finalizers[0]: Invalid value: "x": name is neither a standard finalizer name nor is it fully'
        " qualified",
    ),
    "both ways to delete": (
        {"metadata.finalizers": ["orphan", "foregroundDeletion"]},
        'metadata.finalizers: Invalid value: ["orphan","foregroundDeletion"]: finalizer orphan and foregroundDeletion'
        " cannot be both set",
    ),
    "too large": (
        {"data": {"a": "x" * 2**20, "b": "x"}},
        "[]: Too long: may not be more than 1048576 bytes",
    ),
    "no name": (
        {"metadata.name": ""},
        "metadata.name: Required value: name or generateName is required",
    ),
    "prefix of a name": (
        {"metadata.name": "c-x", "metadata.generateName": "C-"},
        f'metadata.generateName: Invalid value: "C-": {SUB}',
    ),
    "owner without a name": (
        {"metadata.ownerReferences": [{"apiVersion": "v1", "kind": "Pod", "name": "", "uid": ""}]},
        'metadata.ownerReferences.name: Invalid value: "": must not be empty',
        'metadata.ownerReferences.uid: Invalid value: "": must not be empty',
    ),
    "owned by an Event": (
        {"metadata.ownerReferences": [{"apiVersion": "v1", "kind": "Event", "name": "e", "uid": "u"}]},
        'metadata.ownerReferences: Invalid value: {"apiVersion":"v1","kind":"Event","name":"e","uid":"u"}:'
        " /v1, Kind=Event is disallowed from being an owner",
    ),
    "two masters": (
        {
            "metadata.ownerReferences": [
                {"apiVersion": "v1", "kind": "Pod", "name": name, "uid": name, "controller": True} for name in "ab"
            ]
        },
        "metadata.ownerReferences: Invalid value:"
        ' [{"apiVersion":"v1","kind":"Pod","name":"a","uid":"a","controller":true},'
        '{"apiVersion":"v1","kind":"Pod","name":"b","uid":"b","controller":true}]:'
        ' Only one reference can have Controller set to true. Found "true" in references for Pod/a and'
        " Pod/b",
    ),
    "annotations too large": (
        {"metadata.annotations": {"a": "x" * 2**18}},
        "metadata.annotations: Too long: may not be more than 262144 bytes",
    ),
}
FROZEN = changed(CONFIG, {"immutable": True})
CONFIG_CHANGES: Table = {
    "data": ({"data": {"c": "d"}}, "data: Forbidden: field is immutable when `immutable` is set"),
    "thawed": ({"immutable": GONE}, "immutable: Forbidden: field is immutable when `immutable` is set"),
}
SECRET: Obj = {"metadata": {"name": "s"}, "type": "Opaque", "data": {"a": "Yg=="}}
SECRETS: Table = {
    "plain": ({},),
    "tls": ({"type": "kubernetes.io/tls"}, "data[tls.crt]: Required value", "data[tls.key]: Required value"),
    "ssh": ({"type": "kubernetes.io/ssh-auth"}, "data[ssh-privatekey]: Required value"),
    "registry": ({"type": "kubernetes.io/dockerconfigjson"}, "data[.dockerconfigjson]: Required value"),
    "too large": (
        {"data": {"a": "eHh4" * 2**19}},
        "data: Too long: may not be more than 1048576 bytes",
    ),
    "key": (
        {"data": {"a b": "Yg=="}},
        f'data[a b]: Invalid value: "a b": {formats.CONFIG_KEY}',
    ),
    "token of nobody": (
        {"type": "kubernetes.io/service-account-token"},
        "metadata.annotations[kubernetes.io/service-account.name]: Required value",
    ),
    "token": (
        {
            "type": "kubernetes.io/service-account-token",
            "metadata.annotations": {"kubernetes.io/service-account.name": "a"},
        },
    ),
    "password of nobody": (
        {"type": "kubernetes.io/basic-auth"},
        "data[username]: Required value",
        "data[password]: Required value",
    ),
    "registry as it should be": (
        {"type": "kubernetes.io/dockerconfigjson", "data": {".dockerconfigjson": base64.b64encode(b"{}").decode()}},
    ),
    "registry that is no JSON": (
        {"type": "kubernetes.io/dockerconfigjson", "data": {".dockerconfigjson": base64.b64encode(b"x").decode()}},
        "data[.dockerconfigjson]: Invalid value: \"<secret contents redacted>\": invalid character 'x'"
        " looking for beginning of value",
    ),
    "registry that is a list": (
        {"type": "kubernetes.io/dockercfg", "data": {".dockercfg": base64.b64encode(b"[]").decode()}},
        'data[.dockercfg]: Invalid value: "<secret contents redacted>": json: cannot unmarshal array into'
        " Go value of type map[string]interface {}",
    ),
}
SECRET_CHANGES: Table = {"type": ({"type": "x/y"}, f'type: Invalid value: "x/y": {FIXED}'), "data": ({"data": {}},)}


@cases(
    config=("configmaps", CONFIG, CONFIGS),
    secret=("secrets", SECRET, SECRETS),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    frozen=("configmaps", FROZEN, CONFIG_CHANGES),
    secret=("secrets", SECRET, SECRET_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes


def test_what_dies_gets_no_new_finalizers() -> None:
    dying = changed(CONFIG, {"metadata.deletionTimestamp": "2026-01-01T00:00:00Z", "metadata.finalizers": ["a/b"]})
    more = {"metadata.finalizers": ["a/b", "c/d"]}
    assert updated("configmaps", dying, more) == [
        "metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new"
        ' finalizers []string{"c/d"}'
    ]
    assert updated("configmaps", dying, {"metadata.finalizers": []}) == []
