"""Which moments of a cluster are kept, and for how long."""

from dataclasses import dataclass
from itertools import pairwise

import pytest

from core.kubernetes.client import Agenda
from core.models import Cluster, SavedCheckpoint
from core.simulator.engine.history import checkpoints
from core.simulator.engine.history.checkpoints import Why, keep, opened, surplus
from core.simulator.engine.history.forks import reset
from core.simulator.engine.injection import dispatch
from core.simulator.faults import NothingToDo
from tests.support.builders import make_pod
from tests.support.world import World


@dataclass(frozen=True)
class Moment:
    revision: int
    why: str = Why.TIME
    size: int = 1000
    about: str = ""


def left(moments, **more):
    gone = {one.revision for one in surplus(moments, **more)}
    return [one.revision for one in moments if one.revision not in gone]


def test_the_older_the_farther_apart():
    kept = left([Moment(revision) for revision in range(0, 10_001, 10)])
    assert len(kept) < 80
    assert kept[0] == 0
    assert kept[-8:] == list(range(9930, 10_001, 10))
    assert all((after - before) * 8 <= 10_000 - before for before, after in pairwise(kept[:-8]))


def test_nothing_is_lost_by_looking_again():
    """Thinned out again with each new moment, as it happens, there is always one near any past."""
    moments = []
    for revision in range(0, 10_001, 10):
        moments.append(Moment(revision))
        gone = set(surplus(moments))
        moments = [one for one in moments if one not in gone]
    kept = [one.revision for one in moments]
    assert len(kept) < 100
    for past in (50, 500, 5_000):
        assert min(abs(10_000 - past - revision) for revision in kept) <= past / 8


def test_what_somebody_asked_for_stays():
    asked = [Moment(revision, Why.ASKED) for revision in (11, 12, 13)]
    assert set(left([Moment(0), *asked, *(Moment(revision) for revision in range(20, 900))])) >= {11, 12, 13}


def test_there_is_a_bound_in_bytes_but_the_first_and_the_newest_stay():
    moments = [Moment(revision, Why.ASKED, 400, "a step") for revision in range(10)]
    assert left(moments, bytes_max=1200) == [0, 8, 9]
    assert left(moments, bytes_max=1) == [0, 9]


def test_the_bound_takes_automatic_checkpoints_first_and_never_those_that_a_person_saved():
    by_hand, of_step = Moment(100, Why.ASKED), Moment(200, Why.ASKED, about="a step")
    moments = [Moment(0), by_hand, of_step, Moment(300, Why.FAULT), Moment(400)]
    assert left(moments, bytes_max=4000) == [0, 100, 200, 400]
    assert left(moments, bytes_max=1) == [0, 100, 400]


@pytest.fixture
def world():
    world = World(workers=1)
    world.create("pods", make_pod("web").obj())
    world.run(30)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    return world


def pods(cluster):
    return set(cluster.objects_now.filter(resource="pods").values_list("name", flat=True))


@pytest.mark.django_db(transaction=True)
class TestMoments:
    def test_one_can_go_back_to_it(self, world):
        saved = keep(world.cluster, Why.ASKED, "the lesson")
        world.create("pods", make_pod("late").obj())
        reset(world.cluster, opened(saved))
        assert pods(world.cluster) == {"web"}
        assert SavedCheckpoint.objects.get().about == "the lesson"

    def test_a_person_is_refused_a_checkpoint_beyond_the_limit(self, world, monkeypatch):
        keep(world.cluster, Why.ASKED, "a step")
        monkeypatch.setattr(checkpoints, "BY_HAND_MAX", 1)
        checkpoints.keep_by_hand(world.cluster)
        with pytest.raises(NothingToDo, match="fork or export it instead"):
            checkpoints.keep_by_hand(world.cluster)
        assert SavedCheckpoint.objects.count() == 2

    def test_only_the_recent_past_comes_with_it(self, world, monkeypatch):
        monkeypatch.setattr(checkpoints, "PAST", 20)
        before = world.cluster.revisions.count()
        reset(world.cluster, opened(keep(world.cluster, Why.ASKED)))
        objects = world.cluster.objects_now.count()
        assert objects <= world.cluster.revisions.count() <= objects + 25 < before
        assert world.api("list", "pods")["items"]

    def test_one_is_made_before_something_is_broken_but_not_before_it_is_healed(self, world):
        dispatch.do(world.cluster, "kill", "etcd-0")
        dispatch.do(world.cluster, "restart", "etcd-0")
        (saved,) = SavedCheckpoint.objects.all()
        assert (saved.why, saved.about) == (Why.FAULT, "etcd-0 was killed")
        reset(world.cluster, opened(saved))
        assert set(world.cluster.members.values_list("state", flat=True)) == {"running"}

    def test_the_first_is_made_at_rest_and_others_when_somebody_did_something(self):
        world = World(workers=1, profile="classroom")
        world.create("pods", make_pod("web").obj())
        checkpoints.follow(world.host.agenda, world.host.server.cache, world.host.now)
        world.run(2)
        assert not SavedCheckpoint.objects.exists()
        world.run(3000)
        assert [saved.why for saved in SavedCheckpoint.objects.order_by("id")] == [Why.BEGUN]
        world.create("pods", make_pod("more").obj())
        world.run(1200)
        assert [saved.why for saved in SavedCheckpoint.objects.order_by("id")] == [Why.BEGUN, Why.TIME]

    def test_none_is_made_of_what_was_refused(self, world):
        with pytest.raises(NothingToDo):
            dispatch.do(world.cluster, "partition", "etcd-0", "apiserver")
        assert not SavedCheckpoint.objects.exists()


def test_the_clusters_of_a_class_save_at_different_times():
    agenda, times = Agenda(0.0), []
    for cluster_id in range(1, 41):
        agenda.every(checkpoints.EVERY, lambda: times.append(agenda.now), checkpoints.stagger(cluster_id))
    for second in range(1, 2 * int(checkpoints.EVERY)):
        agenda.advance(float(second))
    assert len(times) == len(set(times)) == 80
