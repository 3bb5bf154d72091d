"""`file` and `$` in a demo script."""

from unittest.mock import patch

import pytest

from core.models import DemoRun
from core.teaching.labs.demos.live import LiveDriver
from core.teaching.labs.demos.playback import Playback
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
def page(tmp_path):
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


def test_going_back_restores_the_live_cluster_and_the_files(page):
    page().go_on(0)
    assert has_configmap(page())
    page().go_back(1)
    assert not has_configmap(page())
    page().go_on(0)
    page().go_on(1)
    assert page().said[0][1] == "once\n1"


def test_command_runs_once_if_the_server_dies_while_it_stores_the_result(page):
    commit = LiveDriver.commit

    def commit_and_die(driver):
        commit(driver)
        raise SystemExit

    with patch.object(LiveDriver, "commit", commit_and_die), pytest.raises(SystemExit):
        page().go_on(0)
    assert page().row.busy
    DemoRun.objects.update(claimed=0)
    page().follow()
    assert [output for _, output in page().said] == ["configmap/one created"]


def test_command_has_no_effect_if_another_window_goes_back_meanwhile(page):
    bash = LiveDriver.bash

    def interrupted(*arguments):
        page().follow()  # it must not run the command too
        page().go_back(1)
        return bash(*arguments)

    with patch.object(LiveDriver, "bash", interrupted):
        page().go_on(0)
    assert (page().caption, has_configmap(page())) == ("First.", False)
