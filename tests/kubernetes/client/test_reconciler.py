"""What a control loop is made of: its watches begin and end together, and its failures are its own."""

from dataclasses import replace

import pytest

from core.journal.events import Compared
from core.kubernetes.client import Reconciler
from core.kubernetes.client.delivery import Delivery
from core.kubernetes.client.loopid import LoopId
from core.kubernetes.client.reconciler import Phase, by_controller_uid, by_namespace
from core.lib.kube.objects import owner_reference
from core.lib.kube.requests import User
from tests.support.kubernetes.client.script import Script, by_node, context, pod

pytestmark = pytest.mark.quick

SET = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "web", "uid": "u1"}}


class Pods(Reconciler):
    """Watches pods as `wiring` says."""

    name = "pods"
    user = User("pods")
    wiring = staticmethod(lambda loop: loop.watch("pods"))

    def start(self):
        self.wiring()


@pytest.fixture
def script():
    return Script([pod("a", "n1"), pod("b", "n2", ownerReferences=[owner_reference(SET)])])


@pytest.fixture
def loop(script):
    return wired(script, lambda loop: loop.watch("pods"))


def wired(script, wiring):
    loop = Pods(context(script, LoopId("controller-manager", "", "pods")))
    wiring(loop)
    return loop


def ready(loop):
    keys = []
    while item := loop.queue.get():
        keys.append(item[0])
        loop.queue.done(item[0])
    return keys


def test_no_handler_is_called_before_all_is_declared(loop):
    assert ready(loop) == []
    loop.open()
    assert ready(loop) == ["default/a", "default/b"]


def test_a_watch_of_a_running_loop_begins_at_once(loop):
    loop.open()
    ready(loop)
    loop.watch("pods", lambda event: loop.enqueue(event.key.name))
    assert ready(loop) == ["a", "b"]


def test_a_change_is_handled_with_its_revision_as_the_cause(loop, script):
    loop.open()
    ready(loop)
    script.happens("MODIFIED", pod("a", "n2", 2))
    loop.informers.catch_up()
    assert loop.queue.get() == ("default/a", 2)


def test_a_stopped_loop_hears_nothing(loop, script):
    loop.open()
    ready(loop)
    loop.stop()
    script.happens("MODIFIED", pod("a", "n2", 2))
    loop.informers.catch_up()
    assert (loop.phase, ready(loop)) == (Phase.STOPPED, [])


def test_a_loop_may_hear_of_some_objects_only(script):
    loop = wired(script, lambda loop: loop.watch("pods", among=("node", "n2"), node=by_node))
    loop.open()
    assert ready(loop) == ["default/b"]


def test_a_child_wakes_its_owner(script):
    loop = wired(script, lambda loop: loop.watch("pods", loop.enqueue_owner("ReplicaSet")))
    loop.open()
    assert ready(loop) == ["default/web"]
    script.happens("MODIFIED", pod("b", "n2", 2), script.listed[1])
    loop.informers.catch_up()
    assert ready(loop) == ["default/web"], "it lost its owner, who has to know"


def refuses(node):
    """A handler that cannot bear pods of `node`."""

    def handler(event):
        assert event.object["spec"]["nodeName"] != node

    return handler


def test_what_fails_while_watches_begin_is_raised_to_whoever_starts_the_loop(script):
    with pytest.raises(AssertionError):
        wired(script, lambda loop: loop.watch("pods", refuses("n1"))).open()


def test_a_handler_that_fails_takes_down_its_own_loop_and_no_other(script):
    loop, crashed, heard = wired(script, lambda loop: loop.watch("pods", refuses("n3"))), [], []
    loop.agenda.on_crash = lambda owner, error: crashed.append(owner)
    loop.open()
    loop.informers("pods").add_event_handler(lambda event: heard.append(event.key.name))
    script.happens("MODIFIED", pod("a", "n3", 2))
    loop.informers.catch_up()
    assert (crashed, heard) == ([loop], ["a", "b", "a"])


def test_who_was_told_is_noted(loop, script):
    loop.open()
    script.happens("MODIFIED", pod("a", "n2", 2))
    delivery = Delivery()
    loop.informers.catch_up(delivery)
    assert [told.watchers for told in delivery.journal_events()] == [("controller-manager",)]


def test_indexes_by_owner_and_by_namespace(script):
    assert [by_controller_uid(obj) for obj in script.listed] == [[], ["u1"]]
    assert by_namespace(script.listed[0]) == ["default"]
    assert by_namespace({"metadata": {"name": "n1"}}) == [""]


def test_what_a_loop_counted_is_kept_for_whoever_watches(loop):
    loop.compare("default/a", ("pods", 1, 2))
    assert loop.found == {}
    loop.context = replace(loop.context, is_watched=lambda: True)
    loop.compare("default/a", ("pods", 1, 2), ("ready", 0, 2))
    assert loop.found == {"default/a": (Compared("pods", 1, 2), Compared("ready", 0, 2))}
