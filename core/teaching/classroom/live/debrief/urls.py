"""The routes of the debrief."""

from core.teaching.classroom.live.debrief import views
from core.web.common.policies import TEACH, route

DEBRIEF = "class/<slug:code>/live/<int:number>/debrief"

urlpatterns = [
    route(f"{DEBRIEF}/step", views.go_to_step, "live-debrief-step", TEACH),
]
