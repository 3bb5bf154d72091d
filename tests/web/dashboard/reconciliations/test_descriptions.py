"""Step and Follow describe a reconciliation from what was recorded, and in the same way."""

import base64
import json
import re
from dataclasses import replace
from typing import Any

import pytest
from django.test import Client

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.journal.events import ClockSet
from core.journal.reading import newest
from core.lib.kube.resources import CRDS
from core.models import Cluster, JournalEntry
from core.simulator.engine.history.past import Forgotten
from core.simulator.engine.loop import control
from core.simulator.faults import act
from core.web.dashboard.inspect.read_only_view import read_only_view
from core.web.dashboard.lanes import Period
from core.web.dashboard.reconciliations import playback
from core.web.dashboard.recording.page import content_of
from tests.support.kubernetes.apiserver.objects import deployment, service
from tests.support.web.dashboard.demo import moment_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)
SHOP = "deployments/default/shop"
URL = "/clusters/test/reconciliation.json"
Shown = dict[str, Any]


def started(*, watched: bool = True) -> World:
    world = World(workers=2, profile="classroom")
    world.run(20)
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=1e12 if watched else 0)
    world.create("services", service("shop", selector={"app": "shop"}))
    world.run(1)
    return world


def with_shop(replicas: int = 2, *, watched: bool = True) -> World:
    world = started(watched=watched)
    world.create("deployments.apps", deployment("shop", replicas=replicas))
    world.run(6)
    return world


def pause(world: World) -> None:
    """The test's own clock is ahead of the row's."""
    control.pause(world.cluster)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now)


def followed(view: ClusterView, subject: str = SHOP, *, has_snapshot: bool = False) -> list[Shown]:
    chain = playback.trace_of(view, subject)
    return [playback.in_trace(view, chain, index, has_snapshot=has_snapshot) for index in range(len(chain))]


def stepped(client: Client, world: World) -> Shown:
    control.step(world.cluster)
    (step,) = newest(world.cluster.pk, [ClockSet], 1)
    return client.get(f"{URL}?step={step.seq}").json() | {"did": step.event.did}


def caption(shown: Shown) -> list[str]:
    texts = [shown[part] and shown[part]["text"] for part in ("woken_by", "compared", "wrote")]
    return [text and re.sub(r"-[a-z0-9]{8,10}(-[a-z0-9]{5})?\b", "-…", text) for text in (shown["title"], *texts)]


def labels(shown: Shown) -> list[str]:
    return [message["text"] for message in shown["messages"]]


def test_a_write_is_followed_from_the_user_to_the_rules_on_each_node() -> None:
    user, rollout, replicas, scheduling, *rest = followed(moment_of(with_shop()))
    assert caption(user) == ["The client kubernetes-admin", None, None, "Created Deployment shop"]
    assert labels(user) == ["create Deployment", "stored"]
    assert rollout["wrote"]["detail"].count("Deployment shop") == 1  # it wrote the Deployment twice
    assert caption(replicas) == [
        "ReplicaSet controller",
        "ReplicaSet shop-… was added",
        "Pods: wants 2, has 0",
        "Created 2 Pods",
    ]
    assert labels(replicas) == ["watch: ReplicaSet added", "create 2 Pods", "stored"]
    assert caption(scheduling)[2].startswith("The scheduler chose worker-1 from 2")
    assert caption(scheduling)[3] == "Bound Pod shop-… to worker-1"
    slices = next(each for each in rest if "EndpointSlice" in each["wrote"]["text"])
    assert [row["kind"] for row in slices["stored"]["rows"]][:2] == ["Service", "EndpointSlice"]
    assert rest[-1]["actors"] == ("component/kube-proxy/worker-1", "component/kube-proxy/worker-2")
    assert labels(rest[-1]) == ["watch: EndpointSlice modified"]


def test_the_tree_and_the_snapshot_hold_the_objects_of_that_reconciliation() -> None:
    trace = followed(moment_of(with_shop()), has_snapshot=True)[:4]
    trees = [[(row["depth"], row["kind"], row["fact"]) for row in each["stored"]["rows"]] for each in trace]
    owners = [(0, "Deployment", "replicas: 2"), (1, "ReplicaSet", "replicas: 2")]
    assert trees[:3] == [owners[:1], owners, [*owners, (2, "Pod", "no node"), (2, "Pod", "no node")]]
    assert sorted(fact for _, _, fact in trees[3][2:]) == ["no node", "node: worker-1"]
    for shown in trace:
        pods = [row["name"] for row in shown["stored"]["rows"] if row["kind"] == "Pod"]
        assert (
            sorted(set(re.findall(r"default/(shop-\w+-\w+)", json.dumps(shown["snapshot"]["objects"]["pods"])))) == pods
        )


@pytest.mark.parametrize("watched", [True, False])
def test_a_kubelet_is_woken_by_the_binding_only_once(watched: bool) -> None:
    trace = followed(moment_of(with_shop(1, watched=watched)))
    first, *later = (each for each in trace if each["place"] == "node/worker-1" and each["revisions"])
    assert caption(first)[1] == "Pod shop-… was bound to worker-1"
    assert labels(first)[0] == "watch: Pod added"  # its watch selects the Pods of its node
    assert {caption(each)[1] for each in later} == {"A timer, or the container runtime"}
    assert not any("watch" in label for each in later for label in labels(each))
    assert any("started: false → true" in each["wrote"]["detail"] for each in later)
    assert "Ready: False → True" in later[-1]["wrote"]["detail"]
    assert any(each["compared"] for each in trace) == watched


def test_a_controller_that_was_paused_is_still_woken_by_its_watch() -> None:
    world = with_shop()
    act(world.cluster, "pause", "controller-manager", now=world.clock.now)
    world.patch("deployments.apps", "default", "shop", {"spec": {"replicas": 3}})
    world.run(5)
    act(world.cluster, "resume", "controller-manager", now=world.clock.now)
    world.run(2)
    user, rollout, *_ = followed(moment_of(world), playback.LATEST)
    assert user["wrote"] == {"text": "Changed Deployment shop", "detail": "replicas: 2 → 3"}
    assert rollout["woken_by"] == {"text": "Deployment shop was changed", "detail": "replicas: 2 → 3"}


def test_a_restarted_controller_finds_the_change_in_its_list() -> None:
    world = with_shop()
    act(world.cluster, "kill", "controller-manager", now=world.clock.now)
    world.patch("deployments.apps", "default", "shop", {"spec": {"replicas": 3}})
    world.run(5)
    act(world.cluster, "restart", "controller-manager", now=world.clock.now)
    world.run(30)
    _, rollout, replicas, *_ = followed(moment_of(world), playback.LATEST)
    assert rollout["woken_by"] == {
        "text": "Its start: it listed all objects",
        "detail": "Earlier: Deployment shop was changed",
    }
    assert labels(rollout)[0] == "list after its start"
    assert labels(replicas)[0] == "watch: ReplicaSet modified"


def test_a_step_and_its_replay_agree_and_name_the_changed_fields(client: Client) -> None:
    world = started()
    pause(world)
    world.create("deployments.apps", deployment("shop", replicas=2))
    steps = [stepped(client, world) for _ in range(12)]
    assert steps[0]["did"].count("updated the status of Deployment shop") == 1
    statuses = [each for each in steps if each["wrote"]["text"].startswith("The status of")]
    assert len(statuses) > 3
    assert all(": " in each["wrote"]["detail"] for each in statuses)
    assert any("containerd: PullImage" in each["wrote"]["detail"] for each in statuses)
    for index, step in enumerate(steps[:3], 1):
        replay = client.get(f"{URL}?follow={SHOP}&index={index}").json()
        assert {name: replay[name] for name in step.keys() - {"did"}} | {"did": step["did"]} == step


def test_a_step_describes_its_write_and_not_the_renewals_that_it_skips(client: Client) -> None:
    world = started()
    world.run(8.5)
    world.clock.time += 0.5  # every Lease is due
    pause(world)
    world.create("deployments.apps", deployment("shop"))
    titles = [stepped(client, world)["title"] for _ in range(2)]
    assert titles == ["Deployment controller", "ReplicaSet controller"]


def test_a_retry_is_woken_by_a_timer_and_its_rejected_write_is_not_stored(client: Client) -> None:
    world = started()
    world.create("resourcequotas", {"metadata": {"name": "q", "namespace": "default"}, "spec": {"hard": {"pods": "0"}}})
    world.run(1)
    world.create("deployments.apps", deployment("shop"))
    world.run(1)
    pause(world)
    retry = stepped(client, world)
    assert caption(retry) == ["ReplicaSet controller", "A timer", "Pods: wants 1, has 0", "No object"]
    assert "exceeded quota" in retry["wrote"]["detail"]
    assert labels(retry) == ["write, not stored"]


def test_a_step_of_a_running_clock_pauses_it_and_appears_in_the_text_view(client: Client) -> None:
    world = started()
    pause(world)
    world.create("deployments.apps", deployment("shop", replicas=2))
    control.resume(world.cluster)
    client.post("/clusters/test/do/clock/step", {"pause": "yes"})
    assert Cluster.read(world.cluster.pk).paused
    assert "watch: Deployment added" in client.get("/clusters/test/text/").content.decode()
    before = Cluster.read(world.cluster.pk)
    page = client.get("/clusters/test/text/?follow=latest").content.decode()
    assert "Created Deployment shop" in page
    assert "index=1" in page
    after = Cluster.read(world.cluster.pk)
    assert (after.revision, after.clock_base) == (before.revision, before.clock_base)


def test_a_long_list_is_folded_and_a_deleted_object_leaves_the_tree() -> None:
    world = with_shop(20)
    victim = world.all("pods", "default")[-1]["metadata"]["name"]
    world.api("delete", "pods", "default", victim)
    world.run(40)
    user, *rest = followed(moment_of(world), f"pods/default/{victim}")
    assert (len(user["stored"]["rows"]), user["stored"]["total"]) == (12, 22)
    assert next(row["rank"] for row in user["stored"]["rows"] if row["name"] == victim) == 2
    removal = next(each for each in rest if each["wrote"]["text"] == f"Deleted Pod {victim}")
    assert removal["stored"]["rows"]
    assert victim not in [row["name"] for row in removal["stored"]["rows"]]


def test_no_reader_gets_a_secret_and_a_viewer_or_a_recording_gets_no_variable() -> None:
    world = with_shop(1)
    start, encoded = world.now, base64.b64encode(b"second-password").decode()
    world.create(
        "secrets", {"metadata": {"name": "key", "namespace": "default"}, "stringData": {"a": "first-password"}}
    )
    world.patch("secrets", "default", "key", {"data": {"a": encoded}})
    (secret,) = followed(moment_of(world), "secrets/default/key")
    assert secret["wrote"] == {"text": "Changed Secret key", "detail": ""}
    assert not secret["stored"]["rows"]
    shop = deployment("shop")["spec"]["template"]
    shop["spec"]["containers"][0]["env"] = [{"name": "TOKEN", "value": "plain-token"}]
    world.patch("deployments.apps", "default", "shop", {"spec": {"template": shop}})
    world.run(3)
    view = moment_of(world)
    assert "plain-token" in json.dumps(followed(view))
    assert "plain-token" not in json.dumps(followed(read_only_view(view), has_snapshot=True))
    with in_virtual_time(world):
        traces = content_of(Period(view.cluster, start, world.now))["traces"]
    assert "Changed Deployment shop" in [trace[0]["wrote"]["text"] for trace in traces.values()]
    assert not re.search(f"plain-token|-password|{encoded}", json.dumps(traces))


def test_an_exercise_reveals_nothing_that_it_hides() -> None:
    view = moment_of(with_shop(1))
    for hidden, subject in ((EXPLANATIONS, SHOP), (CAUSES, playback.LATEST)):
        with pytest.raises(NothingThere):
            playback.trace_of(replace(view, hidden={hidden: "hidden"}), subject)
    trace = followed(replace(view, hidden={"scheduler": "hidden"}))
    assert [each["compared"] for each in trace if each["place"] == "scheduler"] == [None]


def test_what_does_not_exist_is_reported(client: Client) -> None:
    World(workers=0)
    for query in ("step=1", "follow=", "follow=99999", "follow=pods/none&index=1"):
        response = client.get(f"{URL}?{query}")
        assert (response.status_code, list(response.json())) == (404, ["error"])


def test_a_parameter_that_is_no_number_is_named(client: Client) -> None:
    World(workers=0)
    for query in ("", "step=²", f"step={'9' * 30}", "follow=1&index=-1", "follow=1&index=x"):
        response, name = client.get(f"{URL}?{query}"), "index" if "index" in query else "step"
        assert (response.status_code, response.json()) == (400, {"error": f"{name} must be a whole number."})
    assert "index must be a whole number." in client.get("/clusters/test/text/?follow=1&index=x").text


def test_a_custom_resource_is_named_by_its_kind() -> None:
    world = started()
    schema = {"openAPIV3Schema": {"type": "object"}}
    spec = {"group": "example.com", "scope": "Namespaced", "names": {"plural": "widgets", "kind": "Widget"}}
    spec["versions"] = [{"name": "v1", "served": True, "storage": True, "schema": schema}]
    world.create(CRDS, {"metadata": {"name": "widgets.example.com"}, "spec": spec})
    world.run(2)
    widget = {"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "one", "namespace": "default"}}
    world.create("widgets.example.com", widget)
    (created,) = followed(moment_of(world), playback.LATEST)
    assert (created["wrote"]["text"], labels(created)[0]) == ("Created Widget one", "create Widget")


def test_removing_the_last_finalizer_is_an_update() -> None:
    world = started()
    world.create("configmaps", {"metadata": {"name": "held", "namespace": "default", "finalizers": ["a.example/b"]}})
    world.api("delete", "configmaps", "default", "held")
    world.patch("configmaps", "default", "held", {"metadata": {"finalizers": None}})
    (released,) = followed(moment_of(world), playback.LATEST)
    assert released["wrote"]["text"] == "Removed the last finalizer of ConfigMap held, which completed the deletion"
    assert labels(released)[0] == "update ConfigMap"


def test_a_write_that_is_older_than_the_journal_is_replayed_without_a_snapshot() -> None:
    world = with_shop(1)
    JournalEntry.objects.filter(time__lt=world.now - 5.5).delete()
    view = moment_of(world)
    user, _, replicas, *_ = followed(view, has_snapshot=True)
    assert (caption(user)[3], caption(replicas)[3]) == ("Created Deployment shop", "Created Pod shop-…")
    assert "snapshot" not in user
    with pytest.raises(Forgotten):  # an exercise removes the journal of its set-up
        followed(replace(view, hidden={CAUSES: "hidden"}))
    Cluster.objects.filter(pk=world.cluster.pk).update(forgotten=user["write"])
    with pytest.raises(Forgotten):
        followed(view)
