"""The routes of game days."""

from django.urls import path

from core.teaching.labs.game_days import views

urlpatterns = [
    path("clusters/<cluster:name>/lab/runs", views.compare, name="game-day-runs"),
    path("clusters/<cluster:name>/lab/report.html", views.report, name="game-day-report"),
]
