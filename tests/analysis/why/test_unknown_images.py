"""An unknown image in a whole cluster: what works, what fails, and where the learner is told."""

import shlex

import pytest
import yaml

from core.kubernetes.runtime.descriptions.configmaps import SERVER, shared_configmaps
from core.web.dashboard.feed import compact
from core.web.dashboard.inspect.editor.panel import apply
from tests.support.analysis.why.asked import asked
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

IMAGE = "acme/ledger:1"
PROBE = {"readinessProbe": {"httpGet": {"port": 9999}}, "ports": [{"containerPort": 8080}]}


@pytest.fixture
def world():
    return World(members=1, workers=1)


def kubectl(world, line, **options):
    return run_kubectl(world, shlex.split(line), **options).output


def create_pod(world, name, *others, **container):
    containers = [{"name": "app", "image": IMAGE, **container}, *others]
    world.create("pods", {"metadata": {"name": name, "namespace": "default"}, "spec": {"containers": containers}})


def why(world, address):
    return asked(moment_of(world), address)[0]


def test_a_service_reaches_it_unless_it_contradicts_a_declared_port(world):
    assert f'Warning: cluster-viz does not know the image "{IMAGE}"' in kubectl(world, f"run open --image={IMAGE}")
    kubectl(world, f"run declared --image={IMAGE} --port=8080")
    assert "Warning" not in kubectl(world, "run client --image=busybox -- sleep 999")
    for name in ("open", "declared"):
        assert "Warning" not in kubectl(world, f"expose pod {name} --port=80 --target-port=3000")
    world.run(15)
    assert "this is a stand-in server" in kubectl(world, "exec client -- wget -qO- open")
    assert "Connection refused" in kubectl(world, "exec client -- wget -qO- declared")
    assert why(world, "service/default/open") == ""
    text = why(world, "service/default/declared")
    assert "does not open or close a port. [fails] The Service declared has targetPort 3000, but" in text
    assert text.endswith("the stand-in in its Pods is assumed to listen on 8080.")
    assert "a stand-in runs in its place" in why(world, "pod/default/open")
    cards = [compact.pod(world.get("pods", "default", name)) for name in ("open", "client")]
    assert [card.get("stand_in") for card in cards] == [True, None]


def test_kubectl_warns_of_a_stand_in_from_the_catalog(world):
    names = ["traefik", "wordpress", "registry", "redis", "perl", "python"]
    assert [name for name in names if "stand-in" in kubectl(world, f"run {name} --image={name}")] == names[:3]


def test_mistakes_fail_and_why_names_the_assumption(world):
    create_pod(world, "probe", **PROBE)
    create_pod(world, "options", **PROBE, args=["--leader-elect"])
    create_pod(world, "variable", **PROBE, env=[{"name": "HEALTH", "value": ":9999"}])
    create_pod(world, "command", command=["slep", "10"])
    create_pod(world, "tag", image="acme/ledger:does-not-exist")
    sleeper = {"name": "web", "image": "busybox", "command": ["sleep", "999"]}
    create_pod(
        world, "neighbor", sleeper | {"ports": [{"containerPort": 9999}]}, readinessProbe=PROBE["readinessProbe"]
    )
    kubectl(world, f"create job report --image={IMAGE}")
    world.run(20)
    ready = {pod["metadata"]["name"] for pod in world.all("pods") if compact.pod(pod)["dots"] in ("r", "rr")}
    assert ready == {"probe", "options", "variable"}
    assert "port 9999, which the container does not declare" in kubectl(world, "describe pod probe")
    assert "does not declare" not in kubectl(world, "describe pod variable")
    assert "That the image lacks the command is an assumption" in why(world, "pod/default/command")
    assert "This is an assumption, based on the image's name" in why(world, "pod/default/tag")
    assert world.get("jobs.batch", "default", "report")["status"]["succeeded"] == 1
    assert "does no real work" in why(world, "object/jobs.batch/default/report")


def test_the_offered_description_replaces_the_stand_in(world):
    create_pod(world, "before", ports=[{"containerPort": 81}])
    world.run(5)
    manifest = apply(moment_of(world), "image/default/before/app").rows["begin"]
    assert "Warning" not in kubectl(world, "apply -f -", stdin=manifest.encode())
    assert "Warning" not in kubectl(world, f"run after --image={IMAGE}")
    world.run(5)
    assert kubectl(world, "exec after -- wget -qO- localhost:81") == "Hello from after\n"
    assert why(world, "pod/default/after") == ""
    wrong = yaml.safe_load(manifest) | {"data": {"image.toml": "\nport = 81"}}
    assert "line 2: port is an unknown key" in kubectl(world, "apply -f -", stdin=yaml.dump(wrong).encode())


def test_why_says_that_a_cluster_has_only_known_images(world):
    for configmap in shared_configmaps(SERVER, {}, known_images_only=True):
        world.create("configmaps", configmap)
    create_pod(world, "refused")
    world.run(10)
    text = why(world, "pod/default/refused")
    assert "In this cluster, only images that are in the catalog or described exist" in text


def test_a_debug_container_does_not_make_its_pod_a_stand_in(world):
    kubectl(world, "run web --image=nginx")
    world.run(10)
    kubectl(world, "debug web --image=rockylinux:9 -- sleep 999")
    world.run(10)
    pod = world.get("pods", "default", "web")
    assert "running" in pod["status"]["ephemeralContainerStatuses"][0]["state"]
    assert "stand_in" not in compact.pod(pod)


def test_a_closed_target_port_beside_a_stand_in_lists_no_ports(world):
    sleeper = {"name": "web", "image": "busybox", "command": ["sleep", "999"], "ports": [{"containerPort": 9999}]}
    create_pod(world, "pair", sleeper)
    kubectl(world, "label pod pair app=pair")
    kubectl(world, "expose pod pair --port=9999")
    world.run(15)
    assert "targetPort 9999, but no process in its Pods listens on that port." in why(world, "service/default/pair")


def test_a_known_setup_command_creates_its_secret_as_the_service_account(world):
    run = "--image=quay.io/argoproj/argocd --restart=Never --command -- argocd admin redis-initial-password"
    kubectl(world, f"run denied {run}")
    world.run(10)
    assert "secrets is forbidden" in kubectl(world, "logs denied")
    kubectl(world, "create rolebinding edit --clusterrole=edit --serviceaccount=default:default")
    for name in ("first", "second"):
        kubectl(world, f"run {name} {run}")
    world.run(10)
    assert sorted(pod["status"]["phase"] for pod in world.all("pods", "default")) == [
        "Failed",
        "Succeeded",
        "Succeeded",
    ]
    assert world.get("secrets", "default", "argocd-redis")["data"]["auth"]
