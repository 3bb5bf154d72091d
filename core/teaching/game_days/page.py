"""The experiment step on the lab page: its template context and its actions."""

from collections.abc import Callable
from typing import Any

from core.teaching.drills import jobs
from core.teaching.game_days.budget import Result
from core.teaching.game_days.chart import chart_of, clock
from core.teaching.game_days.guard_rails import requested_cpu
from core.teaching.game_days.own_application.session import ApplicationSession
from core.teaching.game_days.own_application.step import Resilience
from core.teaching.game_days.plots import plots_of
from core.teaching.game_days.session import GameDaySession, result_of
from core.teaching.game_days.step import Experiment
from core.teaching.game_days.wording import sentences
from core.teaching.labs.forms import parse_index
from core.teaching.runs.lab_run import LabSession
from core.teaching.scripts import checks

WIDTH, HEIGHT = 320, 140


def panel_of(session: LabSession) -> dict[str, Any] | None:
    """Return the context of `game_days/panel.html`, or None at another kind of step. Call it before you judge the step."""
    if not isinstance(session.step, Experiment):
        return None
    jobs.prepare()
    game_day = GameDaySession(session)
    objective = game_day.step.objective
    if not session.is_read_only:
        game_day.settle()
    live, current = game_day.live(), game_day.current and game_day.current[0]
    shown = live or (result_of(current) if current else None)
    finished = [(run.number, result) for run in game_day.runs if (result := result_of(run))]
    earlier = next((run for run in finished[::-1] if not current or run[0] != current.number), None)
    plotted = shown or Result([], objective.budget, objective.requests)
    return {
        "objective": objective,
        "length": clock(objective.seconds),
        "number": current and current.number,
        "is_live": live is not None,
        "position": checks.position(session.run.pk),
        "is_measuring": any(run.is_over and run.outcome is None for run in game_day.runs),
        "elapsed": live and clock(len(live.bad)),
        "result": shown,
        "chart": shown and shown.bad and chart_of(shown, objective.seconds, WIDTH, HEIGHT),
        "plots": plots_of(plotted, objective, earlier),
        "cpu_millis": shown.cpu if shown else requested_cpu(session.cluster_view.objects, session.lab.beginning),
        "faults": timetable(shown) if shown else [],
        "problems": sentences(session.lab, (shown.problems if shown else []) if current else game_day.obstacles()),
        "runs": finished[::-1],
    }


def timetable(result: Result) -> list[tuple[str, str, bool]]:
    """Return the time and the words of each fault, and whether it has happened."""
    return [(clock(second), words, second <= len(result.bad)) for second, words in result.faults]


def _start(session: LabSession, answers: list[str]) -> None:
    if isinstance(session.step, Resilience):
        ApplicationSession(session, session.step).start()
    else:
        GameDaySession(session).start()
    session.refresh()


def _action(method: Callable[[GameDaySession, list[str]], None]) -> Callable[[LabSession, list[str]], None]:
    def act(session: LabSession, answers: list[str]) -> None:
        method(GameDaySession(session), answers)
        session.refresh()

    return act


ACTIONS = {
    "start-experiment": _start,
    "skip-experiment": _action(lambda game_day, _: game_day.skip()),
    "rewind": _action(lambda game_day, answers: game_day.rewind(parse_index("".join(answers)))),
}
"""The learner's actions, by the last segment of their URL."""
