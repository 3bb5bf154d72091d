"""The routes of the debrief."""

from core.teaching.classes.live_drills.debrief import views
from core.web.common.policies import ASSISTANTS_READ, TEACH, route

DEBRIEF = "class/<slug:code>/live/<int:number>/debrief"

urlpatterns = [
    route(f"{DEBRIEF}/step", views.go_to_step, "live-debrief-step", TEACH),
    route(f"{DEBRIEF}/chain", views.chain_diagrams, "live-debrief-chain", ASSISTANTS_READ),
    route(f"{DEBRIEF}.<slug:form>", views.download, "live-drill-download", ASSISTANTS_READ),
]
