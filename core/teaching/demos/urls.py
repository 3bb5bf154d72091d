"""The routes of demos."""

from core.teaching.demos import export_view, views
from core.web.common.policies import CLUSTER, MAKE, WORK, route

urlpatterns = [
    route("demos/", views.demo_list, "demos", MAKE, "first-demo/"),
    route("demos/export", export_view.export, "export-demo", MAKE),
    route("scripts/<slug:script>/", views.begin, "begin-script", MAKE),
    route(f"{CLUSTER}/showing/", views.demo_page, "showing", WORK, "first-demo/"),
    route(f"{CLUSTER}/showing/do/<slug:action_name>", views.do, "do-showing", WORK),
]
