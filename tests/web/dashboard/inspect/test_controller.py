"""Control loops: what they did, and why they do nothing or the same again."""

import re
from dataclasses import replace

import pytest

from core.analysis.readmodel.cluster_view import NothingThere, Past
from core.journal.events import Compared, Depth, QueuedKey, QueuesChanged, Reconciled
from core.web.dashboard.inspect.controller import facts, words
from core.web.dashboard.inspect.controller.facts import LOOPS, Controller, Manager, Reconciliation, Run, purpose, runs
from core.web.dashboard.inspect.controller.panel import controller, controllers
from core.web.dashboard.inspect.failing import Failure
from core.web.dashboard.inspect.silence import FailurePoint, Unavailability
from tests.support.web.dashboard.scene import NOW, past, scene

STOPPED = Unavailability(FailurePoint.PROCESS, "the controller manager", "stopped", 60)
FAILURE = Failure("controller-manager", "", "replicaset", "", 0, "KeyError", 7, 95, 33)


def deed(key: str = "default/web", age: float = 1.0, **more: object) -> Reconciliation:
    return Past(0, age, Reconciled("controller-manager", "replicaset", key, **more))  # type: ignore[arg-type]


RETRIED = Controller("replicaset", runs=(Run(deed(age=2, note="conflict", retry_after=5)),))

WHYS = {
    "at work": (Controller("replicaset"), "What does it do? The ReplicaSet controller", False),
    "stopped": (
        Controller("replicaset", silence=STOPPED),
        "The controller manager has been stopped for 1 min. The Repl",
        True,
    ),
    "tries again": (
        RETRIED,
        "The last recorded reconcile of default/web failed: conflict. The next retry is in 3 s.",
        True,
    ),
    "was to try again": (
        Controller("replicaset", runs=(Run(deed(age=9, note="conflict", retry_after=5)),)),
        "A retry has been due since then, but none was recorded.",
        True,
    ),
    "fails by itself": (
        replace(RETRIED, failures=(FAILURE,)),
        "The replicaset loop has not run for 1 min 35 s, although the other loops are running: KeyError.",
        True,
    ),
}


@pytest.mark.parametrize(("found", "says", "is_wrong"), WHYS.values(), ids=WHYS)
def test_loop_says_what_it_does_or_why_not(found: Controller, says: str, is_wrong: bool) -> None:
    assert says in words.why(found).text
    assert words.why(found).is_wrong is is_wrong


MANAGERS = {
    "at work": (
        Manager("controller-manager", "running"),
        (
            "Each controller runs a control loop: it compares the desired state with the current state and acts "
            "to reduce the difference."
        ),
        False,
    ),
    "stopped": (
        Manager("controller-manager", "stopped", STOPPED),
        (
            "Why is nothing being reconciled? The controller manager has been stopped for 1 min. Deployments get "
            "no new Pods, and lost Pods are not replaced."
        ),
        True,
    ),
    "with a loop that fails": (Manager("controller-manager", "running", failures=(FAILURE,)), "KeyError", True),
    "of the cloud": (
        Manager("cloud-controller-manager", "running"),
        (
            "What does it do? The cloud controller manager connects the cluster to the cloud provider. It looks "
            "up the machine behind each node, creates routes to the nodes' Pod networks, and provisions load "
            "balancers for Services of type LoadBalancer. The cloud is simulated."
        ),
        False,
    ),
    "of the cloud, stopped": (
        Manager("cloud-controller-manager", "stopped", STOPPED),
        (
            "New nodes stay tainted and get no Pods, the Node objects of deleted machines are not removed, and "
            "new Services of type LoadBalancer get no external IP."
        ),
        True,
    ),
    "unheard": (
        Manager("controller-manager", "running", Unavailability(FailurePoint.APISERVER, "the API server", "paused", 3)),
        "The process is running, but the API server has been paused for 3 s.",
        True,
    ),
}


@pytest.mark.parametrize(("manager", "says", "is_wrong"), MANAGERS.values(), ids=MANAGERS)
def test_manager_says_what_follows_for_all(manager: Manager, says: str, is_wrong: bool) -> None:
    assert says in words.why_manager(manager, words.ABOUT[manager.name]).text
    assert words.why_manager(manager, words.ABOUT[manager.name]).is_wrong is is_wrong


@pytest.mark.parametrize("name", LOOPS)
def test_every_controller_says_what_it_is_for(name: str) -> None:
    assert re.match(r"The [\w -]+(controller|manager|collector)\b.*: \w", purpose(name))


DEEDS = {
    "in its own words": (deed(note="created 1 pod", writes=1), "created 1 pod"),
    "in numbers": (deed(writes=2), "wrote 2 changes"),
    "nothing": (deed(), "no changes needed"),
}


@pytest.mark.parametrize(("done", "says"), DEEDS.values(), ids=DEEDS)
def test_deed(done: Reconciliation, says: str) -> None:
    assert words.did(done) == says


def test_deeds_alike_are_one_row_not_counted_beyond_what_was_looked_at() -> None:
    same = [deed(note="created 1 pods")] * 40
    assert [words.times(run) for run in runs(same, most=40)] == ["×40 or more"]
    assert [words.times(run) for run in runs(same, most=50)] == ["×40"]
    assert [words.times(run) for run in runs([deed("a"), deed("b"), deed("a")], most=50)] == ["", "", ""]


def test_panels_read_the_journal_of_their_loop() -> None:
    journal = [past(deed(key, age).event, age) for key, age in (("default/old", 9), ("default/new", 2))]
    journal.append(past(Reconciled("controller-manager", "job", "default/once"), 1))
    moment = scene(journal=journal)
    assert [done.event.key for done, _, _ in controller(moment, "replicaset").rows["runs"]] == [
        "default/new",
        "default/old",
    ]
    last = {loop.name: loop.last.event.key for loop, *_ in controllers(moment, "").rows["loops"] if loop.last}
    assert last == {"replicaset": "default/new", "job": "default/once"}


def test_unknown_controller_names_those_there_are() -> None:
    with pytest.raises(NothingThere, match="unknown controller 'nonsense'; choose from: namespace"):
        facts.read(scene(), "nonsense")


def test_the_clouds_controllers_have_panels_like_the_others() -> None:
    moment = scene(journal=[past(Reconciled("cloud-controller-manager", "route", "worker-1", note="routed"), 1)])
    panel = controllers(moment, "cloud-controller-manager")
    assert [loop.name for loop, *_ in panel.rows["loops"]] == [
        "cloud-node",
        "cloud-node-lifecycle",
        "route",
        "service",
        "ingress",
        "gateway",
        "csi-provisioner",
        "csi-attacher",
        "csi-resizer",
        "hostpath-provisioner",
    ]
    assert [says for _, says, _ in controller(moment, "route").rows["runs"]] == ["routed"]
    with pytest.raises(NothingThere, match="unknown controller manager 'nonsense'"):
        controllers(moment, "nonsense")


STOOD = QueuesChanged(
    "controller-manager",
    (Depth("replicaset", 1, 1, 20), Depth("job", 0, 0, 1)),
    (
        QueuedKey("replicaset", "waiting", "default/a"),
        QueuedKey("replicaset", "working", "default/b"),
        QueuedKey("replicaset", "resting", "default/web", NOW + 2.5, 3),
        QueuedKey("replicaset", "resting", "default/c", NOW - 1),
        QueuedKey("job", "resting", "default/once", NOW + 60),
    ),
)


def test_queue_is_drawn_as_it_stood() -> None:
    panel = controller(scene(journal=[past(STOOD, 4)]), "replicaset")
    assert panel.facts.queue.places == [(1, "waiting"), (1, "processing"), (20, "delayed")]
    assert [(row.key, row.place, row.state_text) for row in panel.rows["queue"]] == [
        ("default/b", 1, "processing"),
        ("default/a", 0, "waiting in the queue"),
        ("default/web", 2, "failed ×3, requeued in 2.5 s"),
        ("default/c", 2, "requeued now"),
    ]
    assert panel.facts.queue.more == 18


def test_queue_of_a_process_that_does_not_run_is_gone_with_it() -> None:
    moment = scene(journal=[past(STOOD)], states={"controller-manager": "stopped"})
    assert controller(moment, "replicaset").facts.queue is None
    assert controller(scene(), "replicaset").facts.queue is None, "nobody has looked yet"
    assert controller(scene(journal=[past(STOOD)]), "leader-election").facts.queue is None


def test_list_says_whose_queue_has_something_to_do() -> None:
    rows = controllers(scene(journal=[past(STOOD)]), "").rows["loops"]
    depths = {loop.name: depth for loop, _, depth, _ in rows}
    assert depths["replicaset"] == "1 waiting, 1 processing, 1 backing off"
    assert depths["job"] == depths["deployment"] == ""


def test_last_look_is_what_it_found_what_it_did_and_when_it_looks_again() -> None:
    found = (Compared("pods", 3, 5), Compared("ready", 4, 1), Compared("all", 2, 2))
    refused = Reconciled(
        "controller-manager", "replicaset", "default/web", 1, "exceeded quota", retry_after=5, found=found
    )
    rows = controller(scene(journal=[past(refused, 2), past(STOOD, 1)]), "replicaset").rows
    assert [(row.what, row.difference) for row in rows["counted"]] == [
        ("pods", "2 missing"), ("ready", "3 too many"), ("all", "none"),
    ]  # fmt: skip
    assert (rows["did"], rows["then"]) == ("exceeded quota", "in 2.5 s, or earlier if a watched object changes")
    alone = controller(scene(journal=[past(refused, 2)]), "replicaset").rows
    assert alone["then"] == "in 3 s, or earlier if a watched object changes"
    done = Reconciled("controller-manager", "replicaset", "default/web", 2, "created 2 pods")
    assert controller(scene(journal=[past(done)]), "replicaset").rows["then"] == "when a watched object changes"
