"""Ingresses and their classes: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, created, updated

pytestmark = pytest.mark.quick

BACKEND = {"service": {"name": "s", "port": {"number": 80}}}
PATH = {"path": "/", "pathType": "Prefix", "backend": BACKEND}
INGRESS: Obj = {"metadata": {"name": "i"}, "spec": {"rules": [{"host": "a.b", "http": {"paths": [PATH]}}]}}
P = "spec.rules[0].http.paths[0]"
INGRESSES: Table = {
    "plain": ({},),
    "nothing": (
        {"spec.rules": GONE},
        "spec: Invalid value: null: either `defaultBackend` or `rules` must be specified",
    ),
    "address as host": (
        {"spec.rules[0].host": "1.2.3.4"},
        'spec.rules[0].host: Invalid value: "1.2.3.4": must be a DNS name, not an IP address',
    ),
    "any host": ({"spec.rules[0].host": "*.a.b"},),
    "bad host": (
        {"spec.rules[0].host": "*.*.b"},
        f'spec.rules[0].host: Invalid value: "*.*.b": {formats.WILDCARD}',
    ),
    "no paths": ({"spec.rules[0].http.paths": []}, "spec.rules[0].http.paths: Required value"),
    "no type": ({f"{P}.pathType": GONE}, f"{P}.pathType: Required value: pathType must be specified"),
    "type": (
        {f"{P}.pathType": "X"},
        f'{P}.pathType: Unsupported value: "X": supported values: "Exact", "ImplementationSpecific", "Prefix"',
    ),
    "relative": ({f"{P}.path": "x"}, f'{P}.path: Invalid value: "x": must be an absolute path'),
    "two slashes": ({f"{P}.path": "//x"}, f"{P}.path: Invalid value: \"//x\": must not contain '//'"),
    "dots at the end": ({f"{P}.path": "/x/.."}, f"{P}.path: Invalid value: \"/x/..\": cannot end with '/..'"),
    "no backend": (
        {f"{P}.backend": {}},
        f'{P}.backend: Invalid value: "": resource or service backend is required',
    ),
    "two backends": (
        {f"{P}.backend": BACKEND | {"resource": {"kind": "a", "name": "b"}}},
        f'{P}.backend: Invalid value: "": cannot set both resource and service backends',
    ),
    "no port": (
        {f"{P}.backend": {"service": {"name": "s"}}},
        f"{P}.backend: Required value: port name or number is required",
    ),
    "two ports": (
        {f"{P}.backend": {"service": {"name": "s", "port": {"name": "a", "number": 1}}}},
        f'{P}.backend: Invalid value: "": cannot set both port name & port number',
    ),
    "class twice": (
        {"metadata.annotations": {"kubernetes.io/ingress.class": "x"}, "spec.ingressClassName": "y"},
        'annotations.kubernetes.io/ingress.class: Invalid value: "x": must match `ingressClassName` when both are specified',
    ),
    "default": ({"spec.rules": GONE, "spec.defaultBackend": BACKEND},),
    "secret": (
        {"spec.tls": [{"hosts": ["a.b", "A"], "secretName": "S"}]},
        f'spec.tls[0].hosts[1]: Invalid value: "A": {formats.SUBDOMAIN}',
        f'spec.tls[0].secretName: Invalid value: "S": {formats.SUBDOMAIN}',
    ),
    "class": (
        {"spec.ingressClassName": "A"},
        f'spec.ingressClassName: Invalid value: "A": {formats.SUBDOMAIN}',
    ),
    "any way": (
        {f"{P}.pathType": "ImplementationSpecific", f"{P}.path": "x"},
        'spec.rules[0].http.paths[0].path: Invalid value: "x": must be an absolute path',
    ),
    "resource": (
        {f"{P}.backend": {"resource": {"apiGroup": "A", "kind": "", "name": "a/b"}}},
        f'spec.rules[0].http.paths[0].backend.resource.apiGroup: Invalid value: "A": {formats.SUBDOMAIN}',
        "spec.rules[0].http.paths[0].backend.resource.kind: Required value",
        "spec.rules[0].http.paths[0].backend.resource.name: Invalid value: \"a/b\": may not contain '/'",
    ),
    "service without a name": (
        {f"{P}.backend": {"service": {"name": "", "port": {"number": 80}}}},
        "spec.rules[0].http.paths[0].backend.service.name: Required value",
    ),
    "service's name": (
        {f"{P}.backend": {"service": {"name": "S", "port": {"name": "HTTP"}}}},
        f'spec.rules[0].http.paths[0].backend.service.name: Invalid value: "S": {formats.LABEL}',
        f'spec.rules[0].http.paths[0].backend.service.port.name: Invalid value: "HTTP": {formats.PORT_NAME_CHARACTERS}',
    ),
    "port": (
        {f"{P}.backend": {"service": {"name": "s", "port": {"number": 70000}}}},
        "spec.rules[0].http.paths[0].backend.service.port.number: Invalid value: 70000: must be between 1"
        " and 65535, inclusive",
    ),
}
INGRESS_CLASS: Obj = {"metadata": {"name": "c"}, "spec": {"controller": "example.com/c"}}
CLASSES: Table = {
    "plain": ({},),
    "controller": (
        {"spec.controller": "c"},
        'spec.controller: Invalid value: "c": must be a domain-prefixed path (such as "acme.io/foo")',
    ),
    "long": (
        {"spec.controller": "a" * 251},
        "spec.controller: Too long: may not be more than 250 bytes",
        f'spec.controller: Invalid value: "{"a" * 251}": must be a domain-prefixed path (such as "acme.io/foo")',
    ),
    "path": (
        {"spec.controller": "example.com/a b"},
        f'spec.controller: Invalid value: "a b": {formats.HTTP_PATH}',
    ),
    "parameters": ({"spec.parameters": {"kind": "K", "name": "n", "scope": "Cluster"}},),
    "parameters nowhere": (
        {"spec.parameters": {"kind": "K", "name": "n", "scope": "Namespace"}},
        "spec.parameters.namespace: Required value: `parameters.scope` is set to 'Namespace'",
    ),
    "parameters in a namespace": (
        {"spec.parameters": {"kind": "K", "name": "n", "scope": "Cluster", "namespace": "n"}},
        "spec.parameters.namespace: Forbidden: `parameters.scope` is set to 'Cluster'",
    ),
    "parameters somewhere": (
        {"spec.parameters": {"kind": "K", "name": "n", "scope": "X", "namespace": "N"}},
        'spec.parameters.scope: Unsupported value: "X": supported values: "Cluster", "Namespace"',
        f'spec.parameters.namespace: Invalid value: "N": {formats.LABEL}',
    ),
}
CLASS_CHANGES: Table = {
    "controller": (
        {"spec.controller": "a.b/c"},
        'spec.controller: Invalid value: "a.b/c": field is immutable',
    )
}
INGRESS_STATUS: Table = {
    "address": ({"status.loadBalancer": {"ingress": [{"ip": "1.2.3.4"}]}},),
    "no address": (
        {"status.loadBalancer": {"ingress": [{"ip": "x", "hostname": "1.2.3.4"}]}},
        f'status.loadBalancer.ingress[0].ip: Invalid value: "x": {formats.IP_ADDRESS}',
        'status.loadBalancer.ingress[0].hostname: Invalid value: "1.2.3.4": must be a DNS name, not an IP address',
    ),
}


@cases(
    ingress=("ingresses.networking.k8s.io", INGRESS, INGRESSES),
    ingress_class=("ingressclasses.networking.k8s.io", INGRESS_CLASS, CLASSES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    ingress_class=("ingressclasses.networking.k8s.io", INGRESS_CLASS, CLASS_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes


@cases(
    ingress=("ingresses.networking.k8s.io", INGRESS, INGRESS_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes
