"""The routes of demos."""

from django.urls import path

from core.teaching.labs.demos import views

urlpatterns = [
    path("demos/", views.demo_list, name="demos"),
    path("scripts/<slug:script>/", views.begin, name="begin-script"),
    path("clusters/<cluster:name>/showing/", views.showing, name="showing"),
    path("clusters/<cluster:name>/showing/do/<slug:deed>", views.do, name="do-showing"),
]
