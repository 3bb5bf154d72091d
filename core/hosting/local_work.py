"""Gives the first instructor what was stored without a login, because no visitor can be anonymous once a login exists.

Clusters, classes and uploads without an owner need no move: every instructor can open them.
"""

from itertools import count

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import F, Max, Value
from django.db.models.functions import Concat

from core.linux.kernel.inodes import DIRECTORY
from core.models import ArchivedRun, Exam, ExerciseDraft, Home, HomeFile, ResilienceRun
from core.models.grades import Review
from core.models.turns import turn
from core.simulator.engine.clock import WallClock

FOLDER = "/without-login"


def adopt_local_work() -> None:
    """Move the terminal's files, progress, practice exams, drafts and resilience runs to the oldest instructor."""
    user = User.objects.filter(is_staff=True, is_active=True).order_by("pk").first()
    if user is None:
        return
    with turn(), transaction.atomic():
        _adopt_home(user)
        ArchivedRun.objects.filter(owner=None, student=None).update(owner=user)
        Review.objects.filter(owner=None, enrollment=None).update(owner=user)
        Exam.objects.filter(owner=None, student=None).update(owner=user)
        ExerciseDraft.objects.filter(owner=None).update(owner=user)
        reports = ResilienceRun.objects.filter(cluster=None)
        last = reports.filter(owner=user).aggregate(last=Max("number", default=0))["last"]
        reports.filter(owner=None).update(owner=user, number=F("number") + last)


def _adopt_home(user: User) -> None:
    """If the user has a home directory already, the files go into a new folder in it."""
    local, own = Home.objects.filter(owner="local"), Home.objects.filter(user=user).first()
    files = HomeFile.objects.filter(home__in=local)
    if own is None:
        local.update(owner=f"user/{user.pk}", user=user)
    elif files.exists():
        names = (FOLDER if number == 1 else f"{FOLDER}-{number}" for number in count(1))
        folder = next(name for name in names if not own.files.filter(path=name).exists())
        own.files.create(path=folder, kind=DIRECTORY, content=b"", zeros=0, mode=0o755, modified=WallClock().wall())
        files.filter(path="/").delete()
        files.update(home=own, path=Concat(Value(folder), "path"))
        Home.objects.filter(pk=own.pk).update(revision=F("revision") + 1)
        local.delete()
