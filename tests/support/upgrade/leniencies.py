"""Cases that show the effect of each leniency."""

import json
from typing import NamedTuple

from core.lib.kube import leniencies

ADMISSION = "admissionregistration.k8s.io/v1"
PODS = "kubectl get pods"
UNKNOWN = "example.com/api:1"

AGNHOST = "kubectl run x --image registry.k8s.io/e2e-test-images/agnhost:2.53 --port 443 --expose -- webhook"
APPARMOR = {"annotations": {"container.apparmor.security.beta.kubernetes.io/c": "localhost/own"}}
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


def sysctl(name, value):
    return pod(spec={"securityContext": {"sysctls": [{"name": name, "value": value}]}})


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
    """After `setup`, `command` prints `lenient` with the leniency, and `strict` without it."""

    leniency: leniencies.Leniency
    setup: list[str]
    strict: str
    lenient: str = "1/1"
    command: str = PODS
    profile: str = "instant"


OWN_SELECTOR = {
    "selector": {"matchLabels": {"app": "other"}},
    "template": {"spec": pod_spec() | {"restartPolicy": "Never"}},
}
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
CASES = [
    Case(
        leniencies.WEBHOOK_CERTIFICATES,
        [AGNHOST, "run 10s", webhook("CREATE", "configmaps")],
        "unknown authority",
        "created",
        "kubectl create configmap a",
    ),
    Case(leniencies.WEBHOOK_CERTIFICATES, [f"{AGNHOST} --tls-cert-file=/absent"], "0/1"),
    Case(
        leniencies.CONNECT_ADMISSION,
        [pod(), webhook("*", "pods/exec")],
        "failed calling webhook",
        "inside",
        "kubectl exec x -- echo inside",
    ),
    Case(leniencies.JOB_SELECTORS, [], "is invalid", "created", create("batch/v1", "Job", spec=OWN_SELECTOR)),
    Case(leniencies.SYSCTLS, [sysctl("net.core.somaxconn", "1024")], "SysctlForbidden"),
    Case(leniencies.SYSCTLS, [sysctl("net.ipv4.ip_unprivileged_port_start", "low")], "0/1"),
    Case(
        leniencies.RUNTIME_HANDLERS,
        [create("node.k8s.io/v1", "RuntimeClass", handler="runsc"), pod(spec={"runtimeClassName": "x"})],
        "0/1",
    ),
    Case(leniencies.APPARMOR_ANNOTATIONS, [pod(metadata=APPARMOR)], "CreateContainerError"),
    Case(leniencies.GNU_OPTIONS, [pod("busybox", command=["tail", "--follow", "/dev/null"])], "0/1"),
    Case(
        leniencies.PING,
        [pod("busybox", command=["sleep", "999"], securityContext={"runAsUser": 1000})],
        "permission denied",
        "1 packets received",
        "kubectl exec x -- ping -c1 127.0.0.1",
    ),
    Case(
        leniencies.STATIC_POD_ORDER,
        [static_pod("x.yaml", "nginx"), static_pod("x.yaml.bak", "httpd")],
        "httpd",
        "nginx",
        "kubectl get pod x-worker-1 -o jsonpath='{.spec.containers[0].image}'",
    ),
    *(
        Case(leniencies.IMAGE_NAMES, [pod(image)], "0/1")
        for image in ("acme/private-app:1", "registry.invalid/api:1", "acme/api:99.0")
    ),
    Case(
        leniencies.IMAGE_CONTENTS, [pod(UNKNOWN, readinessProbe={"httpGet": {"port": 80, "path": "/missing"}})], "0/1"
    ),
    Case(leniencies.IMAGE_CONTENTS, [pod(UNKNOWN, command=["find-missing"])], "0/1"),
    Case(leniencies.ENDLESS_JOBS, [f"kubectl create job x --image {UNKNOWN}"], "Completed"),
    Case(
        leniencies.CAPACITY,
        [SLOW_SERVER, "kubectl expose pod x --port 80", "run 5s", "load service/default/x 100", "run 40s"],
        "probe failed",
        "No resources found",
        "kubectl get events --field-selector reason=Unhealthy",
    ),
    Case(
        leniencies.HEY_CONNECTIONS,
        [
            "kubectl run web --image nginx --port 80 --expose",
            "run 5s",
            "kubectl run x --image williamyeh/hey --restart Never -- -z 5s -c 1 -q 5 http://web",
        ],
        "kept until",
        "one for each request",
        "kubectl logs x",
    ),
    *(
        Case(leniencies.FIELD_CHECKS, [], error, "created", command)
        for error, command in (
            ("PreemptionPolicy (Never) must not", pod(spec={"preemptionPolicy": "Never"})),
            ("when hostNetwork is true", pod(spec={"hostnameOverride": "a", "hostNetwork": True})),
            ("not configured for dual-stack", service(ipFamilyPolicy="RequireDualStack")),
            ("is invalid", service(clusterIPs=["10.96.7.7", "fd00::1"])),
        )
    ),
    Case(leniencies.KUBELET_ADMISSION, [pod(spec={"os": {"name": "windows"}})], "PodOSNotSupported"),
    Case(leniencies.KUBELET_ADMISSION, [pod(spec={"nodeName": "worker-1", "affinity": AFFINITY})], "NodeAffinity"),
    Case(leniencies.VOLUME_NODE_AFFINITY, volume_elsewhere(), "ContainerCreating"),
    Case(leniencies.CONTAINER_SETUP, [NESTED_MOUNTS], "0/1"),
    Case(leniencies.CONTAINER_SETUP, [pod(workingDir="app")], "error", "/app", "kubectl exec x -- pwd"),
    *(
        Case(
            leniencies.CONTAINER_SETUP,
            [pod("busybox", command=["tail", "/dev/zero"], resources={"limits": {"memory": limit}})],
            "ContainerCreating",
            "OOMKilled",
            "kubectl get pod x -o jsonpath='{.status.containerStatuses}'",
        )
        for limit in ("2Mi", "128m")
    ),
    Case(leniencies.UNUSED_VOLUMES, [pod(spec={"volumes": [{"name": "v", "configMap": {"name": "a"}}]})], "1/1", "0/1"),
    Case(
        leniencies.EVICTED_STATUS,
        [pod(), "run 5s", "exhaust node/worker-1 memory"],
        "Succeeded",
        "Failed Evicted",
        "kubectl get pod x -o jsonpath='{.status.phase} {.status.reason}'",
    ),
    Case(
        leniencies.CLOSED_PROBE_PORTS,
        [pod(UNKNOWN, ports=[{"containerPort": 8080}], readinessProbe={"httpGet": {"port": 8081}})],
        "1/1",
        "0/1",
    ),
    Case(
        leniencies.PROBE_BACKOFF,
        [pod(livenessProbe={"tcpSocket": {"port": 81}}), "run 20s"],
        "Running",
        "CrashLoopBackOff",
    ),
    Case(
        leniencies.DATABASE_LOGINS,
        [
            "kubectl run db --image mysql:8.4 --env MYSQL_ROOT_PASSWORD=secret --port 3306 --expose",
            "kubectl run x --image wordpress --env WORDPRESS_DB_HOST=db --port 80 --expose",
            "kubectl run client --image nginx",
        ],
        "Error establishing",
        "stand-in server",
        "kubectl exec client -- curl -s x",
    ),
    Case(
        leniencies.PROXY_LATENCY,
        [],
        "rules: 0",
        "rules: 1",
        "kubectl create service clusterip x --tcp=80; sleep 0.2;"
        " echo rules: $(ssh worker-1 sudo iptables-save | grep -c default/x)",
        profile="realistic",
    ),
]
