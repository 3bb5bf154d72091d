"""The routes of the editor."""

from dataclasses import replace

from core.teaching.material.editor import views
from core.web.common.policies import TEACH, route

urlpatterns = [
    route("material/<int:pk>/", views.page, "material-edit", TEACH, "first-lab/"),
    route("material/<int:pk>/parts", views.part_list, "material-parts", replace(TEACH, is_polled=True)),
    route("material/<int:pk>/save", views.save, "material-save", TEACH),
    route("material/<int:pk>/do/<slug:action>", views.perform, "material-do", TEACH),
]
