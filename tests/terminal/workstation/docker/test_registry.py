"""How built images reach the nodes, and what runs in a Pod."""

import io
from contextlib import closing

import pytest

from core.models import Cluster, ImageRecord
from core.simulator.engine.history import forks
from core.simulator.engine.history.clusterfile import BadFile
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.lifecycle.checkpoint import take
from tests.support.terminal.workstation.docker.shell import Workstation
from tests.support.world import World

IMAGE = "registry.example.com/app:1"


def publish(shell, text, options="--push"):
    shell.build(f"FROM alpine\nRUN echo {text} > /version\nCMD cat /version; sleep 9999", f"-t {IMAGE} {options}")


def test_an_image_runs_only_after_its_push(shell):
    assert "stand-in" in shell.start_pod("early", IMAGE)
    publish(shell, "one", "")
    assert shell.start_pod("app", IMAGE) == "pod/app created\n"
    assert "was not pushed" in shell.status_of("app")["state"]["waiting"]["message"]
    shell.ok(f"docker push {IMAGE}; sleep 30")
    assert shell.ok("kubectl logs app") == "one\n"
    assert "StandIn" not in shell.ok("kubectl get pod app -o yaml")
    shell.start_pod("other", "registry.example.com/app:2")
    assert shell.status_of("other")["state"]["waiting"]["message"].endswith("not found")
    assert "denied" in shell.fails(f"docker tag {IMAGE} nginx; docker push nginx")


@pytest.mark.soak
def test_a_reused_tag_is_stale_until_the_node_pulls_again(shell):
    publish(shell, "one")
    shell.start_pod("first", IMAGE)
    pinned = shell.ok(f"docker inspect -f '{{{{index .RepoDigests 0}}}}' {IMAGE}").strip()
    assert shell.status_of("first")["imageID"] == pinned
    publish(shell, "two")
    shell.ok("docker system prune -af")
    shell.start_pod("stale", IMAGE)
    shell.start_pod("always", IMAGE, "--image-pull-policy=Always")
    shell.start_pod("later", IMAGE)
    shell.start_pod("pinned", pinned, "--image-pull-policy=Always")
    versions = shell.ok("for pod in first stale always later pinned; do kubectl exec $pod -- cat /version; done")
    assert versions.split() == ["one", "one", "two", "two", "one"]


@pytest.mark.soak
def test_the_kubelet_uses_the_user_of_the_image(shell):
    for tag, user in (("1", "app"), ("2", "ghost")):
        shell.build(f"FROM alpine\nRUN adduser -D -u 1234 app\nUSER {user}\nCMD id", f"--push -t acme/app:{tag}")
        shell.start_pod(user, f"acme/app:{tag}", "--restart=Never")
    assert shell.ok("kubectl logs app").startswith("uid=1234(app)")
    assert shell.status_of("ghost")["state"]["waiting"]["reason"] == "CreateContainerError"


@pytest.mark.soak
def test_a_description_replaces_only_an_image_whose_code_cannot_run(shell):
    assert "Describing an image" in shell.build('FROM node\nCMD ["node", "app.js"]', "--push -t acme/app:node")
    shell.build("FROM python\nCMD ./start.sh", "--push -t acme/app:py")
    shell.build("FROM alpine\nCMD echo built", "--push -t acme/app:sh")
    shell.ok("""kubectl create configmap image.app --from-literal=image.toml='script = "echo described"'""")
    for tag, expected in (("node", "described\n"), ("py", "described\n"), ("sh", "built\n")):
        shell.start_pod(tag, f"acme/app:{tag}", "--restart=Never")
        assert shell.ok(f"sleep 9; kubectl logs {tag}") == shell.ok(f"docker run acme/app:{tag}") == expected


def test_a_private_repository_needs_a_login(shell):
    shell.build("FROM alpine\nCMD sleep 999", "-t example.com/private/app")
    shell.fails("docker push example.com/private/app")
    shell.ok("echo word | docker login -u me --password-stdin example.com && docker push example.com/private/app")
    shell.start_pod("without", "example.com/private/app")
    assert "401 Unauthorized" in shell.status_of("without")["state"]["waiting"]["message"]
    source = "--from-file=.dockerconfigjson=.docker/config.json --type=kubernetes.io/dockerconfigjson"
    shell.ok(f"kubectl create secret generic login {source}")
    shell.ok("""kubectl patch sa default -p '{"imagePullSecrets": [{"name": "login"}]}'""")
    shell.start_pod("with", "example.com/private/app")
    assert shell.status_of("with")["ready"]


def test_a_login_replaces_a_configuration_that_is_nested_too_deeply(shell):
    shell.write("config.json", '{"x": ' + "[" * 1500 + "]" * 1500 + "}")
    shell.ok("mkdir -p ~/.docker && mv $(find ~ -name config.json) ~/.docker/")
    shell.ok("echo word | docker login -u me --password-stdin example.com")
    assert shell.ok("jq -c keys ~/.docker/config.json").strip() == '["auths"]'


def test_forks_and_cluster_files_keep_images_and_the_cache(shell):
    world = shell.world
    publish(shell, "one")
    shell.start_pod("app", IMAGE)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    world.cluster.refresh_from_db()
    forks.fork(world.cluster, "fork")
    forks.unpack(io.BytesIO(forks.pack(world.cluster)), "import")
    checkpoints = [take(Cluster.objects.get(name=name)) for name in ("fork", "import")]
    for number, checkpoint in enumerate([*checkpoints, rewound(world.cluster, world.now - 1).checkpoint]):
        with closing(Workstation(World.as_it_was(checkpoint, f"copy-{number}"))) as copy:
            copy.start_pod("new", IMAGE, "--image-pull-policy=Always")
            assert copy.ok("kubectl exec app -- cat /version; kubectl logs new") == "one\none\n"
            assert "CACHED" in copy.build("FROM alpine\nRUN echo one > /version")
    ImageRecord.objects.filter(kind="layer").update(content="{}")
    with pytest.raises(BadFile, match="the record is invalid"):
        forks.unpack(io.BytesIO(forks.pack(world.cluster)), "damaged")
