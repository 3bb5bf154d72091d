"""The page, the result and the checks that `KIND` registers for drills."""

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse

from core.analysis.readmodel.secrecy import BUTTONS, EXPLANATIONS, INTERNALS, TERMINAL_ONLY, UNTIL_DEBRIEF
from core.models import LabRun
from core.models.cluster_ownership import is_for_students
from core.models.prepared import prepared
from core.simulator.engine.clock import WallClock
from core.teaching.authoring.check import Check
from core.teaching.drills import jobs, page, views
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.exam_column import correction_of, flagged_tasks
from core.teaching.drills.outage_debrief import compare
from core.teaching.drills.results import is_drill, result_of
from core.teaching.drills.session import UNAVAILABLE, DrillSession
from core.teaching.drills.steps import Cause, Repair
from core.teaching.exercise_format.model.hidden_parts import WHY_HIDDEN
from core.teaching.exercise_format.model.lab import Beginning, Lab
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps import Broken
from core.teaching.labs.page import Actions, Page
from core.teaching.labs.step_state import announced_faults
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.records import Record
from core.teaching.runs.result import Result, Status
from core.teaching.scripts import checks
from core.web.common import hooks


class DrillPage(Page):
    """Shows the four steps together."""

    template = "drills/column.html"

    def begin(self, request: HttpRequest, lab: Lab) -> HttpResponse:
        """Start a run in a broken cluster."""
        return views.begin(request, lab.name)

    def actions(self, of_lab: Actions) -> Actions:
        """A drill has none of a lab's actions."""
        return page.ACTIONS

    def context(self, session: LabSession) -> dict[str, Any]:
        """Return only what is revealed."""
        faults = announced_faults(session)
        return page.column_context(DrillSession(session.run, session.lab)) | {"teacher_faults": faults}

    def poll(self, session: LabSession) -> tuple[object, ...]:
        """Return the place of the run's check, the instructor's actions, what the policy allows now, and the flags."""
        is_comparing = DrillSession(session.run, session.lab).is_comparing
        if is_comparing and session.policy.is_live:
            hooks.request_team_comparison(session.run.cluster)
        elif is_comparing:
            checks.submit(f"comparison-{session.run.pk}", lambda: compare(session.run.pk), is_slow=True)
        now = WallClock().wall()
        is_held, is_closed = session.policy.holds_debrief(now), session.policy.is_closed(now)
        exam = flagged_tasks(session.run), correction_of(session.run)
        return page.poll(session.run), announced_faults(session), is_held, is_closed, exam


class DrillRules(Result):
    """A history cannot show that a repair lasts, or that a diagnosis was the first one."""

    def status_of(self, run: LabRun) -> Status:
        """A passed repair counts with or without the diagnosis, as it does in an exam."""
        result = result_of(run)
        if result.is_repaired:
            return Status.PASSED
        return Status.FAILED if result.is_finished else Status.STARTED

    def is_finished(self, run: LabRun, lab: Lab) -> bool:
        """Return whether the result can no longer change."""
        return result_of(run).is_finished

    def hidden_parts(self, run: LabRun, lab: Lab, parts: list[str]) -> dict[str, str]:
        """Hide the internals until the diagnosis, and the explanations until the debrief. A team has no diagnosis."""
        result = result_of(run)
        for task_id, team_id in _exam_and_team(run.pk) if run.pk and not result.has_debrief else ():
            if task_id is not None:
                return {EXPLANATIONS: UNTIL_DEBRIEF, INTERNALS: UNTIL_DEBRIEF, BUTTONS: TERMINAL_ONLY}
            if team_id is not None:
                return {EXPLANATIONS: UNTIL_DEBRIEF, INTERNALS: UNTIL_DEBRIEF}
        internals = {} if result.is_answered else {INTERNALS: UNTIL_DEBRIEF if result.is_task else WHY_HIDDEN}
        is_wrong = result.is_answered and not result.is_diagnosed
        if is_wrong and not result.is_repair_decided and _can_withhold_buttons(run):
            internals = {INTERNALS: UNTIL_DEBRIEF}  # a button would earn the points of the repair
        return {} if result.has_debrief else {EXPLANATIONS: UNTIL_DEBRIEF} | internals

    def offers_manual_roles(self, lab: Lab) -> bool:
        """A drill is about the real components, also after its debrief."""
        return False

    def stand_in(self, run: LabRun) -> Lab | None:
        """Return a lab that says that the drill is gone, because the learner still needs the page of the cluster."""
        if not is_drill(run):
            return None
        steps = (Broken.instead(1, UNAVAILABLE.format(name=run.lab)),)
        return Lab(run.lab, run.lab, "", 0, (), (), (), Beginning(0, 0, "", ()), steps, "")

    def needs_seal(self, step: Step) -> bool:
        """The diagnosis and the repair do."""
        return isinstance(step, Cause | Repair)

    def confirms(self, step: Step, record: Record, seed: int) -> bool:
        """Only a diagnosis can be checked again."""
        return not isinstance(step, Cause) or bool(record.given and step.is_correct(record.given, seed))


@prepared
def _exam_and_team(run_id: int) -> QuerySet[LabRun, tuple[int | None, int | None]]:
    return LabRun.objects.filter(pk=run_id).values_list("exam_task", "cluster__team")


def _can_withhold_buttons(run: LabRun) -> bool:
    """The repair must be possible without them."""
    has_terminal_repair = run.steps[Cause.kind].get("follows_repair")
    return bool(has_terminal_repair) and is_for_students(run.cluster_id)


class DrillCheck(Check):
    """The checks of a drill or a task."""

    has_own_trial = True

    def try_out(self) -> str:
        """Run the set-up."""
        try:
            jobs.set_up(DrillLab(self.lab))
        except jobs.JobFailed as error:
            return str(error)
        return ""
