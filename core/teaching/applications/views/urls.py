"""The routes of imports."""

from dataclasses import replace

from core.teaching.applications.views import panel, report, upload, users
from core.web.common.body_limits import APPLICATION_MAX, CLUSTER_FILE, MANIFEST
from core.web.common.policies import CLUSTER, MAKE, WORK_UNLESS_DRILL, route
from core.web.common.uploads import PATHS_OVERHEAD

# Only a cluster file can be larger than what stays in memory.
UPLOAD = replace(CLUSTER_FILE, in_memory=APPLICATION_MAX + MANIFEST.size + PATHS_OVERHEAD)

urlpatterns = [
    route("open", upload.open_upload, "open-file", replace(MAKE, body_limit=UPLOAD)),
    route("resilience/open", report.open_report, "resilience-open", MAKE),
    route(f"{CLUSTER}/resilience/open", report.open_report, "report-open", WORK_UNLESS_DRILL),
    route(f"{CLUSTER}/assumptions", panel.assumptions, "assumptions", replace(WORK_UNLESS_DRILL, closed_in_pause=True)),
    route(f"{CLUSTER}/do/users", users.set_users, "do-users", WORK_UNLESS_DRILL),
]
