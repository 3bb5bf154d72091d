"""The routes of a student in a live drill."""

from core.teaching.classes.live_drills.students import views
from core.web.common.policies import ENTER, POLLED, route

urlpatterns = [
    route("me/live/<slug:code>/", views.live_drill, "live-drill", ENTER, "reference/live-drills/#what-students-see"),
    route("me/live/<slug:code>/switch", views.switch_team, "switch-team", ENTER),
    route("me/live/<slug:code>/invitation", views.invitation, "live-invitation", POLLED),
    route("me/live/<slug:code>/<int:number>/team", views.team_status, "live-team", POLLED),
]
