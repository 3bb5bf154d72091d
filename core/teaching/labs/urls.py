"""The routes of labs, and those that the other kinds of exercise register."""

from django.urls import include, path

from core.teaching.labs.kinds import paths_of
from core.teaching.labs.learn import continue_views
from core.teaching.labs.learn import views as learn
from core.teaching.labs.pages import picture_views, study_views, upload_views, views

urlpatterns = [
    path("learn/continue/", continue_views.continue_course, name="learn-continue"),
    path("learn/steps/<slug:lab>/<path:step>/", study_views.lab_step, name="learn-step"),
    path("learn/", learn.path_page, name="learn"),
    path("learn/topics/<slug:topic>/", learn.topic_page, name="learn-topic"),
    path("labs/", views.labs, name="labs"),
    path("labs/<slug:lab>/", views.begin, name="begin-lab"),
    path("own-labs/", upload_views.labs, name="own-labs"),
    path("own-labs/<slug:pack>.zip", upload_views.download, name="own-labs-zip"),
    path("clusters/<cluster:name>/lab/", views.lab_page, name="lab"),
    path("clusters/<cluster:name>/lab/step", views.step, name="lab-step"),
    path("clusters/<cluster:name>/lab/pictures/<slug:key>", picture_views.picture, name="lab-picture"),
    path("clusters/<cluster:name>/lab/draft", views.draft, name="lab-draft"),
    path("clusters/<cluster:name>/lab/hand-in", views.hand_in, name="hand-in"),
    path("clusters/<cluster:name>/lab/do/<slug:deed>", views.do, name="do-lab"),
    *(path("", include(module)) for module in paths_of("urls").values()),
]
