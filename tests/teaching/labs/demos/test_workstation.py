"""`file` and `$` in a demo script."""

from unittest.mock import patch

import pytest

from core.models import DemoRun
from core.simulator.engine.loop import control
from core.teaching.labs.demos.live import LiveDriver
from core.teaching.labs.demos.playback import REPEATS_MAX, Playback
from core.teaching.labs.demos.script import read_script
from core.teaching.labs.demos.views import start_demo
from core.teaching.labs.demos.virtual import VirtualDemo

pytestmark = [pytest.mark.long, pytest.mark.django_db(transaction=True)]

SCRIPT = """# Files
# For a test.

> cluster --members 1 --workers 1 --pause-scenes yes

> speed 20
> let color = 'grün'
> file app/one.yaml
| {apiVersion: v1, kind: ConfigMap, metadata: {name: one}, data: {a: "{color}"}}
> file app/Dockerfile
| FROM nginx:1.27
> kubectl apply -f app/one.yaml
> kubectl run web --image=nginx:1.27
> within 60s objects.pods[0].status.phase == 'Running'
# First.

> $ kubectl get cm one -o jsonpath={.data.a} >> app/color; docker build -q -t mine:1 app >/dev/null
# Second.

> $ cat app/color; docker images | grep -c mine; false
grün1
> kubectl exec web -- hostname
# Third.
"""


def test_files_and_images_last_from_scene_to_scene(tmp_path):
    (tmp_path / "files.txt").write_text(SCRIPT)
    with VirtualDemo(read_script(tmp_path / "files.txt")) as demo:
        list(demo.steps())
        assert [output for _, output in demo.playback.said] == ["grün1", "web"]


LIVE = """# Live
# For a test.

> cluster --members 1 --workers 0 --pause-scenes yes

> speed 0
> file Dockerfile
| FROM nginx:1.27
# First.

> $ echo once >> log; docker build -q -t mine:1 . >/dev/null; kubectl create configmap one
# Second.

> $ cat log; docker images | grep -c mine
# Third.
"""


@pytest.fixture
def window(tmp_path):
    """Return a function that loads the demo as a new request does."""
    (tmp_path / "live.txt").write_text(LIVE)
    script = read_script(tmp_path / "live.txt")
    cluster = start_demo(script)

    def load():
        return Playback(DemoRun.objects.get(), script, LiveDriver(cluster))

    load().follow()
    return load


def has_configmap(play):
    return play.driver.look().objects.get("configmaps", "default", "one") is not None


def test_going_back_restores_the_live_cluster_and_the_files(window):
    window().go_on(0)
    assert has_configmap(window())
    window().go_back(1)
    assert not has_configmap(window())
    window().go_on(0)
    window().go_on(1)
    assert window().said[0][1] == "once\n1"


def test_command_runs_once_if_the_server_dies_while_it_stores_the_result(window):
    commit = LiveDriver.commit

    def commit_and_die(driver):
        commit(driver)
        raise SystemExit

    with patch.object(LiveDriver, "commit", commit_and_die), pytest.raises(SystemExit):
        window().go_on(0)
    assert window().row.busy
    DemoRun.objects.update(claimed=0)
    window().follow()
    assert [output for _, output in window().said] == ["configmap/one created"]


def test_command_has_no_effect_if_another_window_goes_back_meanwhile(window):
    bash = LiveDriver.bash

    def interrupted(*arguments):
        window().follow()  # it must not run the command too
        window().go_back(1)
        return bash(*arguments)

    with patch.object(LiveDriver, "bash", interrupted):
        window().go_on(0)
    assert (window().caption, has_configmap(window())) == ("First.", False)


def run_scene_with_changes(window, changes):
    """Apply one of the changes to the live cluster during each run of the second scene's command."""
    bash = LiveDriver.bash

    def run_and_change(driver, *arguments):
        outcome = bash(driver, *arguments)
        if changes:
            changes.pop()(driver)
        return outcome

    with patch.object(LiveDriver, "bash", run_and_change):
        window().go_on(0)
        for _ in range(REPEATS_MAX):
            window().follow()
    assert [output for _, output in window().said] == ["configmap/one created"]
    assert has_configmap(window())


def test_changes_that_you_make_during_a_command_are_kept(window):
    changes = [
        lambda driver: driver.kubectl("kubectl create configmap mine", ""),
        lambda driver: driver.turn("kill", "scheduler"),
        lambda driver: control.set_speed(driver.cluster, 5),
    ]
    run_scene_with_changes(window, changes)
    view = window().driver.look()
    assert view.objects.get("configmaps", "default", "mine")
    assert view.cluster.journal.filter(kind="fault").exists()
    assert view.cluster.speed == 5


def test_change_that_you_make_as_another_user_is_kept(window):
    line = "kubectl create configmap mine --as=system:admin --as-group=system:masters"
    run_scene_with_changes(window, [lambda driver: driver.kubectl(line, "")])
    assert window().driver.look().objects.get("configmaps", "default", "mine")


def test_command_ends_although_the_cluster_keeps_changing(window):
    run_scene_with_changes(window, [lambda driver: control.set_speed(driver.cluster, driver.cluster.speed + 1)] * 9)


def test_only_one_window_repeats_an_interrupted_command(window):
    DemoRun.objects.update(act=1, line=0, busy=True, claimed=0)
    first, second = window(), window()
    with patch.object(first.driver, "bash", side_effect=SystemExit), pytest.raises(SystemExit):
        first.follow()
    with patch.object(second.driver, "bash", side_effect=AssertionError("both windows run the command")):
        second.follow()
    assert window().row.busy


def test_outdated_command_keeps_the_claim_of_a_window_that_has_skipped_it(window):
    bash = LiveDriver.bash

    def run_and_skip(*arguments):
        outcome = bash(*arguments)
        second = window()
        second.driver.kubectl("kubectl create configmap mine", "")
        with patch.object(second.driver, "bash", side_effect=SystemExit), pytest.raises(SystemExit):
            second.go_on(1, skips=True)
        return outcome

    with patch.object(LiveDriver, "bash", run_and_skip):
        window().go_on(0)
    assert (window().row.act, window().row.busy) == (2, True)
