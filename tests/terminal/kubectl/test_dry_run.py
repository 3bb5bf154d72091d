"""The editor's dry run shows what Apply then stores."""

import re
from random import Random

import pytest

from core.lib.kube.go import yaml
from core.lib.kube.objects import Obj, clone
from core.lib.kube.timerecord import without_record
from core.terminal.kubectl.manifest.applying import NEEDS_ACCOUNT, Outcome, apply
from core.terminal.kubectl.manifest.serialization import Line, compared
from tests.support.soak import cases
from tests.support.web.dashboard.hand import client_of, kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

GENERATED = re.compile(
    r"(?<=kube-api-access-)\w{5}|[0-9a-f]{8}-[0-9a-f-]{27}|\b10\.\d+\.\d+\.\d+\b|(?<=nodePort: )\d+",
)
"""What the API server draws at random for a new object."""
LABELS = {"app": "shop"}
RBAC = "rbac.authorization.k8s.io/v1"
CLUSTER_KINDS = ("Namespace", "PersistentVolume", "StorageClass", "PriorityClass", "ClusterRole", "ClusterRoleBinding")
FIRST_WRITES = ("apply", "apply", "apply --server-side", "create", "create --save-config")


def some(random: Random, **fields: object) -> Obj:
    """Return a random subset of the fields."""
    return {name: value for name, value in fields.items() if random.random() < 0.6}


def texts(random: Random) -> Obj:
    return some(random, a=random.choice("xy"), b=random.choice("xy"), c="z")


def pod_spec(random: Random, **more: object) -> Obj:
    container = {"name": "app", "image": random.choice(["nginx:1.27", "nginx:1.28"])} | some(
        random,
        env=[{"name": name, "value": value} for name, value in texts(random).items()],
        resources={"limits": {"memory": random.choice(["64Mi", "0.5Gi"])}},
        ports=[{"containerPort": random.choice([80, 8080])}],
    )
    return {"containers": [container], **more} | some(random, nodeSelector={"disk": "ssd"})


def manifests(random: Random) -> list[Obj]:
    """Return one random object of each common kind. Each call uses the same names."""
    count = random.randint(2, 4)
    selector = {"matchLabels": LABELS}
    workload = {"selector": selector, "template": {"metadata": {"labels": LABELS}, "spec": pod_spec(random)}}
    scaled = workload | some(random, replicas=count, minReadySeconds=count)
    job = {"template": {"spec": pod_spec(random, restartPolicy="Never")}} | some(random, parallelism=count)
    ports = [{"name": f"p{port}", "port": port} for port in random.sample([80, 81, 82], 2)]
    backend = {"service": {"name": "shop", "port": {"number": 80}}}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": random.choice(["1Gi", "2Gi"])}}}
    scaler = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "shop"}, "maxReplicas": 5}
    rule = {"apiGroups": [""], "resources": ["pods"], "verbs": random.sample(["get", "list", "watch"], 2)}
    binding = {"roleRef": {"apiGroup": RBAC.partition("/")[0], "kind": "Role", "name": "shop"}}
    cluster_binding = {"roleRef": binding["roleRef"] | {"kind": "ClusterRole"}}
    volume = {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": f"{count}Gi"}, "hostPath": {"path": "/data"}}
    endpoints = [{"addresses": [f"192.0.2.{count}"]}]
    bodies = {
        "v1 Namespace": {},
        "v1 LimitRange": {"spec": {"limits": [{"type": "Container"} | some(random, default={"cpu": f"{count}00m"})]}},
        "v1 ResourceQuota": {"spec": {"hard": some(random, pods=str(count), secrets="9")}},
        "v1 ConfigMap": {"data": texts(random)},
        "v1 Secret": random.choice([{"stringData": texts(random)}, {"data": some(random, a="eA==", b="eQ==")}]),
        "v1 ServiceAccount": some(random, automountServiceAccountToken=False),
        "v1 Pod": {"spec": pod_spec(random, serviceAccountName="shop")},
        "v1 Service": {"spec": {"ports": ports} | some(random, selector=LABELS, type="NodePort")},
        "v1 PersistentVolumeClaim": {"spec": claim},
        "apps/v1 Deployment": {"spec": scaled | some(random, strategy={"type": "Recreate"})},
        "apps/v1 ReplicaSet": {"spec": scaled},
        "apps/v1 StatefulSet": {"spec": scaled | {"serviceName": "shop"}},
        "apps/v1 DaemonSet": {"spec": workload},
        "batch/v1 Job": {"spec": job},
        "batch/v1 CronJob": {"spec": {"schedule": f"{count} * * * *", "jobTemplate": {"spec": job}}},
        "autoscaling/v2 HorizontalPodAutoscaler": {"spec": scaler | some(random, minReplicas=count)},
        "policy/v1 PodDisruptionBudget": {
            "spec": {"selector": selector, random.choice(["minAvailable", "maxUnavailable"]): 1}
        },
        "networking.k8s.io/v1 Ingress": {"spec": {"defaultBackend": backend} | some(random, ingressClassName="a")},
        "networking.k8s.io/v1 NetworkPolicy": {"spec": {"podSelector": selector} | some(random, ingress=[{}])},
        f"{RBAC} Role": some(random, rules=[rule]),
        f"{RBAC} RoleBinding": binding | some(random, subjects=[{"kind": "ServiceAccount", "name": "shop"}]),
        f"{RBAC} ClusterRole": some(random, rules=[rule]),
        f"{RBAC} ClusterRoleBinding": cluster_binding | some(random, subjects=[{"kind": "User", "name": "shop"}]),
        "v1 PersistentVolume": {"spec": volume | some(random, persistentVolumeReclaimPolicy="Delete")},
        "storage.k8s.io/v1 StorageClass": {"provisioner": "example.com/a"} | some(random, allowVolumeExpansion=True),
        "scheduling.k8s.io/v1 PriorityClass": {"value": 100} | some(random, description="shop"),
        "discovery.k8s.io/v1 EndpointSlice": {"addressType": "IPv4", "endpoints": endpoints, "ports": ports},
    }
    built_in = [manifest(kind, clone(body), **some(random, labels=texts(random))) for kind, body in bodies.items()]
    return [*built_in, definition(random), manifest("example.com/v1 Kettle", {"spec": texts(random)})]


def definition(random: Random) -> Obj:
    """Return the CustomResourceDefinition of a Kettle, whose schema has a default."""
    fields = {name: {"type": "string"} for name in "abc"}
    fields["c"]["default"] = "default"
    schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": fields}}}
    spec = {
        "group": "example.com",
        "scope": "Namespaced",
        "names": {"kind": "Kettle", "plural": "kettles"} | some(random, shortNames=["kt"]),
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}],
    }
    header = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    return header | {"metadata": {"name": "kettles.example.com"}, "spec": spec}


def manifest(version_and_kind: str, body: Obj, **metadata: object) -> Obj:
    version, kind = version_and_kind.split()
    place = {"name": "shop"} if kind in CLUSTER_KINDS else {"name": "shop", "namespace": "shop"}
    return {"apiVersion": version, "kind": kind, "metadata": place | metadata, **body}


def text_of(*objects: Obj) -> str:
    return "---\n".join(map(yaml.dump, objects))


def masked(lines: tuple[Line, ...] | list[Line]) -> list[str]:
    return [GENERATED.sub("…", line.sign + line.text) for line in lines]


def shown(outcome: Outcome) -> tuple[object, ...]:
    return outcome.verdict, outcome.faults, outcome.conflicts, outcome.warnings, masked(outcome.lines)


def stored(world: World, outcome: Outcome) -> Obj | None:
    name = outcome.document.obj["metadata"]["name"]
    found = [obj for obj in world.all(outcome.document.row.name) if obj["metadata"]["name"] == name]
    return clone(without_record(found[0])) if found else None


@pytest.mark.parametrize("seed", cases(3, 100))
def test_dry_run_equals_what_apply_stores(seed: int) -> None:
    random, world = Random(seed), World(workers=0)
    client = client_of(world)
    is_new = seed % 3 == 0
    if not is_new:
        for obj in manifests(random):
            kubectl(world, f"{random.choice(FIRST_WRITES)} -f -", stdin=text_of(obj).encode())
        kubectl(world, "-n shop scale deployment shop --replicas=7")
        kubectl(world, "-n shop label configmap shop b=theirs --overwrite")
    for force in (False, True):
        text, revision = text_of(*manifests(random)), world.host.server.cache.revision
        tried = apply(client, text, is_try=True, force=force)
        assert world.host.server.cache.revision == revision
        before = [stored(world, each) for each in tried]

        applied = apply(client, text, force=force)
        assert {"created", "configured"} & {each.verdict for each in applied}
        if is_new and not force:  # so no kind escapes the comparison with an invalid manifest
            assert [each.faults for each in applied if each.verdict != "created"] == []
        for preview, outcome, old in zip(tried, applied, before, strict=True):
            assert shown(preview) == shown(outcome), preview.document.row.kind
            new = stored(world, preview)
            assert masked(preview.lines) == masked(compared(preview.document.row, old, new) if new else [])


def test_dry_run_counts_earlier_documents_against_a_quota() -> None:
    world = World(workers=0)
    quota = manifest("v1 ResourceQuota", {"spec": {"hard": {"secrets": "1"}}})
    secrets = [manifest("v1 Secret", {}, name=name) for name in ("first", "second")]
    tried = apply(client_of(world), text_of(manifest("v1 Namespace", {}), quota, *secrets), is_try=True)
    assert [each.verdict for each in tried] == ["created", "created", "created", "refused"]
    assert "exceeded quota" in tried[-1].faults[0].message


def test_dry_run_cannot_check_a_pod_that_needs_the_account_of_a_new_namespace() -> None:
    world = World(workers=0)
    pod = manifest("v1 Pod", {"spec": pod_spec(Random(0))})
    _, tried = apply(client_of(world), text_of(manifest("v1 Namespace", {}), pod), is_try=True)
    assert (tried.verdict, tried.warnings) == ("not known", (NEEDS_ACCOUNT,))


def test_dry_run_obeys_an_admission_policy_from_the_same_manifest() -> None:
    world, version = World(workers=0), "admissionregistration.k8s.io/v1"
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}
    policy = {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": "has(object.data)"}]}
    binding = {"policyName": "shop", "validationActions": ["Deny"]}
    text = text_of(
        manifest("v1 Namespace", {}),
        manifest(f"{version} ValidatingAdmissionPolicy", {"spec": policy}),
        manifest(f"{version} ValidatingAdmissionPolicyBinding", {"spec": binding}),
        manifest("v1 ConfigMap", {}, name="empty"),
        manifest("v1 ConfigMap", {"data": {"a": "x"}}),
    )
    tried = apply(client_of(world), text, is_try=True)
    assert [each.verdict for each in tried] == ["created", "created", "created", "refused", "created"]
    assert list(map(shown, tried)) == list(map(shown, apply(client_of(world), text)))
