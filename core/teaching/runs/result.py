"""How the stored runs of each kind of exercise count, and what they hide."""

from enum import StrEnum

from core.analysis.readmodel.secrecy import CAUSES
from core.models import LabRun
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.exercise_format.model.hidden_parts import WHY, WHY_HIDDEN, covered
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps import Broken, Diagnose, Predict
from core.teaching.exercise_format.steps.act import command_goals, has_file_goal
from core.teaching.exercise_format.steps.explain import Explain
from core.teaching.kinds import part_of, paths_of
from core.teaching.runs.records import Record, has_passed, record_of


class Status(StrEnum):
    """How far a learner is with an exercise. FAILED means that an attempt has ended without a pass."""

    NEW = "new"
    STARTED = "started"
    FAILED = "failed"
    PASSED = "passed"


class Result:
    """The rules for a lab. A kind of exercise can replace them with a subclass."""

    def exercise_named(self, name: str) -> object:
        """Return the exercise of this kind that has the name. Raises Http404."""
        return lab_named(name)

    def status_of(self, run: LabRun) -> Status:
        """Return how a run counts toward progress. It may be an archived one, which has no cluster."""
        try:
            lab = lab_named(run.lab, edition=run.edition)
        except UnknownLab:
            return Status.NEW
        is_passed = has_passed(run.steps.get(lab.experiment.id, {})) if lab.experiment else self.is_finished(run, lab)
        return Status.PASSED if is_passed else Status.STARTED

    def is_finished(self, run: LabRun, lab: Lab) -> bool:
        """Return whether every step is passed or revealed. For a prediction or a broken step, a visit is enough."""
        done = {key for key, record in run.steps.items() if has_passed(record) or record.get("revealed") is not None}
        return all(step.id in (run.steps if isinstance(step, Predict | Broken) else done) for step in lab.steps)

    def hidden_parts(self, run: LabRun, lab: Lab, parts: list[str]) -> dict[str, str]:
        """Return which of the cluster's `parts` are hidden, each with the reason.

        The farthest step decides, so going back shows no more. The suspects of a skipped diagnose step stay hidden too,
        because the student can still return and answer it.
        """
        begun = [(step, record_of(run.steps[step.id])) for step in lab.steps if run.steps.get(step.id)]
        diagnoses = [(step, record) for step, record in begun if isinstance(step, Diagnose) and not record.is_supplied]
        found = {
            step.id: record.given
            for step, record in diagnoses
            if record.given == step.target(run.cluster.seed, record.draw)
        }
        suspects = [target for step, record in diagnoses if record.given is None for target in step.targets]
        hidden = {part: WHY_HIDDEN for part in covered(suspects, parts) if part not in found.values()}
        step, record = begun[-1]
        is_solved = record.passed is not None or record.is_supplied or step.id in found
        if step.hides_cause and (isinstance(step, Explain) or not is_solved):  # an explanation passes when it opens
            hidden[CAUSES] = WHY.format(title=step.title)
        if is_solved:
            return hidden
        if isinstance(step, Diagnose):
            return hidden | dict.fromkeys(covered((*step.fog, *lab.fog, *step.targets), parts), WHY_HIDDEN)
        return hidden | dict.fromkeys(covered(step.fog, parts), WHY.format(title=step.title))

    def offers_manual_roles(self, lab: Lab) -> bool:
        """Return whether the learner can take over a component. A game day measures the real ones."""
        return lab.experiment is None

    def stand_in(self, run: LabRun) -> Lab | None:
        """Return a lab to show for a run of this kind whose files are gone, or None."""
        return None

    def needs_seal(self, step: Step) -> bool:
        """Return whether only the seal of a submission can vouch for a pass of this step."""
        return bool(command_goals(step)) or has_file_goal(step)

    def confirms(self, step: Step, record: Record, seed: int) -> bool | None:
        """Return whether the record alone supports a pass, or None to judge the step again from the history."""
        return None


def result_rules(lab: Lab) -> Result:
    """Return the rules of the lab's kind."""
    return part_of(lab.kind, "result", Result)()


def is_finished(run: LabRun, lab: Lab) -> bool:
    """Return whether a run is finished, by the rules of the lab's kind."""
    return result_rules(lab).is_finished(run, lab)


def hidden_parts(run: LabRun, lab: Lab, parts: list[str]) -> dict[str, str]:
    """Return what a run hides, each with the reason, by the rules of the lab's kind."""
    return result_rules(lab).hidden_parts(run, lab, parts)


def run_offers_manual_roles(run: LabRun) -> bool:
    """Return whether the learner can take over a component now. No step that hides anything allows that."""
    try:
        lab = lab_named(run.lab, run.cluster.seed, run.edition)
    except UnknownLab:  # `lab check` plays a folder that is in no catalog
        return not run.fog
    return not run.fog and result_rules(lab).offers_manual_roles(lab)


def lab_of(run: LabRun) -> Lab:
    """Return the lab of a run, in the variant of its seed, or its kind's stand-in. Raises UnknownLab."""
    try:
        return lab_named(run.lab, run.cluster.seed, run.edition)
    except UnknownLab:
        for kind in paths_of("result"):
            if lab := part_of(kind, "result", Result)().stand_in(run):
                return lab
        raise
