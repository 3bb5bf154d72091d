"""The routes of a live challenge."""

from core.teaching.classes.live_drills.challenge import views
from core.web.common.policies import ENTER, route

urlpatterns = [route("me/live/<slug:code>/role", views.take_team_role, "take-team-role", ENTER)]
