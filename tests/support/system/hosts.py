"""Hosts on a bridge, each with its own network namespace and host name. Use them only in a network namespace of your own."""

import os
import socket
import subprocess
import sys
from pathlib import Path

from tests.support.machine import ONE_OF_EACH, ROOT

BRIDGE = "192.0.2.10"  # the address of the proxy in docs/deployment.md


def ip(command: str, *prefix: str) -> None:
    subprocess.run([*prefix, "ip", *command.split()], check=True)


def create_bridge() -> None:
    assert os.getpid() == 1, "this needs namespaces of its own"
    assert "eth0" not in dict(socket.if_nameindex()).values()
    for command in ("link add name lan type bridge", f"address add {BRIDGE}/24 dev lan", "link set dev lan up"):
        ip(command)
    ip("link set dev lan address 02:00:00:00:00:01")  # otherwise it changes with the ports
    ip("link set dev lo up")


class Host:
    def __init__(self, name: str, address: str, folder: Path, environment: dict[str, str]) -> None:
        self.name, self.address, self.data, self.log = name, address, folder / name, folder / f"{name}.log"
        inherited = {key: value for key, value in os.environ.items() if not key.startswith("CLUSTER_VIZ")}
        own = {"CLUSTER_VIZ_DATA": str(self.data), "CLUSTER_VIZ_INSTANCES": str(folder / "instances")}
        self.environment = inherited | ONE_OF_EACH | own | environment
        self.processes: list[subprocess.Popen[str]] = []
        holder = ["unshare", "--net", "--uts", "sh", "-c", f"hostname {name} && echo && exec sleep infinity"]
        self._holder = subprocess.Popen(holder, stdout=subprocess.PIPE)
        assert self._holder.stdout.readline()
        self._enter = ["nsenter", f"--target={self._holder.pid}", "--net", "--uts"]
        ip(f"link add name {name} type veth peer name eth0 netns {self._holder.pid}")
        ip(f"link set dev {name} master lan up")
        for command in (f"address add {address}/24 dev eth0", "link set dev eth0 up", "link set dev lo up"):
            ip(command, *self._enter)

    def python(self, *arguments: str, **options) -> subprocess.Popen[str]:
        command = [*self._enter, sys.executable, *arguments]
        self.processes.append(subprocess.Popen(command, cwd=ROOT, env=self.environment, text=True, **options))
        return self.processes[-1]

    def manage(self, *arguments: str) -> str:
        process = self.python("manage.py", *arguments, stdout=subprocess.PIPE)
        output, _ = process.communicate()
        assert process.returncode == 0, output
        return output

    def up(self, *options: str) -> None:
        with self.log.open("w") as log:
            self.python("manage.py", "up", "--no-demo", "--host", self.address, *options, stdout=log, stderr=log)

    def fail(self) -> None:
        """Unplug the host first, so that no peer learns that its connections have ended."""
        ip(f"link set dev {self.name} nomaster")
        for process in self.processes:
            process.kill()
