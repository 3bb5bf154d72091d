"""What is asked of a pod as a whole: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, pod

pytestmark = pytest.mark.quick

SUB, LABEL, QUALIFIED, VALUE = formats.SUBDOMAIN, formats.LABEL, formats.QUALIFIED, formats.VALUE
REST: Table = {
    "restart policy": (
        {"spec.restartPolicy": "X"},
        'spec.restartPolicy: Unsupported value: "X": supported values: "Always", "OnFailure", "Never"',
    ),
    "dns policy": (
        {"spec.dnsPolicy": "X"},
        'spec.dnsPolicy: Unsupported value: "X": supported values: "ClusterFirstWithHostNet", "ClusterFirst",'
        ' "Default", "None"',
    ),
    "dns none": (
        {"spec.dnsPolicy": "None"},
        "spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None",
    ),
    "nameserver": (
        {"spec.dnsConfig": {"nameservers": ["x"]}},
        f'spec.dnsConfig.nameservers[0]: Invalid value: "x": {formats.IP_ADDRESS}',
    ),
    "host alias": (
        {"spec.hostAliases": [{"ip": "x", "hostnames": ["a"]}]},
        f'spec.hostAliases[0].ip: Invalid value: "x": {formats.IP_ADDRESS}',
    ),
    "deadline": (
        {"spec.activeDeadlineSeconds": 0},
        "spec.activeDeadlineSeconds: Invalid value: 0: must be between 1 and 2147483647, inclusive",
    ),
    "hostname": ({"spec.hostname": "A"}, f'spec.hostname: Invalid value: "A": {LABEL}'),
    "runtime class": ({"spec.runtimeClassName": "A"}, f'spec.runtimeClassName: Invalid value: "A": {SUB}'),
    "account": ({"spec.serviceAccountName": "A"}, f'spec.serviceAccountName: Invalid value: "A": {SUB}'),
    "readiness gate": (
        {"spec.readinessGates": [{"conditionType": "a b"}]},
        f'spec.readinessGates[0].conditionType: Invalid value: "a b": {QUALIFIED}',
    ),
    "no containers": ({"spec.containers": []}, "spec.containers: Required value"),
    "deletion cost": (
        {"metadata.annotations": {"controller.kubernetes.io/pod-deletion-cost": "x"}},
        'metadata.annotations[controller.kubernetes.io/pod-deletion-cost]: Invalid value: "x": must be a 32bit integer',
    ),
    "finalizer": (
        {"metadata.finalizers": ["mine"]},
        'metadata.finalizers[0]: Invalid value: "mine": name is neither a standard finalizer name nor is it fully'
        " qualified",
    ),
    "finalizers": ({"metadata.finalizers": ["orphan", "example.com/mine"]},),
    "no servers": (
        {"spec.dnsPolicy": "None", "spec.dnsConfig": {}},
        "spec.dnsConfig.nameservers: Required value: must provide at least one DNS nameserver when `dnsPolicy` is None",
    ),
    "too many servers": (
        {"spec.dnsConfig": {"nameservers": ["1.1.1.1"] * 4}},
        'spec.dnsConfig.nameservers: Invalid value: ["1.1.1.1","1.1.1.1","1.1.1.1","1.1.1.1"]: must not'
        " have more than 3 nameservers",
    ),
    "server and domains": (
        {"spec.dnsConfig": {"nameservers": ["x"], "searches": ["A"], "options": [{"name": ""}]}},
        f'spec.dnsConfig.nameservers[0]: Invalid value: "x": {formats.IP_ADDRESS}',
        f'spec.dnsConfig.searches[0]: Invalid value: "A": {formats.SEARCH_DOMAIN}',
        "spec.dnsConfig.options[0]: Required value: must not be empty",
    ),
    "hosts": (
        {"spec.hostAliases": [{"ip": "x", "hostnames": ["A"]}]},
        f'spec.hostAliases[0].ip: Invalid value: "x": {formats.IP_ADDRESS}',
        f'spec.hostAliases[0].hostnames[0]: Invalid value: "A": {SUB}',
    ),
    "claims": ({"spec.resourceClaims": [{"name": "a", "resourceClaimName": "r"}]},),
    "claims of nothing": (
        {"spec.resourceClaims": [{"name": "a"}, {"name": "a", "resourceClaimName": "R"}, {"name": ""}]},
        'spec.resourceClaims[0]: Invalid value: {"Name":"a","ResourceClaimName":null,'
        '"ResourceClaimTemplateName":null}: must specify one of: `resourceClaimName`,'
        " `resourceClaimTemplateName`",
        'spec.resourceClaims[1].name: Duplicate value: "a"',
        f'spec.resourceClaims[1].resourceClaimName: Invalid value: "R": {SUB}',
        "spec.resourceClaims[2].name: Required value",
        'spec.resourceClaims[2]: Invalid value: {"Name":"","ResourceClaimName":null,'
        '"ResourceClaimTemplateName":null}: must specify one of: `resourceClaimName`,'
        " `resourceClaimTemplateName`",
    ),
    "claims of two": (
        {"spec.resourceClaims": [{"name": "a", "resourceClaimName": "r", "resourceClaimTemplateName": "t"}]},
        'spec.resourceClaims[0]: Invalid value: {"Name":"a","ResourceClaimName":"r",'
        '"ResourceClaimTemplateName":"t"}: at most one of `resourceClaimName` or'
        " `resourceClaimTemplateName` may be specified",
    ),
    "overhead": (
        {"spec.overhead": {"cpu": "-1"}},
        'spec.overhead.limits[cpu]: Invalid value: "-1": must be greater than or equal to 0',
    ),
    "preemption": (
        {"spec.preemptionPolicy": "X"},
        'spec.preemptionPolicy: Unsupported value: "X": supported values: "PreemptLowerPriority", "Never"',
    ),
    "class": (
        {"spec.priorityClassName": "A", "spec.runtimeClassName": "A"},
        f'spec.priorityClassName: Invalid value: "A": {SUB}',
        f'spec.runtimeClassName: Invalid value: "A": {SUB}',
    ),
    "host names": (
        {"spec.hostname": "A", "spec.subdomain": "a.b", "spec.hostnameOverride": "A"},
        f'spec.hostname: Invalid value: "A": {LABEL}',
        f'spec.subdomain: Invalid value: "a.b": {LABEL}',
        f'spec.hostnameOverride: Invalid value: "A": {SUB}',
    ),
    "a long domain": (
        {"spec.dnsConfig": {"searches": ["A" * 2049]}},
        f'spec.dnsConfig.searches: Invalid value: ["{"A" * 2049}"]: must not have more than 2048 characters'
        " (including spaces) in the search list",
        f'spec.dnsConfig.searches[0]: Invalid value: "{"A" * 2049}": must be no more than 253 characters',
    ),
}


@cases(
    pod=("pods", pod(), REST),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
