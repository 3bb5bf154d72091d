"""The instance that a benchmark measures."""

import os
import resource
from pathlib import Path

from tests.support.machine import ONE_OF_EACH, ROOT, Machine

USUAL_OPEN_FILES = 1024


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
