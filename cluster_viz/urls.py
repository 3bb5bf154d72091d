"""All routes of the web server; the Kubernetes API is another application (see asgi.py)."""

from django.contrib import admin
from django.urls import include, path

from core.teaching.classes.access_views import Login
from core.web.common.policies import ALWAYS_OPEN, TEACH, include_app, route

urlpatterns = [
    route("admin/login/", Login.as_view(), "admin-login", ALWAYS_OPEN),
    include_app("admin/", admin.site.urls, TEACH),
    path("", include("core.web.dashboard.urls")),
    path("", include("core.web.reports.urls")),
    path("", include("core.teaching.urls")),
    path("", include("core.teaching.material.urls")),
    path("", include("core.teaching.material.editor.urls")),
    path("", include("core.teaching.classes.urls")),
    path("", include("core.teaching.campus.urls")),
]
