"""The routes of links."""

from dataclasses import replace

from core.teaching.links import copy_views, views
from core.web.common.body_limits import MANIFEST
from core.web.common.policies import CLUSTER, EXPORT, MAKE, WORK, route

HELP = "reference/links/"

urlpatterns = [
    route("link/", views.link_page, "link", MAKE, HELP),
    route("link/exercise", views.open_exercise, "link-exercise", MAKE),
    route("link/manifests", views.open_cluster, "link-manifests", MAKE, HELP),
    route("link/cluster", views.open_cluster, "link-cluster", replace(MAKE, body_limit=MANIFEST), HELP),
    route(f"{CLUSTER}/link", copy_views.cluster_link, "cluster-link", EXPORT),
    route(f"{CLUSTER}/exercise-link", copy_views.exercise_link, "exercise-link", WORK),
]
