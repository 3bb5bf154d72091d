"""Unusual manifests and commands have the result that they have in Kubernetes."""

import json
from typing import NamedTuple

import pytest

from core.simulator.engine.creation.beginning import Beginning
from core.teaching.scripts.script import read_script
from core.teaching.scripts.virtual_cluster import START, VirtualCluster

pytestmark = pytest.mark.django_db

ADMISSION = "admissionregistration.k8s.io/v1"
PODS = "kubectl get pods"
UNKNOWN = "example.com/api:1"

ELSEWHERE = {"nodeSelectorTerms": [{"matchExpressions": [{"key": "absent", "operator": "Exists"}]}]}
AFFINITY = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": ELSEWHERE}}


def manifest(version, kind, metadata=(), **fields):
    return json.dumps({"apiVersion": version, "kind": kind, "metadata": {"name": "x", **dict(metadata)}, **fields})


def create(*arguments, **fields):
    return f"echo '{manifest(*arguments, **fields)}' | kubectl create -f -"


def pod_spec(image="nginx", **container):
    return {"containers": [{"name": "c", "image": image, **container}]}


def pod(image="nginx", *, metadata=(), spec=(), **container):
    return create("v1", "Pod", metadata, spec=pod_spec(image, **container) | dict(spec))


def rules(operation, resource):
    return [{"apiGroups": [""], "apiVersions": ["v1"], "operations": [operation], "resources": [resource]}]


def webhook(operation, resource):
    service = {"namespace": "default", "name": "x", "path": "/configmaps"}
    hook = {"name": "x.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None"}
    hook |= {"clientConfig": {"service": service}, "rules": rules(operation, resource)}
    return create(ADMISSION, "ValidatingWebhookConfiguration", webhooks=[hook])


def static_pod(file, image):
    text = manifest("v1", "Pod", spec=pod_spec(image))
    return f"echo '{text}' | ssh worker-1 'cat > /etc/kubernetes/manifests/{file}'"


def service(**spec):
    return create("v1", "Service", spec={"ports": [{"port": 80}], **spec})


def volume_elsewhere():
    common = {"accessModes": ["ReadWriteOnce"], "storageClassName": ""}
    volume = {"capacity": {"storage": "1Gi"}, "hostPath": {"path": "/tmp/x"}, "nodeAffinity": {"required": ELSEWHERE}}
    claimed = {"nodeName": "worker-1", "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "x"}}]}
    return [
        create("v1", "PersistentVolume", spec=common | volume),
        create("v1", "PersistentVolumeClaim", spec=common | {"resources": {"requests": {"storage": "1Gi"}}}),
        pod(spec=claimed, volumeMounts=[{"name": "data", "mountPath": "/data"}]),
    ]


class Case(NamedTuple):
    """After `setup`, the output of `command` contains `expected`."""

    setup: list[str]
    expected: str
    command: str = PODS
    profile: str = "instant"


SLOW_SERVER = pod(
    "registry.k8s.io/hpa-example",
    metadata={"labels": {"app": "x"}},
    resources={"limits": {"cpu": "500m"}},
    livenessProbe={"httpGet": {"port": 80}},
)
NESTED_MOUNTS = pod(
    spec={"volumes": [{"name": "a"}, {"name": "b"}]},
    volumeMounts=[{"name": "a", "mountPath": "/a", "readOnly": True}, {"name": "b", "mountPath": "/a/b"}],
)
CONTAINER_STATUSES = "kubectl get pod x -o jsonpath='{.status.containerStatuses}'"
EVENTS = "kubectl get events"
CASES = {
    "a webhook applies to exec": Case(
        [pod(), webhook("*", "pods/exec")], "failed calling webhook", "kubectl exec x -- echo inside"
    ),
    "the last manifest of a static Pod wins": Case(
        [static_pod("x.yaml", "nginx"), static_pod("x.yaml.bak", "httpd")],
        "httpd",
        "kubectl get pod x-worker-1 -o jsonpath='{.spec.containers[0].image}'",
    ),
    "an unknown image lacks a missing path": Case(
        [pod(UNKNOWN, readinessProbe={"httpGet": {"port": 80, "path": "/missing"}})], "statuscode: 404", EVENTS
    ),
    "an unknown image lacks a missing command": Case(
        [pod(UNKNOWN, command=["find-missing"])], "executable file not found", EVENTS
    ),
    "an unknown image completes a Job": Case([f"kubectl create job x --image {UNKNOWN}"], "Completed"),
    "an unknown image listens on a probed port": Case(
        [pod(UNKNOWN, ports=[{"containerPort": 8080}], readinessProbe={"httpGet": {"port": 8081}})], "1/1"
    ),
    "an overloaded server fails its probe": Case(
        [SLOW_SERVER, "kubectl expose pod x --port 80", "run 5s", "load service/default/x 100", "run 40s"],
        "probe failed",
        "kubectl get events --field-selector reason=Unhealthy",
    ),
    "hey keeps its connections": Case(
        [
            "kubectl run web --image nginx --port 80 --expose",
            "run 5s",
            "kubectl run x --image williamyeh/hey --restart Never -- -z 5s -c 1 -q 5 http://web",
        ],
        "kept until",
        "kubectl logs x",
    ),
    "a conflicting preemptionPolicy is refused": Case(
        [], "PreemptionPolicy (Never) must not", pod(spec={"preemptionPolicy": "Never"})
    ),
    "hostnameOverride is refused on the node's network": Case(
        [], "when hostNetwork is true", pod(spec={"hostnameOverride": "a", "hostNetwork": True})
    ),
    "a dual-stack Service is refused": Case(
        [], "not configured for dual-stack", service(ipFamilyPolicy="RequireDualStack")
    ),
    "an IPv6 cluster IP is refused": Case([], "is invalid", service(clusterIPs=["10.96.7.7", "fd00::1"])),
    "the kubelet checks the operating system": Case([pod(spec={"os": {"name": "windows"}})], "PodOSNotSupported"),
    "the kubelet checks node affinity": Case(
        [pod(spec={"nodeName": "worker-1", "affinity": AFFINITY})], "NodeAffinity"
    ),
    "the kubelet checks a volume's node affinity": Case(volume_elsewhere(), "NodeAffinity check failed", EVENTS),
    "a read-only volume takes no mount point": Case([NESTED_MOUNTS], "read-only file system", EVENTS),
    "a working directory must be absolute": Case([pod(workingDir="app")], "Cwd must be an absolute path", EVENTS),
    **{
        f"a Pod does not start with {limit} of memory": Case(
            [pod("busybox", command=["tail", "/dev/zero"], resources={"limits": {"memory": limit}})],
            "ContainerCreating",
            CONTAINER_STATUSES,
        )
        for limit in ("2Mi", "128m")
    },
    "a Pod does not wait for an unused volume": Case(
        [pod(spec={"volumes": [{"name": "v", "configMap": {"name": "a"}}]})], "1/1"
    ),
    "an evicted Pod that exits with 0 succeeds": Case(
        [pod(), "run 5s", "exhaust node/worker-1 memory"],
        "Succeeded",
        "kubectl get pod x -o jsonpath='{.status.phase} {.status.reason}'",
    ),
    "a container that a probe kills restarts at once": Case(
        [pod(livenessProbe={"tcpSocket": {"port": 81}}), "run 20s"], "Running"
    ),
    "WordPress needs a login": Case(
        [
            "kubectl run db --image mysql:8.4 --env MYSQL_ROOT_PASSWORD=secret --port 3306 --expose",
            "kubectl run x --image wordpress --env WORDPRESS_DB_HOST=db --port 80 --expose",
            "kubectl run client --image nginx",
        ],
        "Error establishing",
        "kubectl exec client -- curl -s x",
    ),
    "kube-proxy needs time to write its rules": Case(
        [],
        "rules: 0",
        "kubectl create service clusterip x --tcp=80; sleep 0.2;"
        " echo rules: $(ssh worker-1 sudo iptables-save | grep -c default/x)",
        profile="realistic",
    ),
}


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_the_cluster_behaves_as_kubernetes_does(case):
    script = "".join(f"> {line}\n" for line in ["run 5s", *case.setup, "run 25s"])
    with VirtualCluster.create(Beginning(1, 1, case.profile, ()), 1, START) as cluster:
        cluster.play(read_script("case", script))
        assert case.expected in cluster.shell(case.command).output
