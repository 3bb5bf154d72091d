"""A live drill whose teams type commands in virtual time, and whose instructor then steps through the debrief."""

from contextlib import ExitStack

import pytest

from core.models import Cluster, LabRun, WatchedCommand
from core.simulator.engine.clock import WallClock
from core.teaching.classes.live_drills import lifecycle
from core.teaching.classes.live_drills.debrief.steps import drill_of, steps_of
from core.teaching.scripts import checks
from tests.support.teaching.classroom.live import LiveRoom
from tests.support.teaching.classroom.live_clusters import LiveClusters

PLAIN_DRILL = "service-unreachable"


class Debriefing:
    """Each team has one student, whose number is that of the team."""

    def __init__(self, exercise, teams):
        self.room = LiveRoom(exercise, students=teams, team_size=1)
        self.clusters = LiveClusters(self.room)
        self.live, self.teacher, self.drill = self.room.live, self.room.teacher, self.clusters.drill
        self.url = f"{self.room.base}live/{self.live.pk}/debrief"

    def log(self, team, text):
        """Store a command as the student's terminal does."""
        cluster = Cluster.objects.get(pk=self.room.cluster(team).pk)
        WatchedCommand.objects.create(
            enrollment=self.room.enrollment(team),
            cluster=cluster,
            wall=WallClock().wall(),
            time=self.clusters.clusters[team].now(),
            revision=cluster.revision,
            text=text,
        )

    def kubectl(self, team, arguments):
        self.log(team, f"kubectl {arguments}")
        self.clusters.kubectl(team, arguments)

    def pass_check(self, team):
        run = LabRun.objects.get(cluster=self.room.cluster(team))
        run.steps["repair"] |= {"tries": 2, "passed": self.clusters.clusters[team].now()}
        run.save()

    def end(self):
        lifecycle.end(self.live)

    def step_keys(self):
        return [step.key for step in steps_of(self.live, drill_of(self.live))]

    def go(self, step, shown=None):
        """Select a step on the console, and return the room view."""
        self.live.refresh_from_db()
        shown = shown or self.live.debrief.get("step", "board")
        assert self.teacher.post(f"{self.url}/step", {"step": step, "shown": shown}).status_code == 302
        self.live.refresh_from_db()
        return self.room_view()

    def room_view(self):
        return self.teacher.get(f"{self.room.base}room/").text

    def console(self):
        return self.teacher.get(self.room.base, follow=True).text

    def wait_for_chain(self):
        checks.wait(f"live-chain-{self.live.pk}")

    def ballot(self, student, **headers):
        return self.room.students[student].get(self._ballot_url, headers={"HX-Request": "true", **headers}).text

    def vote(self, student, choice):
        form = {"poll": self.live.poll_id, "choice": choice}
        return self.room.students[student].post(self._ballot_url, form, headers={"HX-Request": "true"}).text

    def download(self, form="html"):
        response = self.teacher.get(f"{self.url}.{form}")
        assert response.status_code == 200
        return response.text

    @property
    def _ballot_url(self):
        return f"/me/poll/{self.room.course.code}/"


@pytest.fixture
def debriefing():
    with ExitStack() as stack:

        def start(exercise=PLAIN_DRILL, teams=2):
            started = Debriefing(exercise, teams)
            stack.callback(started.clusters.close)
            stack.callback(started.wait_for_chain)
            return started

        yield start
