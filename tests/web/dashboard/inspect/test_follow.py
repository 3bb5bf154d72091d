"""A write is followed from the hand that made it to the rules on each node."""

import re
from html import unescape

import jsonschema_rs
import pytest
from django.test import Client

from core.analysis.readmodel.cluster_view import NothingThere
from core.journal.consequences import Change, Span
from core.journal.events import Considered, Decided, Reconciled
from core.models import Cluster, JournalEntry
from core.simulator.faults import act
from core.web.dashboard.inspect.follow import facts, otlp, words
from core.web.dashboard.inspect.follow.facts import Followed
from core.web.dashboard.inspect.follow.panel import follow
from tests.support.kubernetes.apiserver.objects import config_map, deployment, pod, service
from tests.support.web.dashboard.demo import moment_of
from tests.support.web.dashboard.opentelemetry import TRACES
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)
SHOP = "deployments/default/shop"


def shop(*, watched: bool = True) -> World:
    """A Deployment of one pod behind a Service, and time enough for all that follows."""
    world = World(workers=2, profile="classroom")
    world.run(20)
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=1e12 if watched else 0)
    world.run(1)
    world.create("services", service("shop", selector={"app": "shop"}))
    world.create("deployments.apps", deployment("shop", replicas=1))
    world.run(30)
    world.cluster.refresh_from_db()
    return world


def read(world: World, subject: str = SHOP) -> Followed:
    return facts.read(moment_of(world), subject)


def said(found: Followed, span: Span) -> str:
    revision = getattr(span.what, "revision", 0)
    return re.sub(r"-[a-z0-9]{8,10}(-[a-z0-9]{5})?\b", "-…", words.sentence(span, found.states.get(revision)))


def test_a_deployment_is_followed_to_the_rules_on_each_node() -> None:
    found = read(shop())
    lines = [said(found, span) for span in found.root.every()]
    story = (
        "kubernetes-admin created Deployment shop",
        "The deployment controller created ReplicaSet shop-…",
        "The replicaset controller created Pod shop-…",
        "The scheduler bound Pod shop-… to worker-",
        "The containerd on worker-1 PullImage",
        "The kubelet on worker-1 updated the status of Pod shop-…: Running",
        "1 of 1 endpoint ready",
        "The kube-proxy on worker-2 wrote",
    )
    places = [next(number for number, line in enumerate(lines) if part in line) for part in story]
    assert places == sorted(places)
    assert found.unseen == 0


def test_a_pod_is_followed_from_its_creation_and_knows_what_it_comes_from() -> None:
    world = shop()
    (pod,) = world.all("pods", "default")
    found = read(world, f"pods/default/{pod['metadata']['name']}")
    assert said(found, found.root).startswith("The replicaset controller created Pod")
    assert [one.resource for one in found.before] == ["replicasets.apps", "deployments.apps"]


def lines(world: World, revision: str) -> list[str]:
    """Who did what, and how each write went."""
    world.cluster.refresh_from_db()
    found = read(world, revision)
    return [line for span in found.root.every() for line in (said(found, span), *words.how(span.steps))]


def test_each_row_stands_under_its_cause_and_only_containerd_was_told() -> None:
    world = shop()
    panel = follow(moment_of(world), SHOP)
    assert panel.notes == ("Each row was caused by the row that it is nested under. All times are in cluster time.",)
    for span in panel.facts.root.every():
        assert {each.what.cause for each in span.after} <= {getattr(span.what, "revision", None)}
    assert panel.why.text.endswith(
        "Only containerd was called directly, by the kubelet. Every other component reacted to a change "
        "that it saw through a watch."
    )
    made = world.create("configmaps", config_map("a"))["metadata"]["resourceVersion"]
    world.cluster.refresh_from_db()
    alone = follow(moment_of(world), made)
    assert alone.why.text == "What did this write cause? It has not changed any other object yet."
    assert "A real cluster does not record causes." in alone.rows["real"]


def test_a_pod_that_fits_nowhere_wakes_only_who_sees_it() -> None:
    world = shop()
    made = world.create("pods", pod("big", nodeSelector={"disk": "none"}))["metadata"]["resourceVersion"]
    world.run(10)
    told = lines(world, made)
    assert any(line.startswith("The scheduler found no node for Pod big: 0/2 nodes are available") for line in told)
    assert "the scheduler found no feasible node" in told
    why = follow(moment_of(world), made).why.text
    assert why.endswith(
        "No component called another directly: each one reacted to a change that it saw through a watch."
    )


def test_only_who_deletes_a_pod_marks_it() -> None:
    world = shop()
    world.create("pods", pod("lone"))
    world.run(10)
    marked = world.api("delete", "pods", "default", "lone")["metadata"]["resourceVersion"]
    world.run(60)
    told = lines(world, marked)
    assert [line for line in told if "for deletion" in line] == ["kubernetes-admin marked Pod lone for deletion"]
    assert any(re.match("The kubelet on worker-. updated the status of Pod lone", line) for line in told)
    assert any(re.match("The kubelet on worker-. deleted Pod lone", line) for line in told)


def test_more_than_can_be_read_is_counted(monkeypatch: pytest.MonkeyPatch) -> None:
    world = shop()
    every = sum(isinstance(span.what, Change) for span in read(world).root.every())
    monkeypatch.setattr(facts, "SHOWN", 5)
    assert f"{every - 5} more resulting changes are not shown." in follow(moment_of(world), SHOP).notes
    monkeypatch.setattr(facts, "SHOWN", every - 1)
    assert "1 more resulting change is not shown." in follow(moment_of(world), SHOP).notes


def test_a_write_is_stored_by_a_majority_and_by_a_group_of_one_alone() -> None:
    (stored,) = (line for line in lines(shop(), "deployments/default/shop")[:5] if "appended log entry" in line)
    assert re.fullmatch(
        r"the leader etcd-0 appended log entry \d+ and etcd-1, etcd-2 acknowledged it, so a quorum has stored it",
        stored,
    )
    alone = World("alone", members=1, workers=0)
    Cluster.objects.filter(pk=alone.cluster.pk).update(watched_until=1e12)
    alone.run(1)
    made = alone.create("configmaps", config_map("a"))["metadata"]["resourceVersion"]
    assert "etcd committed the write: a single member is its own quorum" in lines(alone, made)


def test_a_write_as_the_controller_manager_itself_names_no_controller() -> None:
    """The leader election and the token controller share this user, so only the process is certain."""
    assert words.writer("system:kube-controller-manager").name == "controller manager"


def test_the_scheduler_takes_turns_among_equals() -> None:
    told = [line for line in lines(shop(), SHOP) if line.startswith("the scheduler chose")]
    assert told == ["the scheduler chose worker-1 from 2 feasible nodes; 2 were tied, so it chose round-robin"]


def test_what_nobody_looked_at_is_said_to_be_unknown() -> None:
    world = shop(watched=False)
    panel = follow(moment_of(world), SHOP)
    assert any("happened while the dashboard was closed" in note for note in panel.notes)
    assert panel.facts.unseen > 5


def test_a_write_that_waited_for_a_quorum_says_how_long() -> None:
    world = shop()
    for name in ("etcd-1", "etcd-2"):
        act(world.cluster, "kill", name, now=world.clock.now)
    world.run(5)
    assert JournalEntry.objects.filter(cluster=world.cluster, kind="etcd.quorum").exists()
    act(world.cluster, "restart", "etcd-1", now=world.clock.now)
    world.run(5)
    made = world.create("configmaps", config_map("a"))
    world.cluster.refresh_from_db()
    round = read(world, made["metadata"]["resourceVersion"]).root.steps.round
    assert round is not None
    assert len(round.followers) == 1  # two of three have it: that is enough


def test_what_is_forgotten_is_said_to_be() -> None:
    world = World(workers=0)
    for subject in ("999999", "²", "pods/default/nobody", ""):
        with pytest.raises(NothingThere, match="was not found: it was compacted or never existed"):
            read(world, subject)


def test_each_row_can_be_played_and_opens_its_proof(client: Client) -> None:
    shop()
    page = client.get(f"/clusters/test/inspect/follow/{SHOP}").content.decode()
    rows = re.findall(r'data-follow="(\d+)" data-span="(\w+)"', page)
    assert len(rows) > 15
    for write, span in rows:
        assert span in client.get(f"/clusters/test/reconciliation.json?follow={write}&span={span}").json()["spans"]
    assert page.count("<details") == page.count("</details>")
    for subject in set(re.findall(r'data-inspect="([^"]+)"', page)):
        opened = client.get(f"/clusters/test/inspect/{unescape(subject)}")
        assert opened.status_code == 200
        assert "was not found" not in opened.content.decode() or "endpointslices" in subject


def test_a_followed_write_is_a_trace_that_other_tools_read(client: Client) -> None:
    world = shop()
    found = read(world)
    trace = otlp.export(world.cluster, found)
    jsonschema_rs.validator_for(TRACES).validate(trace)
    spans = [span for service in trace["resourceSpans"] for scope in service["scopeSpans"] for span in scope["spans"]]
    assert len({span["traceId"] for span in spans}) == 1
    ids = {span["spanId"] for span in spans}
    assert len(ids) == len(spans) == len(list(found.root.every()))
    assert [span["name"] for span in spans if span.get("parentSpanId") not in ids] == ["created Deployment shop"]
    assert all(int(span["startTimeUnixNano"]) <= int(span["endTimeUnixNano"]) for span in spans)
    revision = getattr(found.root.what, "revision", 0)
    assert client.get(f"/api/clusters/test/follow/{revision}").json().keys() == trace.keys()
    assert client.get("/api/clusters/test/follow/999999").status_code == 404


def test_the_work_before_a_write_is_told() -> None:
    work = Reconciled(target="scheduler", loop="scheduler", key="shop/web", note="bound it")
    assert words.handled(work) == f"scheduler reconciled {work.key}: bound it"
    decision = Decided("default/web", "w1", nodes=(Considered("w1", None, ""),))
    assert words.decided(decision) == "the scheduler chose w1 from 1 feasible node"
