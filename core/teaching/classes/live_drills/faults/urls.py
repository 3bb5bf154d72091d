"""The routes of the faults in a live drill."""

from core.teaching.classes.live_drills.faults import views
from core.web.common.policies import ASSISTANTS_READ, TEACH, route

FAULTS = "class/<slug:code>/live/faults"

urlpatterns = [
    route(f"{FAULTS}/form", views.form, "live-fault-form", TEACH),
    route(f"{FAULTS}/status", views.status, "live-fault-status", ASSISTANTS_READ),
    route(f"{FAULTS}/add", views.add, "add-live-fault", TEACH),
]
