"""A typo gets the real program's error, and a real option is reported as not simulated."""

import pytest

from core.lib.kube.controlplane import node_name
from tests.support.linux.programs.control_plane.static_pods import run
from tests.support.linux.programs.node.etcd import etcd_world
from tests.support.terminal.workstation.learner import learner_at

pytestmark = pytest.mark.quick

ERRORS = {
    "kubeadm reset --froce": "unknown flag: --froce",
    "crictl ps --quite": "flag provided but not defined: -quite",
    "ps --forrest": "unknown gnu long option",
    "ps --forest": "not simulated",
    "ip -z a": 'Option "-z" is unknown',
    "ip -br a": "not simulated",
}


@pytest.mark.django_db(transaction=True)
def test_typos():
    world = etcd_world(1)
    outputs = {line: run(world, f"ssh {node_name(1)} sudo {line}") for line in ERRORS}
    assert not {line: output for line, output in outputs.items() if ERRORS[line] not in output}
    with learner_at(world) as shell:
        assert "unknown flag: --in-place" in shell.run("yq --in-place . a").out
        assert "invalid option -- 'y'" in shell.run("nc -y a 1").out
