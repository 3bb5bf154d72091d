"""Whoever follows a cluster is woken by what concerns it, and what others committed is read once."""

import asyncio
from collections.abc import Iterator
from concurrent.futures import Executor, ThreadPoolExecutor

import pytest

from core.journal import Announcement, notify_listeners
from core.journal.tail import Tail

pytestmark = pytest.mark.quick


class Source:
    """Cluster 7, of which others commit revision after revision; each look takes in all there is."""

    cluster_id = 7

    def __init__(self) -> None:
        self.revision = self.committed = 1
        self.looks = 0
        self.serves = True

    def look(self) -> bool:
        self.looks += 1
        self.revision = self.committed
        return self.serves


@pytest.fixture
def threads() -> Iterator[Executor]:
    with ThreadPoolExecutor(2) as executor:
        yield executor


def said(revision: int, *resources: str, cluster: int = 7, topology: bool = False) -> Announcement:
    return Announcement(cluster, revision, 0, frozenset(resources), topology)


async def test_a_follower_is_woken_by_what_concerns_it() -> None:
    tail = Tail(Source())
    pods, nodes, everything = tail.follow("pods"), tail.follow("nodes"), tail.follow()
    for announcement, expected in (
        (said(2, "pods"), [True, False, True]),
        (said(2), [False, False, True]),
        (said(2, topology=True), [True, True, True]),
        (said(2, "pods", cluster=8), [False, False, False]),
    ):
        notify_listeners(announcement)
        await asyncio.sleep(0)
        assert [follower.changed.is_set() for follower in (pods, nodes, everything)] == expected
        for follower in (pods, nodes, everything):
            await follower.wait(0.001)
    for follower in (pods, nodes, everything):
        tail.leave(follower)


async def test_what_others_committed_is_read_once_for_all_who_wake(threads: Executor) -> None:
    source = Source()
    tail = Tail(source)
    followers = [tail.follow("pods") for _ in range(20)]
    await tail.catch_up(threads)
    source.committed = 5
    notify_listeners(said(5, "pods"))
    await asyncio.gather(*(tail.catch_up(threads) for _ in followers))
    assert (source.looks, source.revision) == (2, 5)
    for follower in followers:
        tail.leave(follower)


async def test_that_the_api_server_stopped_is_seen_at_the_next_look(threads: Executor) -> None:
    source = Source()
    tail = Tail(source)
    follower = tail.follow("pods")
    source.serves = False
    notify_listeners(said(1, topology=True))
    await tail.catch_up(threads)
    assert not tail.is_served
    tail.leave(follower)
    tail.leave(tail.follow("pods"))
    assert tail.is_served  # whoever begins anew was let in


async def test_nobody_is_told_who_has_left() -> None:
    tail = Tail(Source())
    follower = tail.follow()
    tail.leave(follower)
    notify_listeners(said(2))
    await asyncio.sleep(0)
    assert not follower.changed.is_set()


async def test_followers_that_share_an_event_know_which_of_them_was_told() -> None:
    changed, other = asyncio.Event(), Source()
    other.cluster_id = 8
    tails = [Tail(Source()), Tail(Source()), Tail(other)]
    followers = [tail.follow(changed=changed) for tail in tails]
    notify_listeners(said(2))
    await changed.wait()
    assert [follower.take() for follower in followers] == [True, True, False]
    tails[0].leave(followers[0])
    notify_listeners(said(3))
    assert [follower.take() for follower in followers] == [False, True, False]
    for tail, follower in zip(tails, followers, strict=True):
        tail.leave(follower)
