"""An interactive SSH session in the page's terminal."""

import pytest

from tests.support.linux.programs.node.shell import on_node
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def test_a_session_has_a_prompt_completion_and_the_editor():
    world = World(workers=1)
    with learner_at(world) as shell:
        assert shell.complete("ssh wor") == ["worker-1"]
        assert shell.run("ssh worker-1 hostname") == ("worker-1\n", 0)
        assert shell.run("ssh worker-1").out.endswith("root@worker-1:~# ")
        assert shell.complete("cd /etc/kubernetes/man") == ["/etc/kubernetes/manifests/"]
        assert shell.complete("kubectl get dep") == ["deployments"]
        assert shell.complete("systemctl restart kubel") == ["kubelet.service"]
        assert shell.run("cd /etc/kubernetes/manifests").out.endswith("root@worker-1:/etc/kubernetes/manifests# ")
        shell.run("echo a long first text > ../note")
        shell.run("sudo vi ../note", until="never")
        assert shell.editing[:2] == ("worker-1:/etc/kubernetes/note", "a long first text\n")
        shell.save("Grüße\n")
        assert shell.run("exit 7", until="closed.").out.endswith("Connection to worker-1 closed.\n")
        assert shell.wait().status == 7
    assert on_node(world, "worker-1", "cat /etc/kubernetes/note") == ("Grüße\n", 0)
