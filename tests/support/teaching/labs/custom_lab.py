"""Writes an instructor's lab, and plays it through its views."""

from pathlib import Path

import pytest

from core.models import Cluster, LabRun
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.points import points_of

CARD = "title: Mine\nabout: A test.\nminutes: 1\nconcepts: []\nmembers: 1\nworkers: 1\n"
SVG = b'<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>'
LESSON = """---
kind: explain
title: Read
---
---
kind: act
title: Kill
points: 2.5
wants: [{that: "parts.scheduler == 'stopped'", say: It is down.}]
---
---
kind: build
title: Program
keys: configmaps
code: "def reconcile(key, api): pass"
worlds: [{name: One, wants: [{that: objects.pods.size() == 0, say: no Pods}]}]
---
---
kind: write
title: Name it
ask: Which version?
accept: [1.20, no, Größe]
---
---
kind: write
title: Explain
ask: Why?
points: 4
limit: 20
---
"""


class Learner:
    """Works through a lab with the page's requests. Nothing drives the cluster, and its clock is paused."""

    def __init__(self, client, name="mine"):
        self.client, self.name, self.url = client, name, client.post(f"/labs/{name}/").url
        Cluster.objects.update(paused=True)

    @property
    def run(self):
        return LabRun.objects.get()

    @property
    def points(self):
        return points_of(self.run, lab_named(self.name))

    def do(self, action, answer="", **more):
        return self.client.post(
            f"{self.url}do/{action}", {"answer": answer, **more}, headers={"HX-Request": "true"}
        ).text

    def column(self):
        return self.client.get(f"{self.url}step").text

    def fault(self, verb, target, peer=""):
        fault = {"verb": verb, "target": target, "peer": peer}
        response = self.client.post(f"/api/clusters/{self.name}/faults", fault, "application/json")
        assert response.status_code < 300, response.text

    def submission(self):
        return self.client.get(f"{self.url}hand-in").content


def write_lab(home: Path, lesson: str, card: str = CARD) -> Path:
    (folder := home / "mine").mkdir(exist_ok=True)
    (folder / "lab.yaml").write_text(card)
    (folder / "lesson.md").write_text(lesson)
    return folder


@pytest.fixture
def home(tmp_path, settings):
    settings.LABS = [tmp_path]
    return tmp_path
