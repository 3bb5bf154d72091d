"""The routes of game days."""

from core.teaching.game_days import views
from core.web.common.policies import CLUSTER, WORK, route

urlpatterns = [
    route(f"{CLUSTER}/lab/runs", views.compare, "game-day-runs", WORK, "drills/#play-a-game-day"),
    route(f"{CLUSTER}/lab/report.html", views.report, "game-day-report", WORK),
]
