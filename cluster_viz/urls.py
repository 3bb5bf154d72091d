"""All doors of the web server; the Kubernetes API is another application (see asgi.py)."""

from django.contrib import admin
from django.urls import include, path

from core.teaching.classroom.access_views import Login

urlpatterns = [
    path("admin/login/", Login.as_view(), name="admin-login"),
    path("admin/", admin.site.urls),
    path("", include("core.web.dashboard.urls")),
    path("", include("core.web.reports.urls")),
    path("", include("core.teaching.labs.urls")),
    path("", include("core.teaching.classroom.urls")),
    path("", include("core.teaching.campus.urls")),
]
