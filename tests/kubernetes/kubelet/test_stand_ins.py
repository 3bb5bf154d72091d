"""The settings of stand-ins in a whole cluster."""

import json
import shlex
from contextlib import contextmanager

import pytest
import yaml

from core.analysis.references.stand_ins import infer
from core.lib.kube.pods import container_statuses, is_ready
from core.lib.kube.stand_ins import CONFIGMAP, Call, StandIn, configmaps_of, entry_for
from core.teaching.drills.tampering.protection import overrides_in
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.history_scripts.capture import capture
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.kubernetes.own_application import database, deployment, manifest, service
from tests.support.teaching.links import link_of, opened

pytestmark = pytest.mark.django_db(transaction=True)

START = 1_800_000_000.0
CLIENT = deployment("client", "curlimages/curl", command=["sleep", "infinity"])
UNREACHABLE = StandIn(calls=(Call("tcp://db:5432"),))


@contextmanager
def running(*objects):
    with VirtualCluster.create(Beginning(1, 1, "instant", ()), 1, START) as cluster:
        created = sorted((*objects, CLIENT), key=lambda obj: obj["kind"] != "ConfigMap")
        cluster.shell("kubectl apply -f -", yaml.safe_dump_all(created))
        cluster.run(15)
        yield cluster


def kubectl(cluster, line, seconds=0):
    output = cluster.shell(f"kubectl {line}").output
    cluster.run(seconds)
    return output


def get(cluster, url):
    return kubectl(cluster, f"exec deploy/client -- curl -sS -m 8 -w %{{http_code}} {url}")


def store(cluster, key, text, seconds=3):
    patch = shlex.quote(json.dumps({"data": {key: text}}))
    return kubectl(cluster, f"-n kube-public patch cm {CONFIGMAP} --type=merge -p {patch}", seconds)


def pod_of(cluster, name):
    return next(pod for pod in cluster.all("pods") if pod["metadata"]["name"].startswith(f"{name}-"))


def status_of(cluster, name):
    return container_statuses(pod_of(cluster, name))["app"]


def test_a_failure_spreads_to_the_front_end_but_not_to_probes():
    probes = {
        "livenessProbe": {"httpGet": {"port": 8080, "httpHeaders": [{"name": "User-Agent", "value": "mine"}]}},
        "readinessProbe": {"exec": {"command": ["wget", "-qO-", "localhost:8080"]}},
    }
    objects = [
        *(deployment("front", port=80), service("front", 80, type="NodePort")),
        *(deployment("api", port=8080, env={"DB_HOST": "db"}, **probes), service("api", 8080), *database()),
    ]
    with running(*objects, *configmaps_of(*infer(objects))) as cluster:
        assert get(cluster, "front").endswith("200")
        kubectl(cluster, "scale deploy/db --replicas=0", 60)
        assert get(cluster, "front") == "call to http://api:8080 failed: 500 Internal Server Error\n500"
        assert "call to tcp://db:5432 failed" in get(cluster, "api:8080")
        assert is_ready(pod_of(cluster, "api"))
        assert status_of(cluster, "api")["restartCount"] == 0
        kubectl(cluster, "scale deploy/db --replicas=1", 15)
        for change, expected in (
            ("DB_HOST=dbb", "no such host"),
            ("DB_HOST-", "holds no address"),
            ("DB_HOST=db", "200"),
        ):
            kubectl(cluster, f"set env deploy/api {change}", 20)
            assert expected in get(cluster, "api:8080")


def test_every_way_to_start_a_server_makes_the_calls_and_a_job_ends():
    commands = [
        ["node", "server.js"],
        ["npm", "start"],
        ["python", "app.py"],
        ["java", "-jar", "/app.jar"],
        ["./start.sh"],
        ["sh", "-c", "python manage.py migrate && gunicorn app:app"],
    ]
    names = [f"app{number}" for number in range(len(commands))]
    objects = [deployment(name, "acme/api:1", 80, command=each) for name, each in zip(names, commands, strict=True)]
    job = {"containers": [{"name": "app", "image": "acme/api:1"}], "restartPolicy": "Never"}
    objects += [
        *(service(name, 80) for name in names),
        manifest("batch/v1", "Job", "once", spec={"template": {"spec": job}}),
    ]
    settings = {f"Deployment/default/{name}": {"app": UNREACHABLE} for name in names}
    with running(*objects, *configmaps_of(settings, ())) as cluster:
        assert [get(cluster, name)[-3:] for name in names] == ["500"] * len(names)
        assert pod_of(cluster, "once")["status"]["phase"] == "Succeeded"


def test_new_calls_apply_at_once_and_other_settings_restart_the_container():
    api = deployment("api", port=80, resources={"limits": {"memory": "100Mi"}})
    with running(api, service("api", 80, 3000), *configmaps_of({}, ["unused:1"])) as cluster:

        def change(seconds=3, **settings):
            store(cluster, "Deployment.default.api", entry_for({"app": StandIn(**settings)}), seconds)

        assert get(cluster, "api").count("Failed to connect")
        change(ports=(3000,), start_seconds=20)
        assert get(cluster, "api").count("Failed to connect")
        cluster.run(20)
        assert get(cluster, "api").endswith("200")
        change(ports=(3000,), start_seconds=20, calls=UNREACHABLE.calls)
        assert (get(cluster, "api")[-3:], status_of(cluster, "api")["restartCount"]) == ("500", 1)
        change(40, ports=(3000,), memory=200)
        assert status_of(cluster, "api")["lastState"]["terminated"]["reason"] == "OOMKilled"
        change(ports=(3000,), memory=50)
        assert get(cluster, "api").endswith("200")
        warning = store(cluster, "Deployment.default.api", '{"app": {"ports": [0]}}')
        assert "Warning: cluster-viz: the entry Deployment.default.api is invalid" in warning


def test_assumed_images_start_without_a_back_off_and_fail_a_drills_check():
    objects = [
        deployment("local", "shop-api:dev"),
        deployment("never", "shop-web", imagePullPolicy="Never"),
        deployment("private", "1.dkr.ecr.eu-west-1.amazonaws.com/shop:1"),
    ]
    names = "local", "never", "private"
    with running(*objects) as cluster:
        cluster.run(100)
        assert not any(is_ready(pod_of(cluster, name)) for name in names)
        kubectl(cluster, f"-n kube-public create cm {CONFIGMAP}")
        store(cluster, "images", "\n".join(infer(objects).images))
        assert all(is_ready(pod_of(cluster, name)) for name in names)
        assert "already present on machine" in kubectl(cluster, "describe pod -l app=never")
        assert [each.undo.new for each in overrides_in(cluster, objects) if each.undo] == [None]
        kubectl(cluster, f"-n kube-public delete cm {CONFIGMAP}", 3)
        assert sum(each.is_violation for each in overrides_in(cluster, objects)) == len(names)
        cluster.run(10)
        assert status_of(cluster, "local")["state"]["waiting"]["reason"] in ("ErrImagePull", "ImagePullBackOff")


def test_a_link_and_a_saved_drill_keep_the_settings():
    objects = [deployment("api", "shop-api:dev", 80, {"DB_HOST": "db"}), service("api", 80), *database()]
    [settings] = configmaps_of(*infer(objects))
    with running(*objects, settings) as cluster:
        link, state = link_of(cluster), cluster.state()
    assert [obj["data"] for obj in capture(state).objects if obj["kind"] == "ConfigMap"] == [settings["data"]]
    with opened(link) as copy:
        kubectl(copy, "scale deploy/db --replicas=0", 20)
        assert "call to tcp://db:5432 failed" in get(copy, "api")
