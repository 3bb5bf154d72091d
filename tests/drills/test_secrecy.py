"""Tries every route, panel and command that a learner can reach, while a drill hides its cause."""

import io
import re
import shutil
from contextlib import suppress

import orjson
import pytest
from django.core.management import CommandError, call_command
from django.urls import reverse

from core.analysis.readmodel.secrecy import CLOSED
from core.models import Cluster, ClusterObject, Component, EtcdMember, Fault
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.labs.drills import jobs
from core.teaching.labs.loading.registry import DRILLS
from core.teaching.labs.runner.virtual_cluster import VirtualCluster
from core.web.common.access.rights import Permission
from core.web.dashboard.api import paths as api
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.reader import FeedReader
from core.web.dashboard.inspect import drill_panels
from core.web.dashboard.inspect.registry import PANELS
from tests.classroom.people import address_of
from tests.classroom.test_doors import ROUTES
from tests.dashboard.routes.policies import POLICIES
from tests.drills.test_runs import NAME, Learner, broken_cluster

pytestmark = pytest.mark.django_db(transaction=True)

CLOSED_ROUTES = {name for name, policy in POLICIES.items() if policy.closed_in_drill}
PAGES = {
    *("home", "labs", "drills", "begin-drill", "stage", "lab", "lab-step", "text", "compare", "outlook", "find"),
    *("snapshot", "replay", "timeline", api.CLUSTERS, api.CLUSTER, api.STATUS, api.FAULTS),
}
"""Routes that `everything` reads."""
TRIED_SEPARATELY = {
    *(
        "inspect",
        "inspect-subject",
        "matrix",  # in tests/access/test_matrices.py
        "part",  # in tests/dashboard/test_parts.py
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
    *("do-clock", api.CLOCK, "do-keep", "do-reset", api.RESET, "do-share", "delete", "lab-draft"),
}
"""They act through the Kubernetes API or on the whole cluster, and respond with a panel or a confirmation."""
WITHOUT_CLUSTER_STATE = {
    *("login", "admin-login", "logout", "join", "join-class", "me", "my-labs", "word", "trouble", "glossary"),
    *("manual", "manual-page", "demos"),
    *(
        "resilience",
        "resilience-start",
        "resilience-cancel",
        "resilience-delete",
        "resilience-file",
        "resilience-replay",
    ),
    *("oidc-login", "oidc-callback", "lti-login", "lti-launch", "lti-keys", "campus-enter"),
    *("check", "kinds", "schema", "nowhere", "nothing-here", "api-docs", "api-openapi"),
    *("open-file", "begin-lab", "begin-script", "showing", "do-showing", "lab-picture"),
    *("learn", "learn-topic", "learn-continue", "learn-step", "next-assignment"),
    *("open-assignment", "wait-for-cluster", "hand-in-assignment", "game-day-runs", "game-day-report", "ballot"),
}
CLOSED_PANELS = {
    *("packet", "follow", "attempt", "controller", "container", "files", "secret-file", "keys", "values"),
    *("versions", "predict", "fault", "chaos", "workers", "raft", "impair", "waterfall"),
}
VARYING = re.compile(
    r"\b[A-Za-z0-9]{64}\b|\d{4}-\d\d-\d\dT[\d:.]+Z"
)  # CSRF tokens, and times that follow the wall clock
COMPONENT_FAULTS = """== setup
> kill kube-proxy/worker-1
> kill scheduler
> kill etcd-2
> partition node/worker-2 apiserver
"""


def subjects(learner):
    namespace, app = learner.values["namespace"], learner.values["app"]
    service = f"{namespace}/{app}"
    pod = f"{namespace}/{ClusterObject.objects.filter(resource='pods', namespace=namespace).earliest('name').name}"
    return dict.fromkeys(PANELS, "") | {
        **dict.fromkeys(("object", "edit", "delete", "versions", "follow"), f"services/{service}"),
        **dict.fromkeys(("container", "files", "secret-file"), f"{pod}/server"),
        **dict.fromkeys(("pod", "attempt"), pod),
        **dict.fromkeys(("service", "claim", "autoscaler"), service),
        **dict.fromkeys(("component", "fault"), "kube-proxy/worker-1"),
        **dict.fromkeys(("volume", "attachment", "storageclass"), "standard"),
        "node": "worker-2",
        **dict.fromkeys(("member", "impair"), "etcd-2"),
        "controller": "deployment",
        "packet": f",service/{service},,1",
        "predict": "kill/node/worker-1",
    }


def address(route, name):
    samples = dict.fromkeys(("name", "one", "other", "drill"), name) | {"seq": 1, "revision": 1, "subject": "etcd"}
    return reverse(route.name, kwargs={key: samples[key] for key in route.pattern.converters})


def command(*arguments):
    out = io.StringIO()
    with suppress(CommandError):
        call_command(*arguments, stdout=out)
    return out.getvalue()


def everything(learner, viewer):
    """Return all that the learner can read, by where it comes from."""
    cluster = learner.run.cluster
    base, past = f"/clusters/{cluster.name}", f"?at={cluster.clock_base - cluster.started - 1}"
    urls = [address(route, cluster.name) for route in ROUTES if route.name in PAGES - {"replay"}]
    urls += [f"{base}/{page}{past}" for page in ("snapshot.json", "replay.json", "text/")]
    urls += [f"{base}/inspect/{kind}/{subject}{at}" for kind, subject in subjects(learner).items() for at in ("", past)]
    urls += [f"{viewer}{base}/{page}" for page in ("snapshot.json", "text/", "inspect/node/worker-2")]
    responses = {url: learner.client.get(url) for url in urls}
    assert {url: each.status_code for url, each in responses.items() if each.status_code != 200} == {}
    found = {url: VARYING.sub("", each.text) for url, each in responses.items()}
    reader = FeedReader(server_of(cluster.pk))
    feed = [reader.catch_up(Position(cluster.revision, 0)), reader.read(), reader.read()]
    commands = [("why",), ("why", "node/worker-2"), ("status",), ("status", "--json"), ("chaos", "list")]
    found |= {" ".join(words): command(words[0], cluster.name, *words[1:]) for words in commands}
    return found | {"feed": orjson.dumps(feed, default=list).decode()}


def run_while_watched(learner):
    """Let the components fill the journal, pause the clock, and return the address of a share link."""
    cluster = learner.run.cluster
    with VirtualCluster(cluster, cluster.clock_base) as virtual:
        Cluster.objects.update(watched_until=1e12)
        virtual.shell(
            f"kubectl scale deployment {learner.values['app2']} -n {learner.values['namespace']} --replicas 3"
        )
        virtual.run(5)
        Cluster.objects.update(paused=True, clock_base=virtual.now())
    return learner.client.get(address_of(cluster)).url.rstrip("/")


def places(found, text):
    return {place for place, content in found.items() if text in content}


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
