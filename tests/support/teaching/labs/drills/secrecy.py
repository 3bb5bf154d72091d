"""Collects everything that a learner can read during a drill."""

import io
import re
from contextlib import suppress

import orjson
from django.core.management import CommandError, call_command
from django.urls import reverse

from core.models import Cluster, ClusterObject
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.web.dashboard.api import paths as api
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.reader import FeedReader
from core.web.dashboard.inspect.registry import PANELS
from tests.support.teaching.classroom.people import address_of
from tests.support.teaching.classroom.routes import ROUTES

PAGES = {
    *("home", "labs", "drills", "begin-drill", "stage", "lab", "lab-step", "text", "compare", "outlook", "find"),
    *("snapshot", "replay", "timeline", "application", api.CLUSTERS, api.CLUSTER, api.STATUS, api.FAULTS),
}
"""Routes that `everything` reads."""
VARYING = re.compile(
    r"\b[A-Za-z0-9]{64}\b|\d{4}-\d\d-\d\dT[\d:.]+Z"
)  # CSRF tokens, and times that follow the wall clock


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
    urls += [f"{base}/application.json?level=traffic"]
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
