"""Each route exists for a cluster, and for a user's files outside any cluster."""

from django.urls import path

from core.web.reports import views

urlpatterns = [
    path("resilience/", views.page, name="resilience"),
    path("resilience/start", views.start, name="resilience-start"),
    path("resilience/cancel", views.cancel, name="resilience-cancel"),
    path("resilience/delete", views.delete, name="resilience-delete"),
    path("resilience/report.html", views.download, name="resilience-file"),
    path("resilience/replay.html", views.replay, name="resilience-replay"),
    path("clusters/<cluster:name>/resilience/", views.page, name="report"),
    path("clusters/<cluster:name>/resilience/start", views.start, name="report-start"),
    path("clusters/<cluster:name>/resilience/cancel", views.cancel, name="report-cancel"),
    path("clusters/<cluster:name>/resilience/delete", views.delete, name="report-delete"),
    path("clusters/<cluster:name>/resilience/report.html", views.download, name="report-file"),
    path("clusters/<cluster:name>/resilience/replay.html", views.replay, name="report-replay"),
]
