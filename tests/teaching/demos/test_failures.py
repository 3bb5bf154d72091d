"""A script that fails names its line and scene, and leaves nothing behind."""

import pytest

from core.models import ArchivedRun, Cluster
from core.teaching.demos import script_registry
from core.teaching.demos.script_registry import load_script
from core.teaching.demos.virtual import DemoFailed, VirtualDemo
from core.teaching.parsing.fields import BadLab

HEAD = "# Title\n# About.\n\n> cluster --members 1 --workers 0\n"
FAILURES = {
    "> kubectl get pod none": "(?s)8: scene 2: .*exited with status 1.*Error from server .NotFound",
    "> kubectl get namespace default none": "(?s)8: scene 2: .*NotFound",
    "> kubectl apply -f none.yaml": '(?s)8: scene 2: .*error: the path "none.yaml" does not exist',
    "> kubectl get namespaces\nError": "8: scene 2: `kubectl get namespaces` did not print 'Error'",
    "> $ false": "8: scene 2: `. false` exited with status 1",
    "> $": "8: scene 2: `.` needs a command",
    "> kill": "8: scene 2: `kill` needs a target",
    "> kill etcd-9 a b c d": "8: scene 2: ",
    "> drain node/none": "8: scene 2: ",
    "> drain node/none stop": "8: scene 2: .*not being drained",
    "> file ../up": "8: scene 2: `file` needs a relative path",
    "> let a = b'x'": "8: scene 2: ",
    "> let a = duration('1s')": "8: scene 2: ",
    ">kubectl get pods": "8: scene 1: expected a command",
    "> speed 1\n > kubectl get pods": "9: scene 2: expected a command",
    "> speed 1\n\x1b[1m>\xa0$\xa0false\x1b[0m": "9: scene 2: `. false` exited with status 1",
    "> speed 0\n> within 5s false": "9: scene 2: this command waits, but the clock is paused",
    "> run 99999999s": "8: scene 2: a demo can wait for at most",
    "> speed 0.05\n> run 60s": "9: scene 2: a demo can wait for at most",
    "# More.\n\n" * 100: "206: scene 101: a demo can have at most",
    "#" * 300_000: "1: the file is larger than 256 KiB",
}

pytestmark = pytest.mark.django_db(transaction=True)


def assert_fails(path, text, message):
    path.write_text(text)
    with pytest.raises((BadLab, DemoFailed), match=message), VirtualDemo(load_script(path)) as demo:
        list(demo.steps())
    assert not Cluster.objects.exists()
    assert not ArchivedRun.objects.exists()


@pytest.mark.parametrize("lines", FAILURES, ids=lambda lines: lines[:30])
def test_failing_scene(tmp_path, lines):
    assert_fails(tmp_path / "own.txt", f"{HEAD}\n# First.\n \n{lines}\n# Second.\n", FAILURES[lines])


def test_rejected_initial_object(tmp_path):
    manifest = "| {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: none}}\n"
    assert_fails(tmp_path / "own.txt", f"{HEAD}{manifest}\n# First.\n", "own.txt:4: the API server rejected an object")


def test_invalid_script_leaves_the_other_demos(client, tmp_path, monkeypatch, request):
    (tmp_path / "own.txt").write_text(f"{HEAD}\n# First.\n".replace("Title", "Own title"))
    (tmp_path / "invalid.txt").write_text(f"{HEAD}\n> speed fast\n# First.\n")
    monkeypatch.setattr(script_registry, "SHIPPED", tmp_path)
    script_registry.demo_scripts.cache_clear()
    request.addfinalizer(script_registry.demo_scripts.cache_clear)
    assert client.get("/").status_code == 200
    assert "Own title" in client.get("/demos/").text


def test_spaces_in_the_output_do_not_end_a_scene(tmp_path):
    (tmp_path / "own.txt").write_text(f"{HEAD}\n> speed 1\n \nmore output\n# Caption.\n")
    assert load_script(tmp_path / "own.txt").acts[0].caption == "Caption."
