"""Game days: labs in which a chaos experiment spends an application's error budget (docs/reference/game-days.md).

    step, budget            the `experiment` step and its objective, and the arithmetic of the error budget
    targets                 which node or zone a fault hits
    guard_rails, design     what a design must keep, and what is stored about it
    measuring, proofs       the experiment on a copy of the cluster, and what `drill check` proves with it
    starting, session       starting a game day, and a learner's runs
    page, chart, views      the lab column, the list and the comparison of two runs
    format, kind, urls      the parts that `KIND` registers
    activity                game days as assignments, and the ranking of a class
    own_application/        game days for which the learner brings the application

Start with: `measuring.py`.
"""

from core.teaching.kinds import Kind

KIND = Kind(
    "game-day",
    format="core.teaching.game_days.format.GameDayFormat",
    page="core.teaching.game_days.kind.GameDayPage",
    proof="core.teaching.game_days.kind.proof_notes",
    activity="core.teaching.game_days.activity.GameDayActivity",
    urls="core.teaching.game_days.urls",
    practice="core.teaching.game_days.views.list_context",
)
