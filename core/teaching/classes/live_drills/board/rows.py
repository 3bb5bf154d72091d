"""The board: one row for each team, in the order of their numbers. It holds nothing that could reveal the solution."""

from bisect import bisect_right
from collections import Counter
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import compress
from operator import truediv

from django.utils.formats import number_format

from core.journal.traffic import Totals, failed_percent
from core.lib.language import tr
from core.models import LiveDrill, Team
from core.models.live_drills import DOING_NOTHING
from core.simulator.faults.experiments.steps import Step
from core.teaching.classes.live_drills.board.buckets import Bucket, Buckets
from core.teaching.classes.live_drills.board.chart import Chart, Mark, chart_of, mark_at
from core.teaching.classes.live_drills.board.comparison import Expected, cut_off, rounding_unit
from core.teaching.classes.live_drills.board.kubernetes import kubernetes_series
from core.teaching.classes.live_drills.board.reading import read_series
from core.teaching.classes.live_drills.board.series import BUCKET, Series
from core.teaching.classes.live_drills.board.status import Status, end_of_failures, latest, status_of
from core.teaching.classes.live_drills.challenge.scenario import Scenario, scenario_in
from core.teaching.classes.live_drills.teams import name_of

SPAN_MIN = 120.0  # virtual seconds on the axis while the live drill runs
TONES = {Status.FAILING: "bad", Status.RESTORED: "ok", Status.LASTING: "ok", Status.REPAIRED: "ok"}


@dataclass(frozen=True)
class Row:
    """One team. Times are virtual seconds from the start.

    buckets   the users' requests up to the time `counted`, which is as far as this team's counts have arrived
    requests  their number up to the time that all teams have counted
    failed    their failures up to that time; show `failed_text`, which is rounded to `unit`
    percent   the share that fails now
    changes   the seconds with a write of a student; `commands` are those with a command
    repaired  the time of the check that passed
    span      the length of the time axis
    """

    team: Team
    members: int
    asks_for_help: bool
    has_users: bool
    buckets: Buckets
    counted: float
    requests: int
    failed: int
    unit: int
    percent: int
    status: Status
    commands: list[int]
    changes: list[int]
    checks: int
    repaired: float | None
    span: float
    is_kubernetes: bool = False

    @property
    def name(self) -> str:
        """The team's name in the reader's language."""
        return "Kubernetes" if self.is_kubernetes else name_of(self.team)

    @property
    def is_doing_nothing(self) -> bool:
        """Whether it is the row of the cluster that no student touches."""
        return self.team.number == DOING_NOTHING and not self.is_kubernetes

    @property
    def requests_rounded(self) -> int:
        """Rounded like the failures, which could otherwise exceed them."""
        return self._rounded(self.requests)

    @property
    def failed_rounded(self) -> int:
        """Identical clusters differ a little by chance, so a more exact total would suggest a rank."""
        return self._rounded(self.failed)

    @property
    def failed_text(self) -> str:
        """Such as `4,100` or `< 100`."""
        if self.failed and not self.failed_rounded:
            return f"< {number_format(self.unit, force_grouping=True)}"
        return number_format(self.failed_rounded, force_grouping=True)

    @property
    def restored(self) -> float | None:
        """The time from which requests have stopped failing, or None if the status does not report that."""
        if self.status not in (Status.RESTORED, Status.LASTING):
            return None
        return min(self.counted, end_of_failures(self.buckets))

    @property
    def status_text(self) -> str:
        """The status in the reader's language."""
        match self.status:
            case Status.FAILING if self.percent == 100:
                return tr("All fail")
            case Status.FAILING:
                return tr("{percent} % fail", percent=self.percent)
            case Status.HEALTHY:
                return tr("No failures now")
            case Status.RESTORED:
                return tr("Restored")
            case Status.LASTING:
                return tr("Restored, and it lasts")
            case Status.REPAIRED:
                return tr("Repaired at {time}", time=clock_text(self.repaired or 0))
        if self.team.number == DOING_NOTHING:
            return ""
        return tr("Not repaired") if self.team.live_drill.is_over else tr("Working")

    @property
    def tone(self) -> str:
        """The suffix of the status's CSS class, as in `tone-ok`."""
        return TONES.get(self.status, "plain")

    @cached_property
    def chart(self) -> Chart:
        """What `classroom/live/board/chart.html` draws."""
        return chart_of(self.buckets, self.counted, self.commands, self.changes, self.span)

    @property
    def description(self) -> str:
        """The text alternative of the chart."""
        activity = tr(
            "Commands: {commands}. Changes: {changes}.", commands=len(self.commands), changes=len(self.changes)
        )
        if not self.has_users:
            return activity
        is_failing = [failed >= 1 for failed in self.buckets.failed]
        failing = list(compress(range(len(is_failing)), is_failing))
        if not failing:
            return f"{tr('No request has failed.')} {activity}"
        worst = max(
            map(
                truediv,
                compress(self.buckets.failed, is_failing),
                compress(self.buckets.requests, is_failing),
                strict=False,
            )
        )
        failures = tr(
            "Between {start} and {end}, up to {percent}% of the requests failed.",
            start=clock_text(failing[0] * BUCKET),
            end=clock_text(min(round(self.counted), (failing[-1] + 1) * BUCKET)),
            percent=max(1, round(100 * worst)),
        )
        return f"{failures} {activity}"

    def _rounded(self, number: int) -> int:
        return round(number / self.unit) * self.unit


@dataclass(frozen=True, slots=True)
class Board:
    """`rows` has the students' teams. `doing_nothing` is None without users. `seconds` is the slowest clock.

    Only a challenge has a `scenario`, and the row `kubernetes` of the real control loops.
    """

    rows: list[Row]
    doing_nothing: Row | None
    seconds: float
    span: float
    scenario: Scenario | None = None
    kubernetes: Row | None = None

    @property
    def events(self) -> list[Step]:
        """The events of a challenge so far."""
        return self.scenario.events_until(self.seconds) if self.scenario else []

    @property
    def has_users(self) -> bool:
        """Whether there are requests that can fail."""
        return self.doing_nothing is not None

    @property
    def all_rows(self) -> list[Row]:
        """The rows of the teams, followed by any of *Kubernetes* and *Doing nothing*."""
        return [*self.rows, *filter(None, (self.kubernetes, self.doing_nothing))]

    @property
    def clock(self) -> str:
        """Such as `8:40`."""
        return clock_text(self.seconds)

    @property
    def span_text(self) -> str:
        """The time at the right end of the charts."""
        return clock_text(self.span)

    def mark(self, seconds: float, label: str = "", kind: str = "fault") -> Mark:
        """Return an item for the `marks` of `classroom/live/board/chart.html`."""
        return mark_at(seconds, self.span, label, kind)


def read_board(live: LiveDrill) -> Board:
    """Return the board as it is now. Before the start, the rows have only their teams and members."""
    found = read_series(live)
    started = [series for series in found.values() if series.version]
    continued = [series for team, series in found.items() if series.version and team.cluster_id] or started
    seconds = live.seconds if live.seconds is not None else min((series.clock for series in continued), default=0.0)
    scenario = scenario_in(live, list(found)) if started else None
    planned = scenario.seconds if scenario else SPAN_MIN
    span = max(seconds, BUCKET if live.is_over else planned)
    untouched = next((series for team, series in found.items() if team.number == DOING_NOTHING), Series())
    expected = Expected(untouched, [period for series in started for period in series.lost])
    compared = min(seconds, min((series.counted for series in continued), default=0.0))
    builder = _RowBuilder(live, expected, seconds, compared, span)
    rows = [builder.row_of(team, series) for team, series in found.items()]
    doing_nothing = next((row for row in rows if row.is_doing_nothing and row.has_users), None)
    kubernetes = builder.kubernetes_row(doing_nothing.team, scenario) if scenario and doing_nothing else None
    return Board([row for row in rows if not row.is_doing_nothing], doing_nothing, seconds, span, scenario, kubernetes)


def clock_text(seconds: float) -> str:
    """Return a time such as `8:40`."""
    minutes, rest = divmod(int(seconds), 60)
    return f"{minutes}:{rest:02}"


class _RowBuilder:
    """`compared` is the time up to which all teams have their counts."""

    def __init__(self, live: LiveDrill, expected: Expected, seconds: float, compared: float, span: float) -> None:
        members = list(live.members.values_list("team", "help_requested"))
        self.sizes = Counter(team for team, _ in members)
        self.asking = {team for team, requested in members if requested is not None and not live.is_over}
        self.expected, self.seconds, self.compared, self.span = expected, seconds, compared, span
        untouched = expected.untouched
        self.has_users = bool(untouched.requests or untouched.users) or live.kind == LiveDrill.Kind.CHALLENGE
        self.counted = min(seconds, untouched.counted)
        self.untouched = expected.compare(untouched, self.counted)
        self.unit = rounding_unit(sum(self.untouched.requests), self.counted)

    def kubernetes_row(self, doing_nothing: Team, scenario: Scenario) -> Row:
        return replace(self.row_of(doing_nothing, kubernetes_series(scenario, self.counted)), is_kubernetes=True)

    def row_of(self, team: Team, series: Series) -> Row:
        counted = min(self.counted, series.counted)
        compared = min(counted, self.compared)
        buckets = self.expected.compare(series, counted)
        judged = latest(buckets, counted)
        now = judged[-1] if judged else Bucket(0.0, 0.0)
        return Row(
            team=team,
            members=self.sizes[team.pk],
            asks_for_help=team.pk in self.asking,
            has_users=self.has_users,
            buckets=buckets,
            counted=counted,
            requests=_total(buckets.requests, counted, compared),
            failed=_total(buckets.failed, counted, compared),
            unit=self.unit,
            percent=failed_percent(Totals(round(now.requests), round(now.failed), 0.0)),
            status=status_of(judged, self.untouched, has_passed=series.repaired is not None),
            commands=series.commands[: bisect_right(series.commands, self.seconds)],
            changes=series.changes[: bisect_right(series.changes, self.seconds)],
            checks=series.checks,
            repaired=series.repaired,
            span=self.span,
        )


def _total(numbers: list[float], counted: float, seconds: float) -> int:
    return round(sum(cut_off(numbers, counted, seconds)))
