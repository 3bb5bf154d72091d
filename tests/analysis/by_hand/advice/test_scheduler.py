"""What the scheduler would do, and why."""

import pytest

from core.analysis.by_hand.advice import advise
from core.analysis.by_hand.advice.node_choice import ADVANTAGES
from core.analysis.by_hand.advice.roles import SUGGESTIONS_MAX
from core.kubernetes.scheduler.framework import Score
from core.kubernetes.scheduler.plugins import REGISTRY
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import annotations_of, key_of
from core.lib.kube.storage import CLAIMS, SELECTED_NODE
from core.lib.kube.wellknown import HOSTNAME
from core.web.dashboard.inspect.read_only_view import read_only_view
from tests.support.analysis.advice import actions_now, advice_now, web_world
from tests.support.analysis.gaps import inject
from tests.support.builders import make_pod
from tests.support.volumes import claiming, make_claim
from tests.support.web.dashboard.demo import moment_of

pytestmark = pytest.mark.django_db
ROLE = ManualRole.SCHEDULER


@pytest.fixture
def world():
    return web_world("kill scheduler")


def create(world, *pods):
    for pod in pods:
        world.create("pods", pod.obj())


def test_waiting_pods_count_on_each_others_placement(world):
    create(world, *(make_pod(name).asks(cpu="3") for name in "abcd"))
    *bindings, last = advice_now(world, ROLE).suggestions
    assert sorted(each.action.argument for each in bindings) == ["worker-1", "worker-2", "worker-3"]
    assert (last.text, last.action) == ("Leave d waiting: no node fits.", None)
    assert last.reason.endswith("3 Insufficient cpu.")


def test_the_real_scheduler_makes_the_advised_bindings(world):
    create(world, *(make_pod(f"p{size}").asks(cpu=f"{size}00m") for size in range(1, 9)))
    advised = actions_now(world, ROLE)
    inject(world, "restart scheduler")
    world.run(30)
    pods = [world.get("pods", "default", f"p{size}") for size in range(1, 9)]
    assert advised == [f"bind {key_of(pod)} {pod['spec']['nodeName']}" for pod in pods]


def test_the_reason_names_the_best_score_and_the_rejected_nodes(world):
    create(world, make_pod("big").asks(cpu="3").on("worker-1"))
    create(world, make_pod("small").asks(cpu="1").on("worker-2"))
    create(world, make_pod("new").asks(cpu="2"))
    (suggestion,) = advice_now(world, ROLE).suggestions
    assert suggestion.text == "Bind new to worker-3."
    assert suggestion.reason.startswith("worker-3 has the best score: ")
    assert "for worker-2. More of its CPU and memory is free." in suggestion.reason
    assert "Ruled out: worker-1 (Insufficient cpu)." in suggestion.reason


def test_a_tie_and_a_single_node_are_named_as_such(world):
    create(world, make_pod("any"), make_pod("picky").selects(**{HOSTNAME: "worker-2"}))
    tie, single = (each.reason for each in advice_now(world, ROLE).suggestions)
    assert tie.endswith("so any of them would do: worker-1, worker-2, worker-3.")
    assert single.startswith("worker-2 is the only node that fits.")


def test_every_scoring_plugin_has_a_sentence():
    assert ADVANTAGES.keys() == {plugin.name for plugin in REGISTRY if issubclass(plugin, Score)}


def create_urgent(world, name, cpu):
    priority = {"metadata": {"name": name}, "value": 1000}
    world.create("priorityclasses.scheduling.k8s.io", priority)
    pod = make_pod(name).asks(cpu=cpu).selects(**{HOSTNAME: "worker-1"})
    pod.spec["priorityClassName"] = name
    create(world, pod)


def test_many_preemptions_end_the_advice_with_a_note(world):
    create(world, make_pod("batch").asks(cpu="3700m").on("worker-1"))
    for name in "abcd":
        create_urgent(world, name, cpu="500m")
    advice = advice_now(world, ROLE)
    assert len(advice.suggestions) == 3
    assert advice.note == "The advice ends after 3 preemptions."


def test_preemption_names_the_victim_and_offers_no_binding(world):
    create(world, make_pod("batch").asks(cpu="3").on("worker-1"))
    create_urgent(world, "urgent", cpu="3")
    (suggestion,) = advice_now(world, ROLE).suggestions
    assert suggestion.text == "Delete batch to make room for urgent on worker-1."
    assert suggestion.action is None


def test_pods_that_share_a_delayed_claim_get_the_same_node(world):
    world.create(CLAIMS, make_claim())
    create(world, claiming(make_pod("a")), claiming(make_pod("b")))
    advice = advice_now(world, ROLE)
    (suggestion,) = advice.suggestions
    assert "would request the Pod's volume there" in suggestion.reason
    assert advice.note == "The scheduler would not bind b until the volumes exist."
    assert SELECTED_NODE not in annotations_of(world.get(CLAIMS, "default", "data"))


def test_a_read_only_view_masks_a_secret_in_the_schedulers_message(world):
    secret = {"metadata": {"name": "db", "namespace": "default"}}
    world.create("secrets", secret | {"stringData": {"password": "correct-horse-9"}})
    taint = {"key": "owner", "value": "correct-horse-9", "effect": "NoSchedule"}
    world.patch("nodes", "", "worker-1", {"spec": {"taints": [taint]}})
    create(world, make_pod())
    assert "correct-horse-9" in advice_now(world, ROLE).suggestions[0].reason
    (shown,) = advise(read_only_view(moment_of(world)), ROLE).suggestions
    assert "Ruled out: worker-1" in shown.reason
    assert "correct-horse-9" not in shown.reason


def test_a_gated_pod_is_named_in_the_note(world):
    create(world, make_pod("held").gated("quota"))
    advice = advice_now(world, ROLE)
    assert advice.suggestions == ()
    assert advice.note == "The scheduler ignores Pods with a scheduling gate: held."


def test_long_advice_says_that_it_is_cut_and_unschedulable_pods_do_not_fill_it(world):
    numbers = range(SUGGESTIONS_MAX + 1)
    create(world, *(make_pod(f"huge-{number}").asks(cpu="64") for number in numbers))
    create(world, *(make_pod(f"small-{number}") for number in numbers))
    assert len(actions_now(world, ROLE)) == SUGGESTIONS_MAX
    assert advice_now(world, ROLE).note == "These are only the first 20 steps."
