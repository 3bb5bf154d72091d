"""Deploying manifests: what is assumed, what is refused, and which Services get users."""

import json

import pytest

from core.analysis.resilience.baseline.settling import objects_of
from core.analysis.resilience.manifests import BadInput
from core.simulator.jobs.runner import Runner
from tests.support.analysis.resilience.inputs.samples import PASSWORD, deployed, lines_with, manifest, web

pytestmark = pytest.mark.django_db

MOUNT = "volumeMounts: [{name: data, mountPath: /data}]"
CLAIM = "volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]"
ASSUMED = {
    "Secret db": ("env: [{name: A, valueFrom: {secretKeyRef: {name: db, key: a}}}]", ""),
    "ConfigMap settings": (MOUNT, "volumes: [{name: data, configMap: {name: settings, items: [{key: a, path: b}]}}]"),
    "ServiceAccount robot": ("", "serviceAccountName: robot"),
    "PriorityClass high": ("", "priorityClassName: high"),
    "label pool=a": ("", "nodeSelector: {pool: a}"),
    "label pool=b": ("", "nodeSelector: {pool: b}"),
    "tied to eu-1a": ("", "nodeSelector: {topology.kubernetes.io/zone: eu-1a}"),
    "tied to big": ("", "nodeName: big"),
    "label rack": (
        "",
        "topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]",
    ),
    "runtimeClassName": ("", "runtimeClassName: gvisor"),
    "example.com/gpu": ("resources: {limits: {example.com/gpu: 1}}", ""),
    "PersistentVolumeClaim files": (MOUNT, CLAIM % "files"),
    "its csi volume": (MOUNT, "volumes: [{name: data, csi: {driver: secrets.example.com}}]"),
    "its gcePersistentDisk volume": (MOUNT, "volumes: [{name: data, gcePersistentDisk: {pdName: a}}]"),
    "has /run/a.sock": (MOUNT, "volumes: [{name: data, hostPath: {path: /run/a.sock, type: Socket}}]"),
}
REFUSED = {
    "did you mean readinessProbe": (web("readinesProbe: {}"), 15),
    "must be of type": (web(replicas="many"), 5),
    "does not match template": (web().replace("labels: {app: web}", "labels: {app: other}"), 10),
    "no matches for kind": (web().replace("Deployment", "Deploymnet"), 2),
    "2000000000 Pods": (web(replicas=2_000_000_000), 5),
    "nothing to test": (web(replicas=0), 0),
}


def claim(name, mode="ReadWriteOnce", **fields):
    spec = {"accessModes": [mode], "resources": {"requests": {"storage": "1Gi"}}, **fields}
    return manifest("PersistentVolumeClaim", name, spec=spec)


def test_what_the_input_lacks_is_assumed_at_its_line():
    baseline = deployed({f"{n}.yaml": web(*fields, name=f"web-{n}") for n, fields in enumerate(ASSUMED.values())})
    assert len(baseline.services) == len(ASSUMED)
    for words, (_, pod) in ASSUMED.items():
        assert lines_with(baseline.assumptions, words) == [16 if pod else 15], words


def test_every_claim_is_bound():
    claims = {
        "fast": {"storageClassName": "fast"},
        "ceph": {"storageClassName": "standard"},
        "shared": {"mode": "ReadWriteMany"},
        "absent": {"volumeName": "absent", "storageClassName": ""},
        "given": {"volumeName": "given"},
    }
    files = {f"{name}.yaml": web(MOUNT, CLAIM % name, name=name) + claim(name, **each) for name, each in claims.items()}
    volume = {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}, "gcePersistentDisk": {"pdName": "a"}}
    files["volume.yaml"] = manifest("PersistentVolume", "given", spec=volume)
    files["class.yaml"] = manifest("StorageClass", "standard", "storage.k8s.io/v1", provisioner="rbd.csi.ceph.com")
    baseline = deployed(files)
    assert len(baseline.services) == len(claims)
    assert lines_with(baseline.assumptions, "StorageClass fast") == [35]


@pytest.mark.parametrize("words", REFUSED)
def test_an_input_without_a_valid_workload_is_refused_at_its_line(words):
    text, line = REFUSED[words]
    with pytest.raises(BadInput) as raised:
        deployed(text)
    assert lines_with(raised.value.problems, words) == [line]


@pytest.mark.parametrize("fields", [{"data": {"a": PASSWORD}}, {"stringData": {f"a:{PASSWORD}": ""}}, {PASSWORD: 1}])
def test_an_invalid_secret_is_not_quoted(fields):
    problems = deployed(web() + manifest("Secret", "db", **fields)).problems
    assert lines_with(problems, "Secret db is invalid")
    assert PASSWORD not in str(problems)


def test_the_output_of_helm_is_installed_as_helm_would():
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "busybox", "command": ["false"]}]}
    text = "# Source: web/templates/web.yaml\n" + web("unknown: 1").replace("apps/v1", "extensions/v1beta1")
    text += manifest("Pod", "test", metadata={"annotations": {"helm.sh/hook": "test"}}, spec=pod)
    text += manifest("Job", "migrate", "batch/v1", {"namespace": "shop"}, spec={"template": {"spec": pod}})
    text += manifest("Cluster", "db", "postgresql.cnpg.io/v1") + manifest("Certificate", "web", "cert-manager.io/v1")
    baseline = deployed(text)
    assert (baseline.workloads, baseline.services) == (("Deployment/shop/web",), ("shop/web",))
    assert [note.text.split(" needs")[0] for note in baseline.untested] == ["Cluster db"]
    for words in ("Namespace shop", "Helm hook", "field is ignored", "deployed as apps/v1", "Certificate web"):
        assert lines_with(baseline.assumptions, words), words


@pytest.mark.soak
def test_the_output_of_kubectl_get_gives_the_same_application():
    first = deployed(web(MOUNT, CLAIM % "data") + claim("data"))
    runner = Runner.restore(first.checkpoint)
    resources = [
        "pods",
        "services",
        "deployments.apps",
        "replicasets.apps",
        "endpoints",
        "configmaps",
        "nodes",
        "events",
    ]
    resources += ["persistentvolumes", "persistentvolumeclaims", "serviceaccounts", "namespaces"]
    items = [obj for resource in resources for obj in objects_of(runner, resource)]
    second = deployed(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}).replace('"10.', '"172.'))
    assert (second.workloads, second.services) == (("Deployment/default/web",), ("default/web",))
    assert len(Runner.restore(second.checkpoint).all("pods")) == 1


def test_the_cluster_is_large_enough():
    term = "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}"
    apart = f"affinity: {{podAntiAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: [{term}]}}}}"
    baseline = deployed(web("resources: {limits: {cpu: 6}}", apart, replicas=5), nodes=3)
    assert (baseline.start_incident, baseline.nodes, baseline.zones) == (None, 5, 3)


@pytest.mark.soak
def test_an_autoscaler_adds_no_replicas_for_invented_usage():
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    spec = {"scaleTargetRef": target, "maxReplicas": 9, "targetCPUUtilizationPercentage": 1}
    text = web("resources: {requests: {cpu: 1m}}", replicas=3)
    runner = Runner.restore(
        deployed(text + manifest("HorizontalPodAutoscaler", "web", "autoscaling/v1", spec=spec)).checkpoint
    )
    runner.run(120)
    assert len(runner.all("pods")) == 1


@pytest.mark.soak
def test_users_go_to_the_services_that_no_server_calls():
    files = {
        "web.yaml": web("readinessProbe: {httpGet: {path: /shop, port: 80}}"),
        "image.web.toml": 'ports = [80]\nresponses = [{path = "/shop", calls = [{url = "http://api/"}]}]',
        "api.yaml": web(name="api", image="acme/api:1"),
        "cache.yaml": web(name="cache", image="redis:7").replace("port: 80", "port: 6379"),
        "peers.yaml": web(name="peers", image="acme/peer:1") + "  clusterIP: None",
    }
    assert deployed(files).services == ("default/web",)
    assert deployed(files, services=("api",)).services == ("default/api",)
    with pytest.raises(BadInput, match="no Service shop; choose from: default/web"):
        deployed(web(), services=("shop",))


@pytest.mark.soak
def test_a_rate_that_overloads_the_application_is_lowered_and_listed():
    files = {"web.yaml": web("resources: {limits: {cpu: 1}}"), "image.web.toml": 'responses = [{cpu = "30ms"}]'}
    assert lines_with(deployed(files).assumptions, "cannot serve 50 requests per second. It gets 12.") == [18]
    assert lines_with(deployed(files, rate=60).untested, "It gets 15.") == [18]


def test_an_ingress_route_without_a_backend_is_a_problem():
    backends = {
        "sound": {"name": "web", "port": {"number": 80}},
        "name": {"name": "wbe", "port": {"number": 80}},
        "number": {"name": "web", "port": {"number": 8080}},
        "port-name": {"name": "web", "port": {"name": "http"}},
        "action": {"name": "redirect", "port": {"name": "use-annotation"}},
    }
    files = {
        f"{name}.yaml": manifest("Ingress", name, "networking.k8s.io/v1", spec={"defaultBackend": {"service": backend}})
        for name, backend in backends.items()
    }
    baseline = deployed({"web.yaml": web(), **files})
    assert {note.file for note in baseline.problems} == {"name.yaml", "number.yaml", "port-name.yaml"}
