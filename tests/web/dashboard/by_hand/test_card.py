"""The card of the roles that a user has taken over, as a part of the diagram."""

import re

import pytest
from django.test import Client

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.manual_roles import ManualRole
from core.web.dashboard.history.document import standalone
from core.web.dashboard.lanes import Period
from core.web.dashboard.parts.by_hand import items
from core.web.dashboard.parts.names import parts_problem
from core.web.dashboard.recording.parts import parts_of
from core.web.dashboard.recording.present import diagram_of
from tests.support.analysis.manual_roles import do
from tests.support.kubernetes.controllers.stage import pod
from tests.support.markup import compact
from tests.support.web.dashboard.by_hand import BASE, BIND, card, run, values_of, world_with
from tests.support.web.dashboard.hand import kubectl
from tests.support.web.dashboard.views.htmx import send

pytestmark = pytest.mark.django_db(transaction=True)

SCHEDULER, REPLICA_SET = ManualRole.SCHEDULER, ManualRole.REPLICA_SET
CONTROLS = re.compile(r"data-action|hx-post|data-by-hand-advice|You are")


def test_scheduler_offers_each_node_for_each_waiting_pod(client: Client) -> None:
    run(world_with(SCHEDULER, waiting=3), 8)
    html = card(client)
    assert "You are the scheduler" in html
    assert values_of("data-work-item", html) == [f"pod/default/tea-{number}" for number in range(3)]
    assert f'data-action="{BIND}" data-target="node/worker-2"' in compact(html)
    assert len(values_of("data-action", html)) == 9
    assert re.search(r">waiting (9|10) s<", html)
    assert ("3 to do" in html, "data-by-hand-tab" in html) == (True, False)
    assert len(set(values_of("id", html))) == len(values_of("id", html))


@pytest.mark.parametrize("role", ManualRole)
def test_card_without_work_says_what_the_loop_watches(client: Client, role: ManualRole) -> None:
    world_with(role)
    html = card(client, role)
    assert re.search(r"Nothing to do\..* watches ", html)
    assert f'data-verb="hand-back" data-target="{role.target}"' in compact(html)


def test_tabs_count_the_open_items_of_each_role(client: Client) -> None:
    world = world_with(SCHEDULER, REPLICA_SET, waiting=2)
    kubectl(world, "scale deployment web --replicas 6")
    run(world, 2)
    html = card(client, REPLICA_SET)
    assert values_of("data-by-hand-tab", html) == ["replicaset", "scheduler"]
    assert values_of("data-count", html) == ["1", "2"]
    assert values_of("data-slot", html) == ["ready"] * 4 + ["missing"] * 2
    assert "Hand back all" in html


@pytest.mark.parametrize("role", ["node", "", "<b>"])
def test_role_that_is_not_taken_gives_the_first_one_that_is(client: Client, role: str) -> None:
    world = world_with(SCHEDULER)
    assert values_of("data-role", card(client, role)) == ["scheduler"]
    do(world, "hand-back scheduler", wait=None)
    assert "You have not taken over a role." in card(client, role)


def test_bar_compares_the_larger_request_with_the_largest_node(client: Client) -> None:
    world = world_with(SCHEDULER)
    half = ClusterView.of(world.cluster).capacity("worker-1")["cpu"] // 2
    container = {"name": "tea", "image": "nginx:1.27", "resources": {"requests": {"cpu": f"{half}m", "memory": "1Mi"}}}
    world.create("pods", pod("tea", labels={}) | {"spec": {"containers": [container]}})
    html = card(client)
    assert 'class="mark-segment" width="50%"' in html
    assert values_of("data-cpu", html) == [str(half)]


def test_long_list_shows_its_first_items_and_a_count(client: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    world_with(SCHEDULER, waiting=20, workers=5)
    html = card(client)
    assert len(values_of("data-work-item", html)) == items.ITEMS_MAX
    assert "8 more" in html
    assert html.count(">2 more</summary>") == items.ITEMS_MAX
    monkeypatch.setattr(items, "BUTTONS_MAX", 22)
    assert len(values_of("data-action", card(client))) == 20


def test_card_is_sent_only_after_a_change(client: Client) -> None:
    world = world_with(SCHEDULER, waiting=2)
    (version,) = values_of("data-version", card(client))
    run(world, 20)
    assert card(client, version=version) == ""
    german = client.get(f"{BASE}part", {"name": "by-hand/", "version": version}, headers={"Accept-Language": "de"})
    assert values_of("data-version", german.text) not in ([], [version])
    send(client, "do/by-hand", action=BIND)
    assert values_of("data-work-item", card(client, version=version)) == ["pod/default/tea-1"]


def test_past_shows_the_work_without_actions(client: Client) -> None:
    world = world_with(SCHEDULER, waiting=1)
    then = str(world.now - world.cluster.started)
    run(world, 5)
    do(world, "hand-back scheduler", wait=None)
    run(world, 5)
    html = card(client, at=then)
    assert values_of("data-work-item", html) == ["pod/default/tea-0"]
    assert "Scheduler by hand" in html
    assert not CONTROLS.search(html)


def test_exported_demo_has_the_work_without_actions() -> None:
    world = world_with(SCHEDULER, waiting=1)
    (html,) = diagram_of(ClusterView.of(world.cluster), "overview", (), ())["by_hand"].values()
    assert values_of("data-work-item", html) == ["pod/default/tea-0"]
    assert not CONTROLS.search(html)
    do(world, "hand-back scheduler", wait=None)
    world.cluster.reread()
    assert "by_hand" not in diagram_of(ClusterView.of(world.cluster), "overview", (), ())


def test_recording_stores_the_card_without_actions() -> None:
    world = world_with(SCHEDULER, waiting=1)
    run(world, 5)
    period = Period(world.cluster, world.cluster.started, world.now)
    *_, last = parts_of(period, standalone(period))
    html = last["html"]["by-hand/scheduler"]
    assert values_of("data-work-item", html) == ["pod/default/tea-0"]
    assert not CONTROLS.search(html)


def test_lesson_can_select_one_role_beside_any_other_part() -> None:
    assert not parts_problem(["by-hand/scheduler", "node/worker-1"])
    assert not parts_problem(["by-hand/node", "etcd"])
    assert "unknown part" in parts_problem(["by-hand/kubelet"])
    assert "one role" in parts_problem(["by-hand/node", "by-hand/scheduler"])


def test_a_pod_of_a_statefulset_has_its_real_name(client: Client) -> None:
    world = world_with(ManualRole.SCHEDULER)
    labels = {"app": "db"}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "db", "image": "redis"}]}}
    spec = {"selector": {"matchLabels": labels}, "template": template}
    world.create("statefulsets.apps", {"metadata": {"name": "db", "namespace": "default"}, "spec": spec})
    run(world, 1)
    assert "<b>db</b>-0<" in client.get(f"{BASE}part?name=by-hand/scheduler").text
