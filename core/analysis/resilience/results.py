"""The options and results of a resilience report, as immutable values.

Sentences are stored in English (`noted`), and translated when they are shown (`translate_noted`). A Service is written as
`namespace/name`, and a workload as `Kind/namespace/name`. Times are virtual seconds since the start of the fault.
"""

from dataclasses import asdict, dataclass, field, replace
from enum import StrEnum
from typing import Any, Self

from core.analysis.resilience.serialization import decoded

VERSION = 1
BASELINE = 2  # names the rules for nodes, users and availability
UNLABELED_BASELINE = 1  # of a stored report that names none
DEFAULT_NODES, NODES_MAX = -1, 20
WORST = "worst-"  # precedes the key of a fault that is repeated in the worst placement
DRAIN_ALL_KEY = "drain-all"


class Verdict(StrEnum):
    """The result of a fault. Only `SURVIVED` means that the application tolerates it."""

    SURVIVED = "survived"
    FAILED = "failed"
    BLOCKED = "blocked"
    NOT_JUDGED = "not-judged"
    NOT_APPLICABLE = "not-applicable"


class Impact(StrEnum):
    """What a weakness costs, from worst to least. `UNAVOIDABLE` is the least with this number of replicas."""

    DATA_LOSS = "data-loss"
    NO_RECOVERY = "no-recovery"
    OUTAGE = "outage"
    BLOCKED = "blocked"
    BRIEF_ERRORS = "brief-errors"
    UNAVOIDABLE = "unavoidable"


@dataclass(frozen=True, slots=True)
class Progress:
    """`done` of `total` steps are finished, and `text` describes the current one."""

    done: int
    total: int
    text: str


@dataclass(frozen=True, slots=True)
class Assumption:
    """A sentence about the input, with its location if it has one."""

    text: str
    file: str = ""
    line: int = 0


@dataclass(frozen=True, slots=True)
class Figures:
    """The impact of one fault.

    `outage_s` counts the seconds with a failure, and `outage_share` is the share of requests that failed in them.
    In `uncounted_s` of them, no request failed, but a Service or workload that users do not reach was unavailable.
    `recovery_s` is when nothing failed and all Pods were back, or None. If `is_ongoing`, the outage outlasted the run.
    """

    requests: int = 0
    failed: int = 0
    outage_s: int = 0
    recovery_s: int | None = 0
    outage_share: float = 0.0
    uncounted_s: int = 0
    is_ongoing: bool = False

    def estimated_failures(self, rate: float) -> float:
        """Return the failed requests if each uncounted second costs `rate` more."""
        return self.failed + rate * self.uncounted_s


@dataclass(frozen=True, slots=True)
class TimelineEntry:
    """One step of an incident."""

    at_s: int
    text: str


@dataclass(frozen=True, slots=True)
class Incident:
    """What users noticed, the change that caused it, and the explanation from the symptom to its root."""

    title: str
    cause: str = ""
    explanation: tuple[str, ...] = ()
    timeline: tuple[TimelineEntry, ...] = ()
    translations: dict[str, dict[str, str]] = field(default_factory=dict)  # by language, of text that is not `noted`
    advice: str = ""  # what the explanation recommends; only a start incident has this and the location
    file: str = ""
    line: int = 0


@dataclass(frozen=True, slots=True)
class StartFix:
    """What has ended a start incident on a copy. Each of `changes` is a sentence, at the field that it changes."""

    changes: tuple[Assumption, ...]
    result: str


@dataclass(frozen=True, slots=True)
class Patch:
    """A strategic merge patch for one object."""

    resource: str
    namespace: str
    name: str
    body: dict[str, Any]


@dataclass(frozen=True, slots=True)
class Experiment:
    """Reproduces a row on a copy of the baseline. `core.analysis.resilience.injection.start` starts it.

    `text` is a chaos experiment or a Chaos Mesh object. The measured run took `seconds`.
    The kubelets of `crash_nodes` pause for the first second, as in the `crash` fault.
    `users_factor` multiplies the rates of all users. A patch would quote their paths, which can hold a Secret's value.
    """

    text: str = ""
    patches: tuple[Patch, ...] = ()
    seconds: int = 0
    crash_nodes: tuple[str, ...] = ()
    users_factor: int = 1
    drain_nodes: tuple[str, ...] = ()  # drained in turn; each is uncordoned as soon as it is empty


@dataclass(frozen=True, slots=True)
class Advice:
    """A remedy that improved a row on a copy. `remedy` is its key, and `also` has the titles of its other parts.

    `form` is what `diff` is: a unified `diff`, entries for `kustomize`, or `kubectl` commands. `notes` explain how to use
    it, and what a copy cannot check.
    """

    remedy: str
    title: str
    file: str
    line: int
    diff: str
    before: Figures
    after: Figures
    form: str = "diff"
    also: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Row:
    """The result of one fault for its worst `target`, out of all `targets` that were tried.

    `title` names the fault, and `target_title` names it with its target. `reason` explains a verdict that the figures
    do not explain. `images` need a description before the row can be judged. `blockers` prevent a drain or a
    rollout. `workloads` had a part in an outage or a block, and `lost_data` lost their data, for any target.
    """

    fault: str
    title: str
    verdict: Verdict
    target: str = ""
    target_title: str = ""
    reason: str = ""
    images: tuple[str, ...] = ()
    blockers: tuple[str, ...] = ()
    figures: Figures = Figures()
    services: dict[str, Figures] = field(default_factory=dict)
    targets: dict[str, Figures] = field(default_factory=dict)
    incident: Incident | None = None
    experiment: Experiment | None = None
    advice: tuple[Advice, ...] = ()
    unjudged: tuple[str, ...] = ()  # why some targets were not judged, or could do worse than their figures
    workloads: tuple[str, ...] = ()
    lost_data: tuple[str, ...] = ()

    @property
    def base_fault(self) -> str:
        """The fault that an extra row repeats in the worst placement or on all nodes. For any other row, its own."""
        return "drain" if self.fault == DRAIN_ALL_KEY else self.fault.removeprefix(WORST)

    @property
    def is_judged(self) -> bool:
        """Whether the row counts toward the score."""
        return self.verdict not in (Verdict.NOT_JUDGED, Verdict.NOT_APPLICABLE)


@dataclass(frozen=True, slots=True)
class Finding:
    """One weakness of one workload, with its worst run.

    weakness  a stable key, such as `one-replica`
    subject   the object to change, as `Kind/namespace/name`;  path  its field, such as `spec.replicas`
    text      the weakness;  cost  what the run measured;  outcome  the result with `advice`, or why there is none
    faults    all faults that show the weakness; the first gave `figures` and `experiment`
    """

    workload: str
    weakness: str
    impact: Impact
    subject: str = ""
    path: str = ""
    file: str = ""
    line: int = 0
    text: str = ""
    cost: str = ""
    outcome: str = ""
    faults: tuple[str, ...] = ()
    figures: Figures = Figures()
    is_worst_placement: bool = False
    experiment: Experiment | None = None
    advice: Advice | None = None
    cause: dict[str, str] = field(default_factory=dict)  # of a lasting or unexplained failure, by language


@dataclass(frozen=True, slots=True)
class Objective:
    """Limits for every row. An entry of `faults` replaces them for that fault. A row with a limit must be judged.

    No limit allows lost data, so it misses the objective in every run, even in one that has no limit.
    """

    max_outage_s: float | None = None
    max_failed: int | None = None
    max_failed_share: float | None = None
    faults: dict[str, Objective] = field(default_factory=dict)

    def missed(self, report: Report) -> list[Row]:
        """Return the rows that miss the objective."""
        rows = [row for row in report.rows if row.lost_data or self._is_missed_by(row, report.options.rate)]
        return rows + [row for row in report.extra_rows if row.lost_data]

    def is_met(self, report: Report) -> bool:
        """Return whether the report has a judged row and no row misses the objective. Nothing may be untested or wrong."""
        is_complete = any(row.is_judged for row in report.rows) and not (report.untested or report.problems)
        return is_complete and not self.missed(report)

    def _is_missed_by(self, row: Row, rate: int) -> bool:
        limits = self.faults.get(row.fault, self)
        if row.verdict in (Verdict.BLOCKED, Verdict.NOT_JUDGED) or row.unjudged:
            return (limits.max_outage_s, limits.max_failed, limits.max_failed_share) != (None, None, None)
        return any(limits.is_exceeded_by(figures, rate) for figures in (row.figures, *row.targets.values()))

    def is_exceeded_by(self, figures: Figures, rate: int) -> bool:
        """Return whether one run exceeds a limit. An outage that does not end exceeds every limit."""
        failed = figures.estimated_failures(rate)
        pairs = (
            (figures.outage_s, self.max_outage_s),
            (failed, self.max_failed),
            (failed / max(figures.requests, 1), self.max_failed_share),
        )
        return any(limit is not None and (figures.is_ongoing or value > limit) for value, limit in pairs)


@dataclass(frozen=True, slots=True)
class Options:
    """`rate` is the number of requests per second for each Service. Empty `services` or `faults` select the default.

    `rates` replaces it for some Services, so that the trial of a remedy gets the same load as the original.
    By default, each zone has two `nodes`, so that a Pod with a zonal disk can move, and there are at least three.
    `baseline` is a label: a comparison warns if two reports differ in it.
    """

    seed: int = 1
    rate: int = 50
    nodes: int = DEFAULT_NODES
    zones: int = 3
    services: tuple[str, ...] = ()
    faults: tuple[str, ...] = ()
    advice: bool = True
    objective: Objective | None = None
    rates: dict[str, int] = field(default_factory=dict)
    baseline: int = BASELINE

    def __post_init__(self) -> None:
        if self.nodes == DEFAULT_NODES:
            nodes = max(2 * self.zones, 3)
            object.__setattr__(self, "nodes", min(nodes, NODES_MAX))
        object.__setattr__(self, "zones", min(self.zones, self.nodes))


@dataclass(frozen=True, slots=True)
class Report:
    """An application that does not start has a `start_incident` and no rows.

    `digest` maps each object to some of its fields and their values, for comparing two runs. It has no Secret values.
    """

    options: Options
    services: tuple[str, ...] = ()
    rows: tuple[Row, ...] = ()
    assumptions: tuple[Assumption, ...] = ()
    untested: tuple[Assumption, ...] = ()
    start_incident: Incident | None = None
    digest: dict[str, dict[str, str]] = field(default_factory=dict)
    findings: tuple[Finding, ...] | None = None  # worst first; None in a stored report of baseline 1
    extra_rows: tuple[Row, ...] = ()  # the worst placement and the drain of all nodes; they have no limits
    start_fix: StartFix | None = None
    has_calculated_failures: bool = False  # of assumed calls or lost majorities, which a replay does not show
    problems: tuple[Assumption, ...] = ()  # invalid objects and other mistakes; a report with one never passes

    def to_json(self) -> dict[str, Any]:
        """Return the report as a value that can be written as JSON."""
        return {"version": VERSION, **asdict(self)}

    @classmethod
    def from_json(cls, data: Any) -> Self:
        """Read the result of `to_json`. Raises ValueError."""
        if not isinstance(data, dict) or data.get("version") != VERSION:
            raise ValueError(f"not a resilience report of version {VERSION}")
        try:
            data = data | {"options": {"baseline": UNLABELED_BASELINE} | data.get("options", ())}
            report: Self = decoded({name: value for name, value in data.items() if name != "version"}, cls)
        except (TypeError, RecursionError) as error:
            raise ValueError(f"not a resilience report: {error}") from None
        return report._with_lost_data()

    def _with_lost_data(self) -> Self:
        """Fill `Row.lost_data` from the findings, where a release before 0.7.0 stored it."""
        if any(row.lost_data for row in (*self.rows, *self.extra_rows)):
            return self
        losses = [each for each in self.findings or () if each.impact == Impact.DATA_LOSS]

        def filled(row: Row) -> Row:
            workloads = {each.workload for each in losses if row.fault in each.faults}
            return replace(row, lost_data=tuple(sorted(workloads)))

        return replace(self, rows=tuple(map(filled, self.rows)), extra_rows=tuple(map(filled, self.extra_rows)))
