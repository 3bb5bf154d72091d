"""The warnings for pods and pod templates, in the words of the Kubernetes API server."""

import pytest

from core.lib.apimachinery.warnings import warnings_for

pytestmark = pytest.mark.quick

REQUIRED, PREFERRED = (
    "requiredDuringSchedulingIgnoredDuringExecution",
    "preferredDuringSchedulingIgnoredDuringExecution",
)
OLD_OS, USE_OS = "beta.kubernetes.io/os", 'deprecated since v1.14; use "kubernetes.io/os" instead'
FRACTION = 'fractional byte value "{}" is invalid, must be an integer'
NO_POD = "labelSelector: a null labelSelector results in matching no pod"
APPARMOR = "container.apparmor.security.beta.kubernetes.io/c"
OLD_TERM = {"matchExpressions": [{"key": OLD_OS, "operator": "Exists"}]}


def pod(name="p", annotations=None, container=None, **spec):
    containers = [{"name": "c", "image": "nginx", **(container or {})}]
    return {"metadata": {"name": name, "annotations": annotations or {}}, "spec": {"containers": containers, **spec}}


def ports(*entries):
    return pod(container={"ports": [{"containerPort": 80, **entry} for entry in entries]})


def items(*paths):
    return [{"key": "k", "path": path} for path in paths]


CASES = {
    "plain": (pod(container={"resources": {"limits": {"memory": "1.5Ki", "cpu": "900m"}}}), []),
    "name": (
        pod("a.b"),
        [
            "metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is"
            " recommended: [must not contain dots]"
        ],
    ),
    "bytes": (
        pod(
            container={"resources": {"requests": {"ephemeral-storage": "1.5"}}},
            initContainers=[{"name": "i", "image": "nginx", "resources": {"requests": {"memory": "900m"}}}],
        ),
        [
            f"spec.initContainers[0].resources.requests[memory]: {FRACTION.format('900m')}",
            f"spec.containers[0].resources.requests[ephemeral-storage]: {FRACTION.format('1500m')}",
        ],
    ),
    "variables": (
        pod(container={"env": [{"name": "A", "value": value} for value in ("1", "$(A):2", "3")]}),
        ['spec.containers[0].env[2]: hides previous definition of "A", which may be dropped when using apply'],
    ),
    "stop signal": (
        pod(container={"lifecycle": {"stopSignal": "SIGINT"}}),
        [
            "cluster-viz: this simulator applies spec.containers[0].lifecycle.stopSignal, but a real API server drops"
            " it unless the feature gate ContainerStopSignals is on"
        ],
    ),
    "placement": (
        pod(
            nodeSelector={OLD_OS: "linux"},
            topologySpreadConstraints=[{"maxSkew": 1, "topologyKey": OLD_OS, "whenUnsatisfiable": "DoNotSchedule"}],
            affinity={
                "nodeAffinity": {
                    REQUIRED: {"nodeSelectorTerms": [OLD_TERM]},
                    PREFERRED: [{"weight": 1, "preference": OLD_TERM}],
                },
                "podAffinity": {REQUIRED: [{"topologyKey": "a"}]},
                "podAntiAffinity": {PREFERRED: [{"weight": 1, "podAffinityTerm": {"topologyKey": "a"}}]},
            },
        ),
        [
            f"spec.nodeSelector[{OLD_OS}]: {USE_OS}",
            f"spec.affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms[0].matchExpressions[0].key: {OLD_OS} is {USE_OS}",
            f"spec.affinity.nodeAffinity.{PREFERRED}[0].preference.matchExpressions[0].key: {OLD_OS} is {USE_OS}",
            f"spec.topologySpreadConstraints[0].topologyKey: {OLD_OS} is {USE_OS}",
            f"spec.topologySpreadConstraints[0].{NO_POD}",
            f"spec.affinity.podAffinity.{REQUIRED}[0].{NO_POD}",
            f"spec.affinity.podAntiAffinity.{PREFERRED}[0].podAffinityTerm.{NO_POD}",
        ],
    ),
    "annotations": (
        pod(
            annotations={
                "security.alpha.kubernetes.io/sysctls": "",
                "seccomp.security.alpha.kubernetes.io/pod": "unconfined",
            }
        ),
        [
            "metadata.annotations[security.alpha.kubernetes.io/sysctls]: non-functional in v1.11+; use the"
            ' "sysctls" field instead',
            "metadata.annotations[seccomp.security.alpha.kubernetes.io/pod]: non-functional in v1.27+; use the"
            ' "seccompProfile" field instead',
        ],
    ),
    "AppArmor": (
        pod(annotations={APPARMOR: "unconfined"}),
        [f'metadata.annotations[{APPARMOR}]: deprecated since v1.30; use the "appArmorProfile" field instead'],
    ),
    "AppArmor with its field": (
        pod(annotations={APPARMOR: "unconfined"}, securityContext={"appArmorProfile": {"type": "Unconfined"}}),
        [],
    ),
    "volumes": (
        pod(
            volumes=[
                {"name": "a", "configMap": {"name": "m", "items": items("x", "x/y", "xy")}},
                {"name": "b", "glusterfs": {"endpoints": "e", "path": "p"}},
                {
                    "name": "c",
                    "projected": {
                        "sources": [
                            {},
                            {"secret": {"name": "s", "items": items("t/u")}},
                            {"serviceAccountToken": {"path": "t"}},
                        ]
                    },
                },
            ]
        ),
        [
            "spec.volumes[1].glusterfs: deprecated in v1.25, non-functional in v1.26+",
            'volume "a" (ConfigMap "m"): overlapping paths: "x/y" with "x"',
            'volume "c" (Projected) has no sources provided',
            'volume "c" (Projected): overlapping paths: "t" (ServiceAccountToken) with "t/u" (Secret "s")',
        ],
    ),
    "lists": (
        pod(
            hostAliases=[{"ip": address} for address in ("10.0.0.1", "10.0.0.1", "2001:DB8::1")],
            imagePullSecrets=[{"name": "s"}, {"name": "s"}, {}],
        ),
        [
            'spec.hostAliases[1].ip: duplicate ip "10.0.0.1"',
            'spec.imagePullSecrets[1].name: duplicate name "s"',
            'spec.imagePullSecrets[2].name: invalid empty name ""',
            'spec.hostAliases[2].ip: IPv6 address "2001:DB8::1" should be in RFC 5952 canonical format ("2001:db8::1")',
        ],
    ),
    "same port": (
        ports({}, {}, {"protocol": "UDP"}),
        ["spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]"],
    ),
    "overlapping port": (
        ports({"hostPort": 80}, {"hostIP": "10.0.0.1"}),
        [
            "spec.containers[0].ports[1]: hostIP set without hostPort: {Name: HostPort:0 ContainerPort:80 Protocol:TCP"
            " HostIP:10.0.0.1}",
            "spec.containers[0].ports[1]: overlapping port definition with spec.containers[0].ports[0]",
        ],
    ),
    "ambiguous port": (
        ports({"hostPort": 80}, {"hostPort": 80, "hostIP": "10.0.0.1"}, {"hostPort": 81}),
        ["spec.containers[0].ports[1]: dangerously ambiguous port definition with spec.containers[0].ports[0]"],
    ),
    "port name": (
        pod(
            container={"ports": [{"name": "web", "containerPort": 80}]},
            initContainers=[{"name": "i", "image": "nginx", "ports": [{"name": "web", "containerPort": 81}]}],
        ),
        [
            'spec.containers[0].ports[0]: duplicate port name "web" with spec.initContainers[0].ports[0], services and'
            " probes that select ports by name will use spec.initContainers[0].ports[0]"
        ],
    ),
}


@pytest.mark.parametrize(("body", "expected"), CASES.values(), ids=CASES)
def test_warnings_for_a_pod(body, expected):
    assert warnings_for("pods", body, None) == expected


def test_the_number_of_warnings_is_bounded():
    assert len(warnings_for("pods", ports(*[{}] * 5000), None)) == 100
