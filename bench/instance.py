"""The instance that a benchmark measures."""

import os
import resource
from pathlib import Path

from bench.visitor import Browser
from tests.support.machine import ONE_OF_EACH, ROOT, Machine

USUAL_OPEN_FILES = 1024
INSTRUCTOR = "instructor"


class Instance(Machine):
    """Runs the source tree in `folder`. Unlike a test's instance, it starts as many processes as `make run` would."""

    def __init__(self, *options: str, folder: Path = ROOT) -> None:
        super().__init__(*options)
        for variable in ONE_OF_EACH:
            del self.environment[variable]
        self.environment |= {variable: os.environ[variable] for variable in ONE_OF_EACH if variable in os.environ}
        if folder != ROOT:
            self.cwd, self.command = folder, (str(folder / ".venv" / "bin" / "python"), "manage.py")

    def start(self) -> None:
        """Start under the soft limit on open files that most Linux hosts have."""
        soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(soft, USUAL_OPEN_FILES), hard))
        try:
            super().start()
        finally:
            resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))


class SharedInstance(Instance):
    """Has the logins and the defaults of a class's server, but still listens only on loopback."""

    def __init__(self, folder: Path = ROOT) -> None:
        super().__init__("--no-demo", folder=folder)
        self.environment["CLUSTER_VIZ_HOSTS"] = "localhost"

    def start(self) -> None:
        """Create a login first, because a shared instance needs one."""
        self.password = self.manage("instructor", INSTRUCTOR).split()[-1]
        super().start()


def instructor_of(machine: Machine) -> Browser:
    """Return a browser that can create classes."""
    browser = Browser(f"http://127.0.0.1:{machine.port}")
    if isinstance(machine, SharedInstance):
        browser.look("/login/")
        browser.press("/login/", username=INSTRUCTOR, password=machine.password)
    return browser
