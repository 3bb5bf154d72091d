"""The routes for following and projecting a student, and for a team's commands."""

from dataclasses import replace

from core.teaching.classes.watching import staff_views, student_views
from core.web.common.policies import ASSISTANTS_READ, CLUSTER, LOOK, POLLED, TEACH, route

CLASS = "class/<slug:code>"
STUDENT = f"{CLASS}/students/<int:number>"
HELP = "classroom/#follow-a-student"

urlpatterns = [
    route(f"{STUDENT}/follow/", staff_views.follow, "follow-student", ASSISTANTS_READ, HELP),
    route(f"{STUDENT}/project", staff_views.ask_to_project, "ask-to-project", TEACH),
    route(f"{CLASS}/stop-projecting", staff_views.stop_projecting, "stop-projecting", TEACH),
    route("me/watching/<slug:code>/", student_views.status, "watching-status", POLLED),
    route("me/watching/<slug:code>/notice", student_views.notice_shown, "watching-notice", POLLED),
    route(f"{CLUSTER}/team-commands", student_views.team_commands, "team-commands", replace(LOOK, is_polled=True)),
]
