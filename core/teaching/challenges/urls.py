"""The routes of challenges."""

from dataclasses import replace

from core.teaching.challenges import views
from core.web.common.access.rights import Permission
from core.web.common.policies import CLUSTER, ENTER, LOOK, MOVE_CLOCK, route

HELP = "reference/challenges/"
START = replace(ENTER, by_method={"POST": Permission.MAKE})
"""The view also requires a login or a class."""
POLL = replace(LOOK, is_polled=True)

urlpatterns = [
    route("challenge/", views.start_page, "challenge", START, HELP),
    route(f"{CLUSTER}/challenge/", views.run_page, "challenge-run", LOOK, HELP),
    route(f"{CLUSTER}/challenge/panel", views.panel, "challenge-panel", POLL),
    route(f"{CLUSTER}/challenge/do", views.do, "do-challenge", MOVE_CLOCK),
]
