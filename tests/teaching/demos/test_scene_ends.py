"""The simulator stops the clock at the end of a scene, however late the page polls."""

from contextvars import copy_context
from pathlib import Path

import pytest

from core.models import Cluster, DemoRun
from core.simulator.engine import pacing
from core.simulator.engine.clock import WallClock, wall_time
from core.simulator.engine.lifecycle.checkpoint import put, take
from core.simulator.engine.loop import clock_changes, control
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.jobs.protocol import JobFailed, send_result
from core.teaching.demos.jobs import run_job
from core.teaching.demos.live import LiveDriver
from core.teaching.demos.playback import Playback
from core.teaching.demos.script import parse_script
from core.teaching.demos.views import start_demo
from core.teaching.demos.virtual import VirtualDemo
from tests.support.teaching.labs.script_lines import demo_text

pytestmark = pytest.mark.django_db(transaction=True)

NEVER = "within 900s objects.pods.size() == 99"


class Presentation:
    """A demo on a cluster with a worker. It begins at the start of `scene`."""

    def __init__(self, wall_clock, scene, options=""):
        script = parse_script(Path("ends.txt"), demo_text("> speed 60\n> run 0s", scene, options=options))
        self.wall_clock, self.cluster = wall_clock, start_demo(script)
        self.worker = Driver(Host(self.cluster.pk, WallClock(), "worker"))
        self.play = Playback(DemoRun.objects.get(), script, LiveDriver(self.cluster), can_go_back=False)
        self.play.follow()
        self.began = self.play.driver.now()
        self.play.go_on(0)

    def wait(self, seconds):
        """Let wall time pass without a poll. Return the scene's cluster seconds so far, and whether the clock is paused."""
        for _ in range(seconds * 8):
            self.wall_clock.advance(1 / 8)
            if not Cluster.read(self.cluster.pk).paused:
                self.worker.drive()
        return round(self.play.driver.now() - self.began, 3), self.cluster.paused


@pytest.mark.parametrize("options", ["", "--release 0.2.0"])
def test_worker_pauses_the_clock_at_the_end_of_a_run(wall_clock, options):
    demo = Presentation(wall_clock, "> run 40.3s\n> level overview", options)
    assert demo.wait(2) == (40.3, True)
    demo.play.follow()
    assert (demo.play.caption, demo.play.is_held, demo.play.is_off_script) == ("Scene 2.", True, False)
    control.resume(demo.cluster)
    assert demo.wait(1)[0] > 90


def test_clock_waits_for_the_next_line_without_blaming_the_worker(wall_clock):
    demo = Presentation(wall_clock, "> run 20s\n> run 25s")
    assert demo.wait(3) == (20, False)
    assert not pacing.is_waiting(demo.cluster, wall_time())
    demo.play.follow()
    assert demo.wait(2) == (45, True)


def test_condition_lets_the_clock_run_only_two_polls_ahead(wall_clock):
    demo = Presentation(wall_clock, f"> {NEVER}")
    assert demo.wait(2) == (48, False)
    demo.play.follow()
    assert demo.wait(2) == (96, False)


@pytest.mark.parametrize(("scene", "options"), [("> run 10s", "--pause-scenes no"), ("> run 10s\n> speed 60", "")])
def test_scene_that_does_not_pause_keeps_running(wall_clock, scene, options):
    seconds, is_paused = Presentation(wall_clock, scene, options).wait(1)
    assert seconds > 50
    assert not is_paused


@pytest.mark.parametrize(
    "overrule",
    [
        lambda demo: demo.play.leave(),
        lambda demo: control.resume(demo.cluster),
        lambda demo: clock_changes.skip_to(demo.cluster, demo.began + 500),
    ],
    ids=["detour", "resume", "skip"],
)
def test_presenter_overrules_the_stop(wall_clock, overrule):
    demo = Presentation(wall_clock, "> run 5s\n> run 5s")
    assert demo.wait(1) == (5, False)
    overrule(demo)
    assert demo.wait(1)[0] >= 10


def test_copy_has_no_stop(wall_clock):
    demo = Presentation(wall_clock, "> run 5s")
    assert put(take(demo.cluster), "copy").clock_stop is None


def test_check_and_export_end_a_scene_at_the_same_time():
    with VirtualDemo(parse_script(Path("ends.txt"), demo_text("> speed 60\n> run 0s", "> run 5s\n> run 26s"))) as demo:
        first, second = (demo.driver.now() for _ in filter(None, demo.steps()))
    assert second - first == 31


def test_check_fails_if_a_wait_is_too_short(tmp_path):
    scene = "> speed 60\n> A=$(date +%s)\n> run 5s\n> test $(( $(date +%s) - A )) -gt 20"
    (path := tmp_path / "talk.txt").write_text(demo_text(scene, options="--release 0.5.0"))
    (context := copy_context()).run(send_result.set, lambda scene: None)
    result = context.run(run_job, path, None)
    assert "talk.txt:9: scene 1" in str(result)
    assert isinstance(result, JobFailed)
