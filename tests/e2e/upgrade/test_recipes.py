"""The extension recipes of every released manual work in a copy of this version's source.

`fixtures/recipes/COMMIT.txt` is a copy of a manual's recipes; never edit it. If one of its hunks no longer applies, add
a replacement to `tests/support/upgrade/replaced_hunks.py`. For the recipes that have only prose, `COMMIT-examples.txt`
has files that follow them, with the paths and names of that release.
"""

import pytest
import requests

from core.lib.releases import COMMITS
from tests.support.builders import make_pod
from tests.support.machine import Machine, eventually
from tests.support.upgrade.recipes import copy_source, merge_step, released_steps, run_tests

pytestmark = [pytest.mark.long, pytest.mark.slow, pytest.mark.timeout(600)]

PAGES = {
    # the end of a recipe's file name: a page of the server, and the text that the recipe adds to it
    "node/panel.py": ("/clusters/test/inspect/node/worker-1", 'data-verb="reboot"'),
    "congestion.py": ("/clusters/test/inspect/impair/node/worker-1", 'data-verb="congest"'),
    "inspect/registry.py": ("/clusters/test/inspect/lease/kube-scheduler", "is the leader."),
    "13-cordon/lab.yaml": ("/labs/", "Cordon a node"),
    "views/members.py": ("/clusters/test/members.json", '{"members": 1}'),
    "why/maintenance.py": ("/api/clusters/test/why/node/worker-1", "It has the label maintenance"),
    "starts/tiny.yaml": ("/", "A tiny cluster"),
    "shipped/greeting.txt": ("/demos/", "A greeting"),
    "quizzes/urls.py": ("/quizzes/", "No quiz today"),
    "quizzes/jobs.py": ("/quizzes/", "the job has run"),
}


def apply_recipes(commit, root):
    """Return the names of the files that the recipes create or edit."""
    steps = released_steps(commit)
    for step in steps:
        merge_step(root, *step)
    return [name for _, name, _ in steps]


def check_controller_and_plugin(cluster):
    labels = {"metadata": {"labels": {"welcome": "yes", "maintenance": "yes"}}}
    headers = {"Content-Type": "application/merge-patch+json"}
    eventually(lambda: cluster.get("/api/v1/nodes").get("items"))
    for path in ("nodes/worker-1", "namespaces/default"):
        cluster.session.patch(f"{cluster.url}/api/v1/{path}", json=labels, headers=headers).raise_for_status()
    eventually(lambda: cluster.get("/api/v1/namespaces/default/configmaps/welcome").get("data") == {"text": "Hello"})
    eventually(lambda: cluster.post("/api/v1/namespaces/default/pods", make_pod("web").obj()).ok)
    eventually(lambda: "were in maintenance" in str(cluster.pods()))


def check_page(machine, path, text):
    eventually(lambda: text in requests.get(f"http://127.0.0.1:{machine.port}{path}", timeout=60).text, every=1)


@pytest.mark.parametrize("commit", COMMITS.values())
def test_the_recipes_take_effect_in_a_server_and_pass_their_tests(commit, tmp_path):
    copy_source(tmp_path)
    files = apply_recipes(commit, tmp_path)
    machine = Machine("--no-demo")
    machine.cwd = tmp_path
    with machine:
        check_controller_and_plugin(machine.create_cluster("test", members=1, workers=1))
        for ending, page in PAGES.items():
            if any(name.endswith(ending) for name in files):
                check_page(machine, *page)
        assert "was rebooted" in str(machine.control("POST", "/test/faults", verb="reboot", target="node/worker-1"))
        assert "Traceback" not in machine.log()
    run_tests(tmp_path, "-m", "not system", *(name for name in files if "/test_" in name))
