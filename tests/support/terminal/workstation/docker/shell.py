"""A workstation shell that builds images and runs them in Pods."""

import shlex

from core.terminal.workstation.virtual_shell import VirtualShell


class Workstation(VirtualShell):
    """A shell with docker, in the virtual time of `world`."""

    def __init__(self, world):
        super().__init__(world.driver, world.clock)
        self.world = world

    def ok(self, line):
        output, status = self.run(line)
        assert status == 0, output
        return output

    def fails(self, line):
        output, status = self.run(line)
        assert status != 0, output
        return output

    def write(self, path, text):
        self.ok(f"mkdir -p $(dirname {path}); printf %s {shlex.quote(text)} > {path}")

    def build(self, dockerfile, options="-t app"):
        self.write("Dockerfile", dockerfile)
        return self.ok(f"docker build {options} .")

    def start_pod(self, name, image, options=""):
        """Return what kubectl printed."""
        output = self.ok(f"kubectl run {name} --image={image} {options}")
        self.world.run(8)
        return output

    def status_of(self, name):
        return self.world.get("pods", "default", name)["status"]["containerStatuses"][0]
