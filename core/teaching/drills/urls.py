"""The routes of drills."""

from core.teaching.drills import views
from core.web.common.policies import CLUSTER, MAKE, WORK_UNLESS_DRILL, route

urlpatterns = [
    route("drills/", views.drill_list, "drills", MAKE, "drills/"),
    route("drills/<slug:drill>/", views.begin, "begin-drill", MAKE, "drills/"),
    route(f"{CLUSTER}/lab/post-mortem.md", views.download_post_mortem, "post-mortem", WORK_UNLESS_DRILL),
]
