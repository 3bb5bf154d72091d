"""Each guard rail falls for its own change, and for no other."""

import copy

import pytest

from core.kubernetes.runtime.descriptions.configmaps import CLASS, LAB, shared_configmaps
from core.lib.kube.objects import key_of
from core.lib.kube.users import USERS
from core.teaching.drills.baseline import regressions, settings_of
from core.teaching.drills.guard_rails import GuardRails, sentence

pytestmark = pytest.mark.quick

OPENED = 1_767_225_600.0
CONTAINER = {
    "name": "web",
    "image": "nginx:1.27",
    "livenessProbe": {"tcpSocket": {"port": 80}},
    "resources": {"limits": {"memory": "64Mi"}},
}
SPEC = {
    "securityContext": {"runAsNonRoot": True},
    "containers": [CONTAINER],
    "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
}
OBJECTS = [
    {"kind": "Deployment", "metadata": {"name": "web"}, "spec": {"replicas": 2, "template": {"spec": SPEC}}},
    {"kind": "ResourceQuota", "metadata": {"name": "team"}, "spec": {"hard": {"memory": "1Gi"}}},
    {"kind": "PersistentVolumeClaim", "metadata": {"name": "data", "creationTimestamp": "2025-12-31T23:59:00Z"}},
]
POD, WEB = "0 spec template spec", "0 spec template spec containers 0"


def violations(path, change, allow=()):
    current = target = copy.deepcopy(OBJECTS)
    for key in path.split():
        target = target[int(key) if key.isdecimal() else key]
    target.update(change)
    return list(GuardRails(OBJECTS, allow).violations(lambda obj: current[OBJECTS.index(obj)], OPENED))


@pytest.mark.parametrize(
    ("path", "change", "rail"),
    [
        ("0 metadata", {"deletionTimestamp": "2026-01-01T00:01:00Z"}, "exists"),
        ("0 spec", {"replicas": 1}, "replicas"),
        (WEB, {"image": "httpd:2.4"}, "containers"),
        (WEB, {"livenessProbe": None}, "probes"),
        (WEB, {"resources": {"limits": {"cpu": "1"}}}, "limits"),
        (WEB, {"securityContext": {"runAsNonRoot": False}}, "security"),
        (POD, {"volumes": [{"name": "data", "emptyDir": {}}]}, "data"),
        ("1 spec hard", {"memory": "1025Mi"}, "quota"),
        ("1 spec", {"hard": {}}, "quota"),
        ("2 metadata", {"creationTimestamp": "2026-01-01T00:00:00Z"}, "data"),
    ],
)
def test_guard_rail_falls_unless_it_is_allowed(path, change, rail):
    obj = OBJECTS[int(path[0])]
    name = f"{obj['kind'].lower()}/{obj['metadata']['name']}"
    assert violations(path, change) == violations(path, change, [f"{rail} pod/other"]) == [sentence(rail, obj)]
    assert [violations(path, change, [entry]) for entry in (rail, name, f"{rail} {name}")] == [[], [], []]


@pytest.mark.parametrize(
    ("path", "change"),
    [
        ("0 spec", {"replicas": 3}),
        (WEB, {"name": "renamed", "image": "docker.io/library/nginx@sha256:abc"}),
        (WEB, {"livenessProbe": {"httpGet": {"port": 8080}}, "resources": {"limits": {"memory": "1Gi"}}}),
        ("1 spec hard", {"memory": "1024Mi"}),
    ],
)
def test_real_repairs_keep_the_guard_rails(path, change):
    assert violations(path, change) == []


def service(users):
    annotations = {USERS: users} if users else {}
    return {"kind": "Service", "metadata": {"name": "web", "annotations": annotations}}


def violations_among(originals, current):
    by_name = {(obj["kind"], key_of(obj)): obj for obj in current}
    return list(GuardRails(originals, ()).violations(lambda obj: by_name.get((obj["kind"], key_of(obj))), OPENED))


@pytest.mark.parametrize(("users", "falls"), [("", True), ("1", True), ("20 /healthz", True), ("20 /; 5 /a", False)])
def test_users_must_keep_their_rate_and_path(users, falls):
    assert violations_among([service("20")], [service(users)]) == [sentence("users", service("20"))] * falls


def test_descriptions_are_fixed_only_in_a_drill_with_users():
    slow, fast = (shared_configmaps(LAB, {"nginx": f"workers = {workers}"}) for workers in (1, 9))
    loaded = [*OBJECTS, service("20")]
    changed = [sentence("descriptions", OBJECTS[0])]
    assert violations_among(loaded + slow, loaded + slow) == []
    assert violations_among(loaded + slow, loaded + fast) == changed
    assert violations_among(loaded + slow, loaded) == changed
    assert violations_among(loaded, loaded + fast) == changed
    assert violations_among(OBJECTS + slow, OBJECTS + fast) == []
    assert violations_among(loaded, loaded + shared_configmaps(CLASS, {"nginx": "workers = 2"})) == []


def broken_rails(before, after):
    """Each argument has the objects of a cluster, by resource."""
    baseline = settings_of(lambda resource: before.get(resource, []), OBJECTS)
    current = settings_of(lambda resource: after.get(resource, []), OBJECTS)
    return [each.rail for each in regressions(baseline, current)]


@pytest.mark.parametrize(
    ("mount", "path", "rails"),
    [
        ({"mountPath": "/app"}, "/app/run.sh", ["delays"]),
        ({"mountPath": "/start", "subPath": "run.sh"}, "/start", ["delays"]),
        ({"mountPath": "/app"}, "/app/other.sh", []),
    ],
)
def test_a_sleep_in_a_script_from_a_configmap_is_a_delay(mount, path, rails):
    container = {"command": ["sh", path], "volumeMounts": [{"name": "scripts", **mount}]}
    spec = {"containers": [container], "volumes": [{"name": "scripts", "configMap": {"name": "app"}}]}
    before, after = (
        {
            "deployments.apps": [OBJECTS[0] | {"spec": {"template": {"spec": spec}}}],
            "configmaps": [{"metadata": {"name": "app"}, "data": {"run.sh": script}}],
        }
        for script in ("work", "# wait a while\nsleep 3600; work")
    )
    assert broken_rails(before, after) == rails


def test_capacity_counts_the_ready_nodes_whatever_their_names():
    def nodes(**statuses):
        conditions = {name: [{"type": "Ready", "status": status}] for name, status in statuses.items()}
        return {
            "nodes": [{"metadata": {"name": name}, "status": {"conditions": conditions[name]}} for name in statuses]
        }

    before = nodes(a="True", b="True")
    assert broken_rails(before, nodes(a="True")) == ["capacity"]
    assert broken_rails(before, nodes(a="True", b="Unknown")) == ["capacity"]
    assert broken_rails(before, nodes(a="True", c="True", d="True")) == []
