"""Pods and RUN steps download the URLs of a kit."""

import pytest

from core.linux.network.objects import POLICIES
from tests.support.linux.network.connections import pod, sh
from tests.support.terminal.kits.course import COURSE, RAW, with_kit
from tests.support.terminal.kits.transcripts import assert_transcript
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def test_pod_downloads_unless_a_policy_forbids_it():
    world = with_kit(World(workers=1), COURSE | {"large": "x" * 900_000})
    world.run(10)
    world.create("pods", pod("client", "worker-1", "nicolaka/netshoot", "sleep infinity"))
    world.create("pods", pod("host", "worker-1", "busybox", "sleep infinity", hostNetwork=True))
    world.run(10)
    download = "curl -fsS -m 8 https://example.com/one.yaml"
    assert "name: one" in sh(world, download)
    assert "name: one" in sh(world, "wget -qO- example.com/one.yaml", "host")
    assert "900000" in sh(world, f"curl -sS {RAW}/large | wc -c")
    assert "error: 502" in sh(world, f"{download}.missing")
    assert "Could not resolve" in sh(world, "curl -sS https://example.org")
    only_dns = {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{"ports": [{"port": 53, "protocol": "UDP"}]}]}
    world.create(POLICIES, {"metadata": {"name": "dns", "namespace": "default"}, "spec": only_dns})
    assert "Connection timed out" in sh(world, download)


def test_run_step_downloads():
    build = r"printf 'FROM alpine\nRUN {} wget -qO /a https://example.com/{}\n' > Dockerfile; docker build -t a ."
    with learner_at(with_kit(World(workers=0))) as shell:
        assert_transcript(
            shell,
            (build.format("", "one.yaml") + " && docker run --rm a cat /a", ".*name: one\n", 0),
            (build.format("", "other"), ".*kit does not have it.*", 1),
            (build.format("--network=none", "one.yaml"), ".*network access.*", 1),
        )
