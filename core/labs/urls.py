"""The routes of labs and demos."""

from django.urls import path

from core.labs.demos import views as scripts
from core.labs.drills import views as drills
from core.labs.drills.saving import views as saving
from core.labs.exams import views as exams
from core.labs.game_days import views as game_days
from core.labs.pages import picture_views, upload_views, views

urlpatterns = [
    path("labs/", views.labs, name="labs"),
    path("labs/<slug:lab>/", views.begin, name="begin-lab"),
    path("drills/", drills.drill_list, name="drills"),
    path("drills/<slug:drill>/", drills.begin, name="begin-drill"),
    path("exams/<int:exam_id>/", exams.exam_page, name="exam"),
    path("exams/<int:exam_id>/timer", exams.timer, name="exam-timer"),
    path("exams/<int:exam_id>/tasks/<int:number>", exams.task, name="exam-task"),
    path("exams/<int:exam_id>/end", exams.end, name="end-exam"),
    path("exams/<slug:kind>/", exams.begin, name="begin-exam"),
    path("clusters/<cluster:name>/lab/post-mortem.md", drills.download_post_mortem, name="post-mortem"),
    path("own-labs/", upload_views.labs, name="own-labs"),
    path("own-labs/<slug:pack>.zip", upload_views.download, name="own-labs-zip"),
    path("clusters/<cluster:name>/save-as-drill/", saving.save, name="save-drill"),
    path("clusters/<cluster:name>/lab/", views.lab_page, name="lab"),
    path("clusters/<cluster:name>/lab/step", views.step, name="lab-step"),
    path("clusters/<cluster:name>/lab/pictures/<slug:key>", picture_views.picture, name="lab-picture"),
    path("clusters/<cluster:name>/lab/draft", views.draft, name="lab-draft"),
    path("clusters/<cluster:name>/lab/hand-in", views.hand_in, name="hand-in"),
    path("clusters/<cluster:name>/lab/do/<slug:deed>", views.do, name="do-lab"),
    path("clusters/<cluster:name>/lab/runs", game_days.compare, name="game-day-runs"),
    path("scripts/<slug:script>/", scripts.begin, name="begin-script"),
    path("clusters/<cluster:name>/showing/", scripts.showing, name="showing"),
    path("clusters/<cluster:name>/showing/do/<slug:deed>", scripts.do, name="do-showing"),
]
