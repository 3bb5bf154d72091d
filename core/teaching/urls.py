"""The routes of labs, the learning path, links and imports, and those that the other kinds of exercise register."""

from dataclasses import replace

from django.urls import include, path

from core.teaching.applications.views import urls as applications
from core.teaching.kinds import paths_of
from core.teaching.labs import learned_commands, picture_views, study_views, views
from core.teaching.learning_path import continue_views
from core.teaching.learning_path import views as learn
from core.teaching.links import urls as links
from core.web.common.policies import (
    CLUSTER,
    ENTER,
    EXPORT,
    MAKE,
    WORK,
    route,
)

ANSWER = replace(WORK, student_only=True)
LAB_ACTION = replace(
    ANSWER,
    clock_actions=("over", "prepare", "supply", "rewind", "start-experiment"),
    team_actions=("hint", "check"),
    debrief_actions=("debrief",),
)

urlpatterns = [
    # The first two views also require a login or a class.
    route(
        "learn/continue/",
        continue_views.continue_course,
        "learn-continue",
        ENTER,
        "reference/drills/#the-learning-path",
    ),
    route(
        "learn/steps/<slug:lab>/<path:step>/",
        study_views.lab_step,
        "learn-step",
        ENTER,
        "reference/drills/#links-after-a-failure",
    ),
    route("learn/", learn.path_page, "learn", MAKE, "drills/#follow-the-learning-path"),
    route("learn/topics/<slug:topic>/", learn.topic_page, "learn-topic", MAKE, "drills/#follow-the-learning-path"),
    route("labs/", views.labs, "labs", MAKE, "drills/#take-a-lab"),
    route("labs/<slug:lab>/", views.begin, "begin-lab", MAKE),
    route(f"{CLUSTER}/lab/", views.lab_page, "lab", WORK, "dashboard/"),
    route(f"{CLUSTER}/lab/step", views.step, "lab-step", replace(WORK, is_polled=True)),
    route(f"{CLUSTER}/lab/commands", learned_commands.commands_page, "lab-commands", WORK),
    route(f"{CLUSTER}/lab/pictures/<slug:key>", picture_views.picture, "lab-picture", WORK),
    route(f"{CLUSTER}/lab/draft", views.draft, "lab-draft", ANSWER),
    route(f"{CLUSTER}/lab/hand-in", views.hand_in, "hand-in", EXPORT),
    route(f"{CLUSTER}/lab/do/<slug:action_name>", views.do, "do-lab", LAB_ACTION),
    path("", include(links)),
    path("", include(applications)),
    *(path("", include(module)) for module in paths_of("urls").values()),
]
