"""The kinds of job. The table names functions by path, so the server imports only the kinds that it runs."""

from dataclasses import dataclass

CPU_MAX, PROOFS_CPU_MAX, REPORT_CPU_MAX = 30, 120, 900  # seconds


@dataclass(frozen=True, slots=True)
class Kind:
    """How the server runs one kind of job.

    function     returns the job's result, or yields several
    priority     0 is the most urgent
    warm_up      a function that the server calls once, so that its children inherit imports and caches
    cpu_max      the limit on CPU seconds
    can_refuse   whether a full queue or a used-up share refuses the job; otherwise, it waits
    is_awaited   whether a request stays open for this long job, which therefore goes ahead of reports
    """

    function: str
    priority: int
    warm_up: str = ""
    cpu_max: int = CPU_MAX
    can_refuse: bool = False
    is_awaited: bool = False

    @property
    def is_long(self) -> bool:
        """Whether the job can take minutes. Such jobs get only some of the slots."""
        return self.cpu_max > CPU_MAX


_EXERCISE = "core.teaching.scripts.jobs.run_job"
_APPLICATION = "core.teaching.game_days.own_application.measuring.measure"
_DEMO = "core.teaching.demos.jobs.run_job"
_SAVE_DEMO = "core.teaching.history_scripts.demo_job.run_job"
_FIX = "core.analysis.incidents.fixes.search.search"
_RECORDING = "core.web.dashboard.recording.jobs.run_job"
_WARM_EXERCISES = "core.teaching.scripts.jobs.warm_up"
_WARM_SCHEMAS = "core.lib.kube.definitions.definitions"
_WARM_PAGES = "core.web.dashboard.preloading.preload"

KINDS = {
    "grading": Kind(_EXERCISE, 0, _WARM_EXERCISES),
    "set-up": Kind(_EXERCISE, 1, _WARM_EXERCISES),
    "check": Kind(_EXERCISE, 2, _WARM_EXERCISES),
    "link": Kind(_EXERCISE, 2, "core.teaching.links.trial.warm_up", can_refuse=True),
    "prediction": Kind("core.analysis.incidents.predictions.forecast.predict", 2, _WARM_SCHEMAS, can_refuse=True),
    "cause-test": Kind("core.analysis.incidents.undo.try_undo", 2, _WARM_SCHEMAS, can_refuse=True),
    "fix": Kind(_FIX, 2, _WARM_SCHEMAS, PROOFS_CPU_MAX, can_refuse=True, is_awaited=True),
    "replay": Kind("core.web.reports.work.recording", 2, _WARM_PAGES, REPORT_CPU_MAX, can_refuse=True, is_awaited=True),
    "recording": Kind(_RECORDING, 2, _WARM_PAGES, REPORT_CPU_MAX, can_refuse=True, is_awaited=True),
    "demo": Kind(_DEMO, 2, _WARM_SCHEMAS, PROOFS_CPU_MAX, can_refuse=True, is_awaited=True),
    "save-demo": Kind(_SAVE_DEMO, 2, _WARM_SCHEMAS, PROOFS_CPU_MAX, can_refuse=True, is_awaited=True),
    "proofs": Kind(_EXERCISE, 2, _WARM_EXERCISES, PROOFS_CPU_MAX, is_awaited=True),
    "draft-proof": Kind(_EXERCISE, 3, _WARM_EXERCISES, PROOFS_CPU_MAX),
    "game-day-report": Kind(_APPLICATION, 3, _WARM_SCHEMAS, REPORT_CPU_MAX),
    "report": Kind("core.web.reports.work.report", 4, _WARM_SCHEMAS, REPORT_CPU_MAX, can_refuse=True),
    "background-check": Kind(_EXERCISE, 5, _WARM_EXERCISES),
    "background-proof": Kind(_EXERCISE, 5, _WARM_EXERCISES, PROOFS_CPU_MAX),
}
