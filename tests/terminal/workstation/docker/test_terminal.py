"""docker, minikube and kind in a terminal, on the wall clock."""

import pytest

from core.terminal.workstation.limits import RUNNING_CONTAINERS_MAX
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

LOADS = {
    "kind": "docker build -t app:kind . && kind load docker-image app:kind --name dev",
    "load": "docker build -t app:load . && minikube image load app:load",
    "build": "minikube image build -t app:build .",
    "env": "eval $(minikube -p minikube docker-env) && docker build -t app:env .",
}


def test_images_reach_the_nodes_without_a_registry():
    world = World(workers=2)
    with learner_at(world) as shell:
        for tag, line in LOADS.items():
            result = shell.run(f"printf 'FROM alpine\\nCMD echo {tag}' > Dockerfile && {line}")
            assert result.status == 0, result.out
            shell.run(f"kubectl run {tag} --image=app:{tag} --image-pull-policy=Never --restart=Never")
        shell.run("kubectl run always --image=app:kind --image-pull-policy=Always")
        world.run(16)  # well between the second and the third pull, because a slow command also advances the clock
        assert [shell.run(f"kubectl logs {tag}").out.strip() for tag in LOADS] == list(LOADS)
        assert "ImagePullBackOff" in shell.run("kubectl get pod always").out
        assert "docker.io/library/app:env\n" in shell.run("minikube image ls").out


@pytest.mark.soak
def test_ctrl_c_ends_a_step_and_a_container_has_a_terminal():
    with learner_at(World(workers=1)) as shell:
        shell.run("printf 'FROM alpine\\nRUN seq 4710 4712; sleep 999' > Dockerfile")
        for _ in range(RUNNING_CONTAINERS_MAX):
            shell.run("docker build .", until=" 4711\n")
            assert shell.interrupt().status == 130
        shell.run("docker run -it --rm alpine")
        assert "root" in shell.run("whoami").out
        assert shell.run("exit 3").status == 3
