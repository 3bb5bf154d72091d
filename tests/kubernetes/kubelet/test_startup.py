"""What a pod reports while it starts, and the variables that database images need."""

import base64

import pytest

from tests.support.kubernetes.kubelet.pods import container, events, make_pod, messages, ready, sh, status
from tests.support.world import World

pytestmark = pytest.mark.django_db

UNINITIALIZED = "Database is uninitialized"
DATABASES = [
    # image, variables, a part of the error ("": it starts)
    ("mysql:8.4", {"MYSQL_ROOT_PASSWORD_FILE": "/run/secrets/db/password"}, ""),
    ("mysql:8.4", {"MYSQL_ROOT_PASSWORD_FILE": "/var/run/secrets/db/password"}, ""),
    ("mysql:8.4", {"MYSQL_ROOT_PASSWORD_FILE": "/run/secrets/db/typo"}, "No such file or directory"),
    ("mysql:8.4", {"MYSQL_ROOT_PASSWORD_FILE": "/etc/elsewhere"}, "No such file or directory"),
    ("mysql:8.4", {"MYSQL_ROOT_PASSWORD_FILE": "/run/secrets/db/empty"}, UNINITIALIZED),
    ("mysql:8.4", {"MYSQL_ROOT_PASSWORD": "x", "MYSQL_ROOT_PASSWORD_FILE": "/x"}, "are set (but are exclusive)"),
    ("mysql:8.4", {"MYSQL_ROOT_PASSWORD": "x", "MYSQL_USER": "root"}, "cannot be used for the root user"),
    ("mariadb:11", {"MARIADB_RANDOM_ROOT_PASSWORD": "1"}, ""),
    ("mariadb:11", {"MYSQL_ALLOW_EMPTY_PASSWORD": "1"}, ""),
    ("mariadb:11", {"MYSQL_ROOT_PASSWORD_FILE": "/run/secrets/db/password"}, ""),
    ("mariadb:11", {"MARIADB_ROOT_PASSWORD_HASH": "*0", "MYSQL_ROOT_PASSWORD": "x"}, "Cannot specify"),
    ("mariadb:11", {}, UNINITIALIZED),
    ("postgres:16", {"POSTGRES_PASSWORD_FILE": "/run/secrets/db/password"}, ""),
    ("postgres:16", {"POSTGRES_HOST_AUTH_METHOD": "trust"}, ""),
    ("postgres:16", {"POSTGRES_HOST_AUTH_METHOD": "md5"}, UNINITIALIZED),
    ("mongo:7", {}, ""),
    ("mongo:7", {"MONGO_INITDB_ROOT_USERNAME": "u"}, "both must be specified"),
    ("influxdb:2", {"DOCKER_INFLUXDB_INIT_MODE": "setup"}, "missing parameter"),
]


def test_database_images_check_their_variables():
    world = World(workers=1)
    data = {"password": base64.b64encode(b"secret").decode(), "empty": ""}
    world.create("secrets", {"metadata": {"name": "db", "namespace": "default"}, "data": data})
    spec = {"restartPolicy": "Never", "volumes": [{"name": "db", "secret": {"secretName": "db"}}]}
    more = {"volumeMounts": [{"name": "db", "mountPath": "/run/secrets/db"}]}
    more["terminationMessagePolicy"] = "FallbackToLogsOnError"
    for index, (image, variables, _) in enumerate(DATABASES):
        env = [{"name": name, "value": value} for name, value in variables.items()]
        world.create("pods", make_pod(f"db-{index}", image=image, spec=spec, env=env, **more))
    world.run(5)
    for index, (image, variables, error) in enumerate(DATABASES):
        message = container(world, f"db-{index}")["state"].get("terminated", {}).get("message", "")
        assert (ready(world, f"db-{index}"), error in message) == (not error, True), (image, variables, message)


def test_later_init_containers_wait_as_pod_initializing():
    world = World(workers=1)
    inits = [{"name": name, "image": "busybox", "command": ["sleep", "99"]} for name in "ij"]
    world.create("pods", make_pod(inits=inits))
    world.run(5)
    waiting = {"waiting": {"reason": "PodInitializing"}}
    assert status(world)["initContainerStatuses"][1]["state"] == container(world)["state"] == waiting


def test_a_missing_claim_is_reported_at_once():
    world = World(workers=1)
    world.create("pods", make_pod(spec={"volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "absent"}}]}))
    world.run(1)
    assert events(world) == ["FailedMount"]
    assert messages(world)[0].endswith('persistentvolumeclaims "absent" not found')


def test_a_downward_api_volume_gives_the_allocatable_amount_of_a_container_that_exists():
    world = World(workers=1)
    for name in ("c", "absent"):
        item = {"path": "cpu", "resourceFieldRef": {"containerName": name, "resource": "limits.cpu"}}
        spec = {"restartPolicy": "Never", "volumes": [{"name": "v", "downwardAPI": {"items": [item]}}]}
        mounts = [{"name": "v", "mountPath": "/v"}]
        world.create("pods", make_pod(name, command=sh("exit $(cat /v/cpu)"), spec=spec, volumeMounts=mounts))
    world.run(5)
    assert container(world, "c")["state"]["terminated"]["exitCode"] == 4
    assert messages(world, "absent") == ['MountVolume.SetUp failed for volume "v" : container absent not found']
