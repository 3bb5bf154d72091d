"""Services: one row a rule, with what a real server says."""

from typing import Any

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import GONE, Table, cases, changed, created, updated

PORTS = "must be between 1 and 65535, inclusive"
SERVICE: Obj = {"metadata": {"name": "s"}, "spec": {"ports": [{"port": 80}], "selector": {"a": "b"}}}
TIME = "spec.sessionAffinityConfig.clientIP.timeoutSeconds"
SERVICES: Table = {
    "plain": ({},),
    "no ports": ({"spec.ports": []}, "spec.ports: Required value"),
    "headless": ({"spec.ports": [], "spec.clusterIP": "None"},),
    "headless node port": (
        {"spec.type": "NodePort", "spec.clusterIP": "None", "spec.clusterIPs": ["None"]},
        "spec.clusterIPs[0]: Invalid value: \"None\": may not be set to 'None' for NodePort services",
    ),
    "external": ({"spec.type": "ExternalName", "spec.externalName": "a.b", "spec.ports": []},),
    "external without name": ({"spec.type": "ExternalName"}, "spec.externalName: Required value"),
    "external with address": (
        {
            "spec.type": "ExternalName",
            "spec.externalName": "a.b",
            "spec.clusterIPs": ["10.0.0.1"],
            "spec.clusterIP": "10.0.0.1",
        },
        "spec.clusterIPs: Forbidden: may not be set for ExternalName services",
    ),
    "type": (
        {"spec.type": "X"},
        'spec.type: Unsupported value: "X": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"',
    ),
    "port": (
        {"spec.ports": [{"port": 70000, "targetPort": 1}]},
        f"spec.ports[0].port: Invalid value: 70000: {PORTS}",
    ),
    "names of two ports": (
        {"spec.ports": [{"port": 1}, {"port": 2, "name": "b"}]},
        "spec.ports[0].name: Required value",
    ),
    "one name twice": (
        {"spec.ports": [{"port": 1, "name": "a"}, {"port": 2, "name": "a"}]},
        'spec.ports[1].name: Duplicate value: "a"',
    ),
    "one port twice": (
        {"spec.ports": [{"port": 1, "name": "a"}, {"port": 1, "name": "b"}]},
        'spec.ports[1]: Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":1,"TargetPort":0,'
        '"NodePort":0}',
    ),
    "one port of two protocols": (
        {"spec.ports": [{"port": 1, "name": "a"}, {"port": 1, "name": "b", "protocol": "UDP"}]},
    ),
    "node port of a cluster address": (
        {"spec.ports[0].nodePort": 30000},
        "spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'",
    ),
    "application": (
        {"spec.ports[0].appProtocol": "a b"},
        f'spec.ports[0].appProtocol: Invalid value: "a b": {formats.QUALIFIED}',
    ),
    "affinity": (
        {"spec.sessionAffinity": "X"},
        'spec.sessionAffinity: Unsupported value: "X": supported values: "ClientIP", "None"',
    ),
    "affinity for ever": (
        {"spec.sessionAffinity": "ClientIP", "spec.sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 90000}}},
        f"{TIME}: Invalid value: 90000: must be greater than 0 and less than 86400",
    ),
    "external address": (
        {"spec.externalIPs": ["127.0.0.1"]},
        'spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
    ),
    "class": (
        {"spec.loadBalancerClass": "a/b"},
        "spec.loadBalancerClass: Forbidden: may only be used when `type` is 'LoadBalancer'",
    ),
    "health": (
        {"spec.type": "LoadBalancer", "spec.healthCheckNodePort": 30000},
        "spec.healthCheckNodePort: Invalid value: 30000: may only be set when `type` is 'LoadBalancer' and"
        " `externalTrafficPolicy` is 'Local'",
    ),
    "outside policy inside": (
        {"spec.externalTrafficPolicy": "Local"},
        'spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible services',
    ),
    "distribution": (
        {"spec.trafficDistribution": "X"},
        'spec.trafficDistribution: Unsupported value: "X": supported values: "PreferClose", "PreferSameZone",'
        ' "PreferSameNode"',
    ),
    "a name with digits first": ({"metadata.name": "1s"},),
    "two hints": (
        {
            "metadata.annotations": {
                "service.kubernetes.io/topology-aware-hints": "auto",
                "service.kubernetes.io/topology-mode": "disabled",
            }
        },
        'metadata.annotations[service.kubernetes.io/topology-mode]: Invalid value: "disabled": must match'
        " annotations[service.kubernetes.io/topology-aware-hints] when both are specified",
    ),
    "no affinity with a time": ({"spec.sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 5}}},),
    "first address": (
        {"spec.clusterIP": "10.0.0.1", "spec.clusterIPs": ["10.0.0.2"]},
        'spec.clusterIPs: Invalid value: ["10.0.0.2"]: first value must match `clusterIP`',
    ),
    "families": (
        {"spec.ipFamilies": ["IPv4", "IPv4"], "spec.ipFamilyPolicy": "X"},
        'spec.ipFamilies[1]: Duplicate value: "IPv4"',
        'spec.ipFamilyPolicy: Unsupported value: "X": supported values: "PreferDualStack",'
        ' "RequireDualStack", "SingleStack"',
    ),
    "family": (
        {"spec.ipFamilies": ["IPv5"]},
        'spec.ipFamilies[0]: Unsupported value: "IPv5": supported values: "IPv4", "IPv6"',
    ),
    "headless and more": (
        {"spec.clusterIP": "None", "spec.clusterIPs": ["None", "10.0.0.1"]},
        'spec.clusterIPs: Invalid value: ["None","10.0.0.1"]: \'None\' must be the first and only value',
    ),
    "no address": (
        {"spec.clusterIP": "x", "spec.clusterIPs": ["x"]},
        f'spec.clusterIPs[0]: Invalid value: "x": {formats.IP_ADDRESS}',
    ),
    "three addresses": (
        {"spec.clusterIP": "10.0.0.1", "spec.clusterIPs": ["10.0.0.1", "fd00::1", "10.0.0.2"]},
        'spec.clusterIPs: Invalid value: ["10.0.0.1","fd00::1","10.0.0.2"]: may only hold up to 2 values',
    ),
    "two addresses of a family": (
        {"spec.clusterIP": "10.0.0.1", "spec.clusterIPs": ["10.0.0.1", "10.0.0.2"]},
        'spec.clusterIPs: Invalid value: ["10.0.0.1","10.0.0.2"]: may specify no more than one IP for each IP family',
    ),
    "external address that is none": (
        {"spec.externalIPs": ["x"]},
        f'spec.externalIPs[0]: Invalid value: "x": {formats.IP_ADDRESS}',
    ),
    "one node port twice": (
        {
            "spec.type": "NodePort",
            "spec.ports": [
                {"port": 1, "name": "a", "nodePort": 30000},
                {"port": 2, "name": "b", "nodePort": 30000},
            ],
        },
        "spec.ports[1].nodePort: Duplicate value: 30000",
    ),
    "sources": (
        {"spec.type": "LoadBalancer", "spec.loadBalancerSourceRanges": ["10.0.0.0/8", "x"]},
        f'spec.LoadBalancerSourceRanges[1]: Invalid value: "x": {formats.CIDR}',
    ),
    "sources of no balancer": (
        {"spec.loadBalancerSourceRanges": ["10.0.0.0/8"]},
        "spec.LoadBalancerSourceRanges: Forbidden: may only be used when `type` is 'LoadBalancer'",
    ),
    "sources in an annotation": (
        {"metadata.annotations": {"service.beta.kubernetes.io/load-balancer-source-ranges": "10.0.0.0/8, x"}},
        "metadata.annotations[service.beta.kubernetes.io/load-balancer-source-ranges]: Forbidden: may only"
        " be used when `type` is 'LoadBalancer'",
        'metadata.annotations[service.beta.kubernetes.io/load-balancer-source-ranges]: Invalid value: "x":'
        f" {formats.CIDR}",
    ),
    "class's name": (
        {"spec.type": "LoadBalancer", "spec.loadBalancerClass": "a b"},
        f'spec.loadBalancerClass: Invalid value: "a b": {formats.QUALIFIED}',
    ),
    "health port": (
        {"spec.type": "LoadBalancer", "spec.externalTrafficPolicy": "Local", "spec.healthCheckNodePort": 70000},
        "spec.healthCheckNodePort: Invalid value: 70000: must be between 1 and 65535, inclusive",
    ),
    "policies": (
        {"spec.type": "NodePort", "spec.externalTrafficPolicy": "X", "spec.internalTrafficPolicy": "X"},
        'spec.externalTrafficPolicy: Unsupported value: "X": supported values: "Cluster", "Local"',
        'spec.internalTrafficPolicy: Unsupported value: "X": supported values: "Cluster", "Local"',
    ),
    "affinity without need": ({"spec.sessionAffinity": "None", "spec.sessionAffinityConfig": {}},),
}
GIVEN = changed(SERVICE, {"spec.clusterIP": "10.0.0.1", "spec.clusterIPs": ["10.0.0.1"], "spec.ipFamilies": ["IPv4"]})
SERVICE_CHANGES: Table = {
    "selector": ({"spec.selector": {"c": "d"}},),
    "address": (
        {"spec.clusterIP": "10.0.0.2", "spec.clusterIPs": ["10.0.0.2"]},
        'spec.clusterIPs[0]: Invalid value: ["10.0.0.2"]: may not change once set',
    ),
    "family": (
        {"spec.ipFamilies": ["IPv6"]},
        'spec.ipFamilies[0]: Invalid value: ["IPv6"]: may not change once set',
        'spec.clusterIPs[0]: Invalid value: "10.0.0.1": expected an IPv6 value as indicated by `ipFamilies[0]`',
    ),
    "address gone": (
        {"spec.clusterIP": "", "spec.clusterIPs": []},
        "spec.clusterIPs[0]: Invalid value: []: primary clusterIP can not be unset",
    ),
    "now a name": (
        {
            "spec.type": "ExternalName",
            "spec.externalName": "a.b",
            "spec.clusterIP": "",
            "spec.clusterIPs": [],
            "spec.ipFamilies": [],
        },
    ),
}
BALANCED = changed(
    GIVEN,
    {
        "spec.type": "LoadBalancer",
        "spec.loadBalancerClass": "a/b",
        "spec.externalTrafficPolicy": "Local",
        "spec.healthCheckNodePort": 30000,
    },
)
BALANCER_CHANGES: Table = {
    "class": (
        {"spec.loadBalancerClass": "a/c"},
        'spec.loadBalancerClass: Invalid value: "a/c": may not change once set',
    ),
    "no class": (
        {"spec.loadBalancerClass": GONE},
        'spec.loadBalancerClass: Invalid value: "null": may not change once set',
    ),
    "health port": (
        {"spec.healthCheckNodePort": 30001},
        "spec.healthCheckNodePort: Forbidden: field is immutable",
    ),
}
BALANCER_STATUS: Table = {
    "address": ({"status.loadBalancer": {"ingress": [{"ip": "1.2.3.4", "ipMode": "VIP"}]}},),
    "mode": (
        {"status.loadBalancer": {"ingress": [{"ip": "1.2.3.4", "ipMode": "X"}]}},
        'status.loadBalancer.ingress[0].ipMode: Unsupported value: "X": supported values: "Proxy", "VIP"',
    ),
    "mode of no address": (
        {"status.loadBalancer": {"ingress": [{"hostname": "A", "ipMode": "VIP"}]}},
        "status.loadBalancer.ingress[0].ipMode: Forbidden: may not be specified when `ip` is not set",
        f'status.loadBalancer.ingress[0].hostname: Invalid value: "A": {formats.SUBDOMAIN}',
    ),
}
HEADLESS = changed(SERVICE, {"spec.clusterIP": "None", "spec.clusterIPs": ["None"], "spec.ipFamilies": ["IPv4"]})
HEADLESS_CHANGES: Table = {
    "a port": ({"spec.ports[0].port": 81},),
    "other family": ({"spec.ipFamilies": ["IPv6"]},),
}


@cases(
    service=("services", SERVICE, SERVICES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes


@cases(
    service=("services", GIVEN, SERVICE_CHANGES),
    balancer=("services", BALANCED, BALANCER_CHANGES),
    headless=("services", HEADLESS, HEADLESS_CHANGES),
)
def test_a_change(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes) == causes


def test_only_a_balancer_has_an_address_outside() -> None:
    given = {"status.loadBalancer": {"ingress": [{"ip": "1.2.3.4"}]}}
    assert updated("services", SERVICE, given, "status") == [
        "status.loadBalancer.ingress: Forbidden: may only be used when `spec.type` is 'LoadBalancer'"
    ]
    assert updated("services", changed(SERVICE, {"spec.type": "LoadBalancer"}), given, "status") == []


@cases(
    balancer=("services", BALANCED, BALANCER_STATUS),
)
def test_a_status(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert updated(name, obj, changes, "status") == causes
