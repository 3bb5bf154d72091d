"""The routes of *Your material* and its editor. They need a server, so `core.teaching.urls` does not include them."""

from dataclasses import replace

from core.teaching.authoring.uploads import PACKED_MAX
from core.teaching.material import findings, views
from core.teaching.uploads import views as upload_views
from core.web.common.body_limits import FORM_OVERHEAD, ZIP_TOO_LARGE, BodyLimit
from core.web.common.policies import ASSISTANTS_READ, CLUSTER, TEACH, WORK_UNLESS_DRILL, route

LAB_ZIP = BodyLimit(PACKED_MAX, ZIP_TOO_LARGE, FORM_OVERHEAD)

urlpatterns = [
    route("own-labs/", views.page, "material", replace(TEACH, body_limit=LAB_ZIP), "first-lab/"),
    route("own-labs/<slug:pack>.zip", upload_views.download, "own-labs-zip", ASSISTANTS_READ),
    route("own-labs/<slug:pack>/edit", views.edit_upload, "material-edit-upload", TEACH),
    route("material/new", views.new, "material-new", TEACH),
    route("material/copy", views.copy, "material-copy", TEACH),
    route("resilience/drill", findings.make_drill, "resilience-drill", TEACH),
    route(f"{CLUSTER}/resilience/drill", findings.make_drill, "report-drill", WORK_UNLESS_DRILL),
    route("material/<int:pk>/publish", views.publish, "material-publish", TEACH),
    route("material/<int:pk>/try", views.try_draft, "material-try", TEACH),
    route("material/<int:pk>/download", views.download, "material-download", TEACH),
    route("material/<int:pk>/delete", views.delete, "material-delete", TEACH),
]
