"""The routes of drills."""

from django.urls import path

from core.teaching.labs.drills import views
from core.teaching.labs.drills.saving import views as saving

urlpatterns = [
    path("drills/", views.drill_list, name="drills"),
    path("drills/<slug:drill>/", views.begin, name="begin-drill"),
    path("clusters/<cluster:name>/lab/post-mortem.md", views.download_post_mortem, name="post-mortem"),
    path("clusters/<cluster:name>/save-as-drill/", saving.save, name="save-drill"),
]
