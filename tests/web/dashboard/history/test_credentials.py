"""A recording holds no credential, wherever a manifest or a program puts it."""

import re

import orjson
import pytest

from core.lib.language import LANGUAGES, speaking
from core.models import Cluster
from core.web.dashboard.recording.messages import shareable
from core.web.dashboard.recording.page import content_of
from core.web.dashboard.recording.period import period_of
from tests.support.hostile.samples import HOOK
from tests.support.upgrade.clusters import run
from tests.support.world import World

SECRET = "Zq7"  # too short to search for; no name, UID or hash has a capital Z
ECHO = ["sh", "-c", "echo $WORD | tee /dev/termination-log; exit 1"]
ACTIONS = {
    "path": {"httpGet": {"port": 81, "path": f"/h?token={SECRET}"}},
    "host": {"httpGet": {"port": 81, "host": f"{SECRET}.example"}},
    "header": {"httpGet": {"port": 80, "path": "/no", "httpHeaders": [{"name": "Authorization", "value": SECRET}]}},
    "missing": {"exec": {"command": [f"login -p {SECRET}"]}},
    "slow": {"exec": {"command": ["sh", "-c", f"sleep 3 # {SECRET}"]}},
    "output": {"exec": {"command": ECHO}},
}
CONTAINERS = {
    **{f"probe-{name}": {"readinessProbe": action, "livenessProbe": action} for name, action in ACTIONS.items()},
    **{f"hook-{name}": {"lifecycle": {"postStart": action}} for name, action in ACTIONS.items()},
    "command": {"command": [f"redis-server --requirepass {SECRET}"]},
    "args": {"image": "busybox", "args": [f"--password={SECRET}"]},
    "termination": {"command": ECHO},
    "log": {"command": ["sh", "-c", "echo $WORD; exit 1"], "terminationMessagePolicy": "FallbackToLogsOnError"},
    "image": {"image": f"https://ada:{SECRET}@registry.example/app"},
    "client": {"command": ["sh", "-c", "while sleep 1; do curl -u a:$WORD web/$WORD?key=$WORD; done"]},
    "web": {},
}


def create(world, resource, name, **content):
    world.create(resource, {"metadata": {"name": name, "namespace": "default", "labels": {"app": name}}, **content})


def leaking_world():
    world = World(members=1, workers=1)
    Cluster.objects.update(watched_until=2.0**40)
    world.host.cluster.reread()
    create(world, "secrets", "word", stringData={"WORD": SECRET})
    create(world, "services", "web", spec={"selector": {"app": "web"}, "ports": [{"port": 80}]})
    usual = {"name": "main", "image": "nginx", "envFrom": [{"secretRef": {"name": "word"}}]}
    for name, fields in CONTAINERS.items():
        create(world, "pods", name, spec={"containers": [usual | fields]})
    about = {"kind": "Pod", "namespace": "default", "name": "web"}
    create(world, "events", "own", involvedObject=about, type="Warning", reason="Login", message=f"tried {SECRET}")
    rules = [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]
    hook = HOOK | {"clientConfig": {"url": f"https://hook.example/{SECRET}"}, "rules": rules}
    configuration = {"metadata": {"name": "hook"}, "webhooks": [hook]}
    world.create("validatingwebhookconfigurations.admissionregistration.k8s.io", configuration)
    template = {"metadata": {"labels": {"app": "denied"}}, "spec": {"containers": [usual]}}
    create(
        world, "replicasets.apps", "denied", spec={"selector": {"matchLabels": {"app": "denied"}}, "template": template}
    )
    run(world, 35)
    return world


@pytest.mark.django_db(transaction=True)
def test_recording_explains_failures_without_their_credentials():
    world = leaking_world()
    quoting = {each["involvedObject"]["name"] for each in world.all("events") if SECRET in each.get("message", "")}
    assert quoting >= {"probe-path", "probe-output", "probe-slow", "command", "args", "image", "denied", "web"}
    for code in LANGUAGES:
        with speaking(code):
            content = content_of(period_of(world.cluster, "", ""))
        text = orjson.dumps(content).decode()
        assert set(re.findall(f".{{90}}{SECRET}", text)) == set()
        assert '"k":"reconcile"' in text
        for part in ("batches", "explanations"):
            for kept in ("connection refused", "executable file not found", "failed calling webhook"):
                assert kept in str(content[part])


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        ("Scaled up replica set web-5d from 1 to 2", None),
        ("0/3 nodes are available: 3 Insufficient cpu.", None),
        ('Error: secret "db" not found', None),
        ('Readiness probe failed: secret "pw" not found', "Readiness probe failed: ••• not found"),
        ('Liveness probe failed: Get "/?t=1": connection refused', "Liveness probe failed: •••: connection refused"),
        ("Created pod: web with the password\n1", "Created pod: web •••"),
        ("!", "•••"),
    ],
)
def test_only_known_text_stays(message, expected):
    assert shareable(message) == (expected or message)
