"""Programs whose arguments say what they do to the node and to their probes."""

from typing import Any

import pytest

from core.runtime.programs import changes


@pytest.mark.parametrize(
    ("command", "does"),
    [
        ("stress --cpu 2", {"cpu_millis": 2000.0}),
        ("stress -c 1 --vm 1 --vm-bytes 250M", {"cpu_millis": 1000.0, "memory_mib": 250.0}),
        ("stress --vm 2 --vm-bytes 1G --vm-hang 1", {"memory_mib": 2048.0}),
        ("stress --vm-bytes 512K", {"memory_mib": 0.5}),
        ("stress -cpus 2 -mem-total 1100Mi -mem-alloc-size 100Mi", {"cpu_millis": 2000.0, "memory_mib": 1100.0}),
        ("stress --vm-bytes much --cpu -1", {}),
        ("stress -mem-total much", {}),
        ("stress --cpu 99999999999", {"cpu_millis": 1e9}),
        ("stress", {}),
        ("agnhost liveness", {"ports": (8080,), "serves_until": 10.0, "http_error": 500}),
        ("agnhost netexec --http-port=81 --udp-port -1", {"ports": (81,)}),
        ("agnhost serve-hostname --port 80", {"ports": (80,)}),
        ("agnhost pause", {"ports": ()}),
        ("agnhost porter", {}),
        ("nginx --cpu 2", {}),
    ],
)
def test_what_arguments_change(command: str, does: dict[str, Any]) -> None:
    program, *arguments = command.split()
    assert changes(program, arguments) == does
