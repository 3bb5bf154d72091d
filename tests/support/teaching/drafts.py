"""Small drafts, and the requests of their authors."""

import shutil

import pytest
from django.contrib.messages.storage.cookie import CookieStorage
from django.test import RequestFactory

from core.models import ClusterObject
from core.teaching.exercise_format.loading.registry import uploads_folder
from core.teaching.material import drafts

CARD = """\
title: The quiz
about: Two ConfigMaps.
minutes: 5
concepts: [ConfigMap]
members: 1
workers: 1
profile: instant
---
apiVersion: v1
kind: ConfigMap
metadata: {name: start}
"""
TASK = """\
---
kind: act
id: {name}
title: Create {name}
wants:
  - say: The ConfigMap {name} exists
    that: objects.configmaps.exists(c, c.metadata.name == '{name}')
---
Create the ConfigMap `{name}`.

"""
SOLUTION = """\
> echo solved > notes.txt
> kubectl create configmap one
> next
> kubectl create configmap two
> next
"""
LAB = {
    "lab.yaml": CARD.encode(),
    "lesson.md": (TASK.format(name="one") + TASK.format(name="two")).encode(),
    "solution.txt": SOLUTION.encode(),
}
DEMO = {
    "talk.txt": b"""\
# My talk
# Two ConfigMaps.

> cluster --members 1 --workers 1 --profile instant

> kubectl create configmap one
# One.

> kubectl create configmap two
# Two.
"""
}


@pytest.fixture(autouse=True)
def no_uploads():
    yield
    shutil.rmtree(uploads_folder(), ignore_errors=True)


def lab_draft(user=None):
    return drafts.create(user, "lab", LAB)


def local_request():
    request = RequestFactory().post("/")
    request._messages = CookieStorage(request)
    return request


def configmaps(cluster):
    keys = ClusterObject.objects.filter(cluster=cluster).values_list("key", flat=True)
    prefix = "/registry/configmaps/default/"
    return {key.removeprefix(prefix) for key in keys if key.startswith(prefix)} - {"kube-root-ca.crt"}
