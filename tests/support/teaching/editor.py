"""An author who uses the routes of the editor."""

from html.parser import HTMLParser

from django.urls import reverse

from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.material import drafts
from core.teaching.material.folders.on_disk import written
from tests.support.teaching.labs.saving_demos import wait
from tests.support.terminal.workstation.learner import learner_at
from tests.support.wall_clock import stop_wall_clock
from tests.support.world import World


class Controls(HTMLParser):
    """The texts of the fields in a page, and the values of the controls of each action."""

    def __init__(self, html):
        super().__init__()
        self.html, self.texts, self.values, self.open_field = html, {}, {}, None
        self.feed(html)

    def handle_starttag(self, tag, attrs):
        attributes = dict(attrs)
        if "data-field" in attributes:
            self.open_field = attributes["data-field"]
            self.texts[self.open_field] = ""
        if "data-action" in attributes:
            self.values.setdefault(attributes["data-action"], []).append(attributes.get("data-value"))

    def handle_endtag(self, tag):
        self.open_field = None

    def handle_data(self, data):
        if self.open_field:
            self.texts[self.open_field] += data


class Author:
    def __init__(self, client, draft):
        self.client, self.draft = client, draft

    @property
    def folder(self):
        self.draft.refresh_from_db()
        return drafts.folder_of(self.draft)

    def sees(self, part):
        response = self.client.get(reverse("material-parts", args=[self.draft.pk]), {"part": part})
        assert response.status_code == 200
        return Controls(response.text)

    def saves(self, part, field, value, known):
        data = {"part": part, "field": field, "value": value, "known": known}
        return self.client.post(reverse("material-save", args=[self.draft.pk]), data).json()

    def does(self, action, part, value="", **more):
        data = {"part": part, "value": value, **more}
        return self.client.post(reverse("material-do", args=[self.draft.pk, action]), data).json()

    def records(self, part, *lines, purpose=""):
        stop_wall_clock()
        assert "refusal" not in self.does("record", part, purpose)
        cluster = Cluster.objects.get(draft=self.draft)
        world = World.__new__(World)
        world._live_in(cluster, ManualClock(cluster.clock_base))
        with learner_at(world) as shell:
            for line in lines:
                wait(world, 5)
                result = shell.run(line)
                assert result.status == 0, result.out
        wait(world, 30)
        assert self.does("stop", part) == {"part": part, "notice": ""}

    def lab(self):
        with written("quiz", self.folder.files) as path:
            return read_lab(path)
