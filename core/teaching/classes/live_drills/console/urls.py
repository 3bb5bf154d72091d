"""The routes of the instructor's pages of a live drill."""

from core.teaching.classes.live_drills.console import preparing, views
from core.web.common.policies import ASSISTANTS_READ, TEACH, route

LIVE = "class/<slug:code>/live"
HELP = "reference/live-drills/"

urlpatterns = [
    route("live-drills/new", preparing.new_live_drill, "new-live-drill", TEACH, f"{HELP}#start-a-live-drill"),
    route(f"{LIVE}/", views.live_console, "live-console", ASSISTANTS_READ, f"{HELP}#the-live-console"),
    route(f"{LIVE}/teams", views.change_teams, "change-teams", TEACH),
    route(f"{LIVE}/do/<slug:action>", views.do, "do-live-drill", TEACH),
]
