"""Uses a lab's real page, jobs and home directory while its cluster runs in virtual time."""

import re

from django.urls import reverse

from core.journal.events import Continued
from core.models import Cluster, LabRun
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.checkpoint import NO_LIMIT
from core.teaching.authoring.solutions.editor import Editor
from core.teaching.authoring.solutions.player import NODES_READY, READING, Player
from core.teaching.expressions.cel_context import mark
from core.teaching.runs.lab_run import LabSession
from core.teaching.scripts import checks
from core.teaching.scripts.actions import ActionContext
from core.teaching.scripts.virtual_cluster import START, VirtualCluster
from core.terminal.workstation.home import home_of_user
from core.web.dashboard import gallery


class Terminal(Player):
    """Runs a solution's commands in an existing run, with the stored home directory."""

    def __init__(self, lab, row, known):
        self.lab, self.cluster = lab, VirtualCluster(row, row.clock_base, is_watched=True)
        ActionContext.__init__(self, self.cluster, mark(self.cluster.look()), known)
        self._shell = self.cluster.workstation()
        self._shell.home.id = home_of_user(None)
        self.editor = Editor(self._shell.client)

    def close(self):
        self.cluster.close()

    def publish(self):
        """Store the state and the time for the page, as a worker does."""
        self.cluster.host.server.flush_traces()
        self.cluster.save()
        Cluster.objects.update(clock_base=self.cluster.now(), clock_anchor=WallClock().wall(), **NO_LIMIT)

    @property
    def session(self):
        self.publish()
        return LabSession(LabRun.objects.get(), self.lab, is_read_only=True)

    def execute(self, exchange):
        self._shell.home.reload()
        result = super().execute(exchange)
        self._shell.home.save()
        return result


class VirtualLearner:
    """`column` is the lab column after the last request. Every restore opens a new terminal."""

    def __init__(self, client, monkeypatch, lab, seed, start=START):
        wall = start + seed  # each seed starts in another second of the kubelet's ten-second periods
        self._queue = []
        monkeypatch.setattr(WallClock, "source", lambda: wall)
        monkeypatch.setattr(checks, "submit", lambda _, work, **__: self._queue.append(work))
        self.client, self.lab = client, lab
        self.cluster = gallery.begin_with_free_name(lab.beginning, lab.name, seed)
        LabSession(LabRun.objects.create(cluster=self.cluster, lab=lab.name), lab)
        self.url = reverse("lab", args=[self.cluster.name])
        self.terminal = Terminal(lab, Cluster.objects.get(), {})
        self.terminal.cluster.run(NODES_READY + READING)
        self.look()

    @property
    def run(self):
        return LabRun.objects.get()

    @property
    def is_passed(self):
        return 'data-standing="passed"' in self.column

    @property
    def footer(self):
        """The text of the goals and buttons."""
        return " ".join(re.sub("<[^>]*>", " ", self.column.partition('id="step-footer">')[2]).split())

    def offers(self, action):
        return f'id="lab-{action}"' in self.column

    def look(self):
        self.column = self._request(self.client.get, f"{self.url}step").text

    def do(self, action, answer=""):
        """Select a button, and wait for its job."""
        assert action in ("to", "answer") or self.offers(action), f"the page does not offer {action!r}"
        self.column = self._request(self.client.post, f"{self.url}do/{action}", {"answer": answer}).text
        if action in ("prepare", "supply", "check"):
            self.look()

    def restore(self, checkpoint=""):
        """Restore a checkpoint, or select Reset."""
        self._request(self.client.post, reverse("do-reset", args=[self.cluster.name]), {"to": checkpoint})
        self.look()

    def submission(self):
        return self._request(self.client.get, f"{self.url}hand-in").content

    def _request(self, method, *arguments):
        self.terminal.publish()
        restores = self.cluster.journal.filter(kind=Continued.kind).order_by("seq").values_list("seq")
        before = restores.last()
        response = method(*arguments, headers={"HX-Request": "true"})
        assert response.status_code < 400, response.text
        while self._queue:
            self._queue.pop(0)()
        if restores.last() != before:
            self.terminal.close()
            self.terminal = Terminal(self.lab, Cluster.objects.get(), self.terminal.known)
        return response
