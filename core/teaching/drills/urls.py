"""The routes of drills. The view that saves a drill also requires the permission to teach."""

from core.teaching.drills import views
from core.teaching.drills.saving import views as saving
from core.web.common.policies import CLUSTER, KEEP_UNLESS_DRILL, MAKE, WORK_UNLESS_DRILL, route

urlpatterns = [
    route("drills/", views.drill_list, "drills", MAKE, "drills/"),
    route("drills/<slug:drill>/", views.begin, "begin-drill", MAKE, "drills/"),
    route(f"{CLUSTER}/lab/post-mortem.md", views.download_post_mortem, "post-mortem", WORK_UNLESS_DRILL),
    route(
        f"{CLUSTER}/save-as-drill/", saving.save, "save-drill", KEEP_UNLESS_DRILL, "drills/#save-a-cluster-as-a-drill"
    ),
]
