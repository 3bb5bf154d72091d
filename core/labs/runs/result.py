"""What the catalog and the grader do differently with the stored runs of each kind of exercise."""

from core.labs.kinds import part_of, paths_of
from core.labs.loading.registry import UnknownLab, lab_named
from core.labs.model.lab import Lab
from core.labs.model.step import Step
from core.labs.records import Record
from core.models import LabRun


class Result:
    """The rules for a lab. A kind of exercise can replace them with a subclass."""

    def stand_in(self, run: LabRun) -> Lab | None:
        """Return a lab to show for a run of this kind whose files are gone, or None."""
        return None

    def needs_seal(self, step: Step) -> bool:
        """Return whether only the seal of a submission can vouch for a pass of this step."""
        return False

    def confirms(self, step: Step, record: Record, seed: int) -> bool | None:
        """Return whether the record alone supports a pass, or None to judge the step again from the history."""
        return None


def result_rules(lab: Lab) -> Result:
    """Return the rules of the lab's kind."""
    return part_of(lab.kind, "result", Result)()


def lab_of(run: LabRun) -> Lab:
    """Return the lab of a run, in the variant of its seed, or its kind's stand-in. Raises UnknownLab."""
    try:
        return lab_named(run.lab, run.cluster.seed)
    except UnknownLab:
        for kind in paths_of("result"):
            if lab := part_of(kind, "result", Result)().stand_in(run):
                return lab
        raise
