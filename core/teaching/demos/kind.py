"""The result rules that `KIND` registers for demos."""

from core.models.labs import COMPLETED, DEMO_PREFIX, UNFINISHED, LabRun
from core.teaching.demos.script import Script
from core.teaching.demos.script_registry import script_named
from core.teaching.runs.result import Result, Status


class DemoRules(Result):
    """The runs come from `DemoRun.as_run`."""

    def exercise_named(self, name: str) -> Script:
        """Return the script. Raises UnknownScript."""
        return script_named(name)

    def status_of(self, run: LabRun) -> Status:
        """A demo is complete once its last scene has started, even if the viewer goes back."""
        last = len(script_named(run.lab.removeprefix(DEMO_PREFIX)).acts) - 1
        has_reached_end = str(last) in run.steps and UNFINISHED not in run.steps
        return Status.PASSED if COMPLETED in run.steps or has_reached_end else Status.STARTED
