"""Detours, jumps and crashes. The live cases have no workers, so only the API server acts."""

import random
import sys
import threading
from contextlib import suppress
from pathlib import Path
from unittest.mock import patch

import pytest

from core.models import Cluster, DemoRun, SavedCheckpoint
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import checkpoints
from core.simulator.engine.lifecycle import suspension
from core.simulator.jobs.runner import Runner
from core.teaching.demos.live import LiveDriver, LivePlayback
from core.teaching.demos.playback import Playback
from core.teaching.demos.script import parse_script
from core.teaching.demos.views import start_demo
from tests.support.machine import eventually
from tests.support.teaching.labs.playing import settle, shown
from tests.support.teaching.labs.script_lines import demo_text
from tests.support.teaching.labs.words import PlayedWorld
from tests.support.terminal.workstation.learner import learner_at

pytestmark = pytest.mark.django_db(transaction=True)

SCENES = [f"> echo {name} >> log; kubectl create configmap {name}\n> cat log\n> run 2s" for name in "abcd"]


def begin(scenes=SCENES, **options):
    play, driver = shown(parse_script(Path("moves.txt"), demo_text(*scenes, **options)))
    settle(play, driver)
    return play, driver


def names(play):
    found = (each["metadata"]["name"] for each in play.driver.look().objects.all("configmaps", "default"))
    return "".join(sorted(name for name in found if len(name) == 1))


def go_on(play):
    play.go_on(play.row.act)
    settle(play, play.driver)


def change(play):
    write(play)
    play.follow()


@pytest.mark.parametrize("disturb", [change, lambda play: play.driver.turn("kill", "scheduler")])
def test_change_resumes_the_clock(disturb):
    play, driver = begin()
    assert (driver.speed, play.is_off_script) == (0, False)
    disturb(play)
    play.follow()
    assert (driver.speed, play.is_off_script) == (5, True)


def test_next_scene_starts_from_the_script_and_the_detour_is_a_checkpoint():
    play, driver = begin()
    change(play)
    go_on(play)
    assert (names(play), play.has_returned, play.can_return) == ("ab", True, False)
    driver.reset(checkpoints.opened(SavedCheckpoint.objects.get(about="Your detour in scene 1")))
    assert names(play) == "ax"


def test_detour_stops_a_running_scene_which_then_plays_once():
    play, _ = begin()
    play.go_on(0)
    change(play)
    assert not play.is_waiting
    go_on(play)
    assert (play.caption, names(play), play.commands[1][1]) == ("Scene 2.", "ab", "a\nb")


def test_time_that_the_presenter_lets_pass_is_undone():
    play, driver = begin()
    held = driver.now()
    driver.run(100)
    play.return_to_script()
    assert driver.now() == held


@pytest.mark.soak
def test_presenter_switches_pausing_unless_the_script_decides():
    for options, speed in (("", 5), ("--pause-scenes yes", 0)):
        play, driver = begin(options=options)
        play.set_pausing(False)
        assert driver.speed == speed


def test_scene_without_its_checkpoint_is_played_again():
    play, _ = begin()
    play.jump(3)
    SavedCheckpoint.objects.filter(pk__gt=play.record(0)["kept"]).delete()
    play.go_back(3)
    assert (play.caption, names(play), play.problem) == ("Scene 3.", "abc", "")


def test_audience_sees_no_expression():
    play, _ = begin(["> within 1s objects.pods.size() == 9"])
    assert (play.problem, play.commands) == ("Scene 1 did not reach the expected state within 1s (line 6).", [])


def test_no_line_takes_effect_twice_after_a_crash():
    play, driver = begin()
    with patch("core.teaching.demos.scenes.save_shell", side_effect=SystemExit), pytest.raises(SystemExit):
        play.go_on(0)
    play.follow()
    assert play.outputs == [], "the run is still claimed"
    DemoRun.objects.update(claimed=0)
    settle(play, driver)
    assert [output for _, output, _ in play.commands] == ["configmap/b created", "a\nb"]


def live(*scenes):
    script = parse_script(Path("live.txt"), demo_text("> speed 0", *scenes))
    cluster = start_demo(script)
    play = LivePlayback(DemoRun.objects.get(), script, LiveDriver(cluster))
    play.follow()
    return finished(play)


def finished(play, problem=""):
    for thread in threading.enumerate():
        if thread.name == "demo":
            thread.join()
    play.row.refresh_from_db()
    assert play.row.problem == problem
    return play


def test_live_line_does_not_replace_the_cluster_and_a_jump_keeps_the_shell():
    play = live(*(f"> N=${{N}}{name}; kubectl create configmap {name} >/dev/null; echo $N" for name in "abcd"))
    play.go_on(0)
    assert (names(finished(play)), play.row.cluster.journal.filter(kind="continued").count()) == ("a", 0)
    for scene in (4, 2, 3):
        play.jump(scene)
        assert names(finished(play)) == play.commands[0][1] == "abcd"[:scene]
    assert Cluster.read(play.row.cluster_id).paused


def test_skip_interrupts_a_live_line():
    play = live("> kubectl create configmap a; sleep 300; echo done")
    play.go_on(0)
    eventually(lambda: play.follow() or "configmap/a created" in str(play.commands))
    play.skip(1)
    assert finished(play).commands[0][1] == "configmap/a created\ndone"


def test_line_ends_when_its_cluster_is_deleted(caplog):
    play = live("> echo started; sleep 300")
    play.go_on(0)
    eventually(lambda: play.follow() or "started" in play.commands[0][1])
    clusters.delete(Cluster.objects.get())
    eventually(lambda: all(thread.name != "demo" for thread in threading.enumerate()))
    assert not [record for record in caplog.records if record.levelname == "ERROR"]


def test_line_continues_after_its_cluster_was_suspended():
    play = live("> echo started; sleep 3; echo done")
    play.go_on(0)
    eventually(lambda: play.follow() or "started" in play.commands[0][1])
    suspension.suspend(Cluster.objects.get())
    play.follow()
    assert play.is_playing
    suspension.touch(Cluster.objects.get())
    assert (finished(play).commands[0][1], play.is_off_script) == ("started\ndone", False)


def before(owner, method, event, call=1):
    """Let an event precede one call of a method."""
    original, calls = getattr(owner, method), iter(range(1, 10_000))

    def wrapper(*args, **kwargs):
        if next(calls) == call:
            event()
        return original(*args, **kwargs)

    return patch.object(owner, method, wrapper)


def write(play):
    play.driver.client().ask("create", "configmaps", "default", body={"metadata": {"name": "x"}})


def test_drain_of_the_script_is_no_detour():
    play, _ = begin(["> kubectl create deployment web --image=nginx:1.27", "> drain node/worker-1\n> run 10s"])
    go_on(play)
    play.follow()
    assert play.is_held


def test_write_during_a_drain_is_a_detour():
    play, _ = begin(["", "> drain node/worker-1\n> run 10s"])
    play.go_on(0)
    change(play)
    assert play.is_off_script


def test_change_stops_a_scene_that_waits_for_it():
    play, _ = begin(["", "> within 60s objects.configmaps.exists(c, c.metadata.name == 'x')"])
    play.go_on(0)
    change(play)
    assert (play.caption, play.is_off_script) == ("Scene 1.", True)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("method", "pauses"), [("_begin_next", "yes"), ("_hold", "yes"), ("_save", "yes"), ("_save", "no")]
)
def test_write_just_after_the_check_is_undone(method, pauses):
    play, driver = begin(options=f"--pause-scenes {pauses}")
    with before(Playback, method, lambda: write(play)):
        go_on(play)
    play.return_to_script()
    settle(play, driver)
    assert names(play) == "ab"


def test_detour_in_another_window_keeps_the_clock_running():
    play, driver = begin([SCENES[0], "> run 0s"])
    with before(Playback, "_attempt", lambda: Playback(DemoRun.objects.get(), play.script, driver).leave()):
        go_on(play)
    assert (driver.speed, play.is_off_script) == (5, True)


def test_detour_during_a_jump_is_kept():
    play = live("> kubectl create configmap a", "")
    with before(LivePlayback, "_keep", lambda: write(play)):
        play.jump(2)
        assert (names(finished(play)), play.can_return) == ("a", False)
    assert SavedCheckpoint.objects.filter(about="Your detour in scene 1").exists()


def test_error_in_a_transaction_releases_the_claim():
    play = live("")
    with patch.object(Playback, "_end_request", side_effect=OSError("disk full")):
        play.go_on(0)
        finished(play, "disk full")
    assert (play.row.act, play.is_waiting) == (0, False)


@pytest.mark.soak
@pytest.mark.parametrize("seed", [1, 2])
def test_each_line_takes_effect_once_after_random_moves_and_crashes(seed):
    (play, driver), rng = begin(), random.Random(seed)
    for _ in range(12):
        at, other = play.row.act, rng.randrange(4)
        moves = [(play.go_on, at, min(at + 1, 3)), (play.go_back, at, max(at - 1, 0)), (play.jump, other, other)]
        move, argument, scene = rng.choice(moves)
        if rng.random() < 0.4:
            write(play)
        with before(Playback, "_move", sys.exit, rng.randint(1, 10)), suppress(SystemExit):
            move(argument)
        cluster = Cluster.objects.get()
        Runner.__init__(driver, cluster, cluster.clock_base, is_watched=True)
        DemoRun.objects.update(claimed=0)
        settle(play, driver)
        assert names(play) == play.commands[1][1].replace("\n", "") == "abcd"[: scene + 1]


def test_run_without_checkpoints_goes_back_from_a_scene_without_actions():
    play, _ = begin([SCENES[0], ""])
    DemoRun.objects.update(act=1, line=0, acts={"0": {"held": True}, "1": {"held": True}})
    play.go_back(1)
    assert (play.caption, play.problem, play.is_held) == ("Scene 1.", "", True)


def test_failed_scene_has_no_caption_when_you_go_back_to_it():
    play, _ = begin([SCENES[0], "> false", SCENES[1]])
    play.jump(2)
    play.go_back(2)
    assert (play.row.act, play.caption) == (1, "Scene 1.")
    assert play.problem.startswith("Scene 2 has stopped")


def test_terminal_has_the_variables_and_the_namespace_of_the_scene():
    play, driver = begin(["> POD=one", "> POD=two; kubectl config set-context --current --namespace=blog"])
    go_on(play)
    line = "echo $POD; kubectl config view --minify | grep -o blog"
    with learner_at(PlayedWorld(driver)) as terminal:
        assert terminal.run(line).out == "two\nblog\n"
        DemoRun.objects.update(act=0)
        assert terminal.run(line).out == "one\n"


@pytest.mark.soak
def test_replays_leave_no_checkpoints_that_would_displace_a_detour():
    play, _ = begin()
    counts = set()
    for _ in range(3):
        go_on(play)
        play.jump(3)
        play.jump(0)
        counts.add(SavedCheckpoint.objects.filter(why=SavedCheckpoint.Why.ASKED).count())
    assert len(counts) == 1
