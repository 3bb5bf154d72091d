"""Tries every route, panel and command that a learner can reach, while a drill hides its cause."""

import shutil

import pytest

from core.analysis.readmodel.secrecy import CLOSED
from core.models import Cluster, Component, EtcdMember, Fault
from core.teaching.drills import jobs
from core.teaching.exercise_format.loading.registry import DRILLS
from core.web.common.access.rights import Permission
from core.web.dashboard.api import paths as api
from core.web.dashboard.inspect import drill_panels
from core.web.dashboard.inspect.registry import PANELS
from tests.support.teaching.classroom.routes import ROUTES
from tests.support.teaching.labs.drills.runs import NAME, Learner, broken_cluster
from tests.support.teaching.labs.drills.secrecy import (
    PAGES,
    address,
    command,
    everything,
    places,
    run_while_watched,
    subjects,
)
from tests.support.web.dashboard.routes.policies import POLICIES

pytestmark = pytest.mark.django_db(transaction=True)

CLOSED_ROUTES = {name for name, policy in POLICIES.items() if policy.closed_in_drill}
TRIED_SEPARATELY = {
    *(
        "inspect",
        "inspect-subject",
        "matrix",  # in tests/e2e/access/test_matrices.py
        "exercise-link",  # in tests/teaching/links/test_copying.py
        "part",  # in tests/web/dashboard/test_parts.py
        *("browser", "browser-load", "browser-frame"),  # in tests/web/dashboard/browser/test_routes.py
        "shared",
        "shared-page",
        "feed",
        "shared-feed",
        "embed",
        "embed-page",
        "embed-feed",
    ),
    *("do-fault", "do-lab", "exam", "exam-timer", "exam-task", "exam-flag", "end-exam", "begin-exam"),
}
"""Panels, share links, the feed and actions are tried below. `test_exams.py` tries the routes of an exam."""
LIKE_KUBECTL = {
    *("terminal", "workstation", "shell", "kubeconfig", "do-apply", "do-save", "do-deed"),
    *("cluster-check", "cluster-kinds", "cluster-schema"),
    "team-commands",  # what teammates have typed
    *("do-clock", api.CLOCK, "do-keep", "do-reset", api.RESET, "do-share", "delete", "lab-draft"),
}
"""They act through the Kubernetes API or on the whole cluster, and respond with a panel or a confirmation."""
WITHOUT_CLUSTER_STATE = {
    *("login", "admin-login", "logout", "join", "join-class", "me", "my-labs", "word", "trouble", "glossary"),
    "job-position",
    *("manual", "manual-page", "demos"),
    *(
        "resilience",
        "resilience-start",
        "resilience-cancel",
        "resilience-delete",
        "resilience-open",
        "resilience-file",
        "resilience-replay",
    ),
    *("oidc-login", "oidc-callback", "lti-login", "lti-launch", "lti-keys", "campus-enter"),
    *("check", "kinds", "schema", "nowhere", "nothing-here", "api-docs", "api-openapi"),
    *("open-file", "begin-lab", "begin-script", "export-demo", "showing", "do-showing", "lab-picture"),
    "lab-commands",
    *("link", "link-exercise", "link-manifests", "link-cluster"),
    *("live-drill", "live-invitation", "live-team", "switch-team", "take-team-role"),
    *("ask-for-help", "wait-for-approval", "watching-status", "watching-notice"),
    *("challenge", "challenge-run", "challenge-panel", "do-challenge"),
    *("learn", "learn-topic", "learn-continue", "learn-step", "next-assignment"),
    *("open-assignment", "wait-for-cluster", "hand-in-assignment", "game-day-runs", "game-day-report", "ballot"),
}
CLOSED_PANELS = {
    *("packet", "follow", "attempt", "controller", "container", "files", "secret-file", "keys", "values"),
    *("versions", "predict", "fault", "chaos", "workers", "raft", "impair", "waterfall", "call", "by-hand"),
}
COMPONENT_FAULTS = """== setup
> kill kube-proxy/worker-1
> kill scheduler
> kill etcd-2
> partition node/worker-2 apiserver
"""


@pytest.mark.quick
def test_every_route_and_panel_is_classified():
    """If this fails, decide whether the new route or panel can give the cause of a drill away."""
    reachable = {name for name, policy in POLICIES.items() if policy.permission != Permission.TEACH}
    classified = [*CLOSED_ROUTES, *PAGES, *TRIED_SEPARATELY, *LIKE_KUBECTL, *WITHOUT_CLUSTER_STATE]
    assert (reachable | CLOSED_ROUTES) ^ set(classified) == set()
    shown = [*drill_panels.TOOLS, *drill_panels.OBJECTS, *drill_panels.LISTS, *drill_panels.COMPONENTS]
    assert sorted(PANELS) == sorted([*shown, *CLOSED_PANELS])


def test_manifest_fault_is_explained_only_after_the_debrief(client, monkeypatch, tmp_path):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    learner = Learner(client)
    viewer = run_while_watched(learner)
    assert "selector matches no Pod" in learner.diagnose("app2")  # as one of the choices, which the learner has made
    found = everything(learner, viewer)
    explanations = ["no ready endpoints", "Problems and their causes", 'class="reasons', "kube-proxy rejected"]
    explanations += ['"k":"reconcile"', '"k":"schedule"', "kubectl set selector", "changed Service"]
    for text in (*explanations, "Send a request to each Service"):
        assert places(found, text) == set(), text
    assert f"/clusters/{NAME}/inspect/service/{subjects(learner)['service']}" in places(found, "only what kubectl")
    assert places(found, learner.values["old_tier"]) >= {f"/clusters/{NAME}/snapshot.json"}
    closed = {url.split("/")[4] for url in places(found, CLOSED.capitalize())}
    assert closed == CLOSED_PANELS

    for route in (route for route in ROUTES if route.name in CLOSED_ROUTES):
        for response in (client.get(address(route, NAME)), client.post(address(route, NAME))):
            assert (response.status_code, "until the debrief" in response.text) == (409, True), route
    assert client.get(f"{viewer}/clusters/{NAME}/faults/1/").status_code == 409
    assert command("cluster", "fork", NAME, "copy") == command("cluster", "export", NAME, str(tmp_path / "a.cvz")) == ""
    assert command("cluster", "record", NAME, str(tmp_path / "a.html")) == ""
    assert (Cluster.objects.count(), list(tmp_path.iterdir())) == (1, [])

    learner.do("debrief")
    found = everything(learner, viewer)
    assert [text for text in explanations if not places(found, text)] == []
    assert client.get(f"/clusters/{NAME}/file").status_code == 200


def test_component_fault_changes_nothing_that_the_learner_can_read_before_the_diagnosis(client, settings, tmp_path):
    settings.LABS = [tmp_path]
    folder = shutil.copytree(DRILLS / f"37-{NAME}", tmp_path / "37-mine")
    (folder / "scripts.txt").write_text(COMPONENT_FAULTS)
    (folder / "lab.yaml").write_text("members: 3\n" + (folder / "lab.yaml").read_text())
    learner = Learner(client, "mine")
    viewer = run_while_watched(learner)
    broken = everything(learner, viewer)
    for text in ('"k":"raft', '"k":"reconcile"', '"k":"runtime"'):
        assert places(broken, text) == set(), text
    for target in ("scheduler", "controller-manager", "etcd-2"):
        refused = client.post("/api/clusters/mine/faults", {"verb": "restart", "target": target}, "application/json")
        assert (refused.status_code, "until you diagnose" in refused.text) == (409, True)
    assert command("fault", "mine", "restart", "scheduler") == ""

    stopped = [row for model in (Component, EtcdMember) for row in model.objects.exclude(state="running")]
    (partition,) = Fault.objects.all()
    for model in (Component, EtcdMember):
        model.objects.update(state="running")
    Fault.objects.all().delete()
    healthy = everything(learner, viewer)
    assert [place for place in broken if broken[place] != healthy[place]] == []

    for row in (*stopped, partition):
        row.save()
    learner.diagnose()
    for panel, verb in (
        ("component/kube-proxy/worker-1", "restart"),
        ("member/etcd-2", "restart"),
        ("node/worker-2", "heal"),
    ):
        assert f'data-verb="{verb}"' in client.get(f"/clusters/mine/inspect/{panel}").text
    assert client.post("/clusters/mine/do/fault", {"verb": "restart", "target": "scheduler"}).status_code == 204
