"""Each route exists for a cluster, and for a user's files outside any cluster."""

from dataclasses import replace

from core.web.common.body_limits import BodyLimit
from core.web.common.policies import CLUSTER, MAKE, WORK_UNLESS_DRILL, route
from core.web.common.uploads import PATHS_OVERHEAD, TOO_LARGE
from core.web.reports import views
from core.web.reports.forms import UPLOAD_MAX

HELP = "reference/resilience/#in-the-dashboard"
REPORT_FILES = BodyLimit(UPLOAD_MAX, TOO_LARGE, PATHS_OVERHEAD, in_memory=UPLOAD_MAX + PATHS_OVERHEAD)
START_IN_CLUSTER = replace(WORK_UNLESS_DRILL, body_limit=REPORT_FILES)

urlpatterns = [
    route("resilience/", views.page, "resilience", MAKE, HELP),
    route("resilience/start", views.start, "resilience-start", replace(MAKE, body_limit=REPORT_FILES)),
    route("resilience/cancel", views.cancel, "resilience-cancel", MAKE),
    route("resilience/delete", views.delete, "resilience-delete", MAKE),
    route("resilience/report.html", views.download, "resilience-file", MAKE),
    route("resilience/replay.html", views.replay, "resilience-replay", MAKE),
    # Advice quotes uploaded files, which a share link must not show.
    route(f"{CLUSTER}/resilience/", views.page, "report", WORK_UNLESS_DRILL, HELP),
    route(f"{CLUSTER}/resilience/start", views.start, "report-start", START_IN_CLUSTER),
    route(f"{CLUSTER}/resilience/cancel", views.cancel, "report-cancel", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/resilience/delete", views.delete, "report-delete", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/resilience/report.html", views.download, "report-file", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/resilience/replay.html", views.replay, "report-replay", WORK_UNLESS_DRILL),
]
