"""Writes that arrive together share a transaction, and each gets its own response."""

import asyncio
from concurrent.futures import ThreadPoolExecutor

import orjson
import pytest

from core.journal import on_commit
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.responses import of_text
from core.kubernetes.apiserver.http.router import Continuation
from core.kubernetes.apiserver.http.write_queues import WriteQueues
from core.simulator.faults import act

pytestmark = pytest.mark.quick

MAPS = "/api/v1/namespaces/default/configmaps"


def post(api, body):
    headers = [(b"authorization", f"Bearer {api.token}".encode()), (b"content-type", b"application/json")]
    return Incoming("POST", f"/clusters/test{MAPS}".encode(), b"", headers, body)


def named(name):
    return orjson.dumps({"metadata": {"name": name}})


def test_one_transaction_answers_good_and_bad_writes_in_order(api, application, threads):
    bodies = [named("one"), b"{", named("one"), named("Not valid"), named("two")]
    commits = []
    stop = on_commit(commits.append)
    answers = threads.submit(application.router.answer_all, [post(api, body) for body in bodies]).result()
    stop()
    assert [answer.code for answer in answers] == [201, 400, 409, 422, 201]
    assert len(commits) == 1
    assert orjson.loads(answers[-1].body)["metadata"]["name"] == "two"


def test_a_write_without_a_leader_does_not_wait_in_the_batch(api, application, threads, cluster, clock):
    threads.submit(act, cluster, "kill", "etcd-0", now=clock.now).result()
    waiting, refused = threads.submit(
        application.router.answer_all, [post(api, named("one")), post(api, b"{")]
    ).result()
    assert isinstance(waiting, Continuation)
    assert refused.code == 400
    threads.submit(act, cluster, "restart", "etcd-0", now=clock.now).result()
    clock.time += 10
    assert threads.submit(waiting.finish).result().code == 201


class EchoDoor:
    def __init__(self):
        self.batches = []

    def answer_all(self, requests):
        self.batches.append([request.body for request in requests])
        if requests[0].body == b"fails":
            raise RuntimeError("the batch failed")
        return [of_text(request.body) for request in requests]


async def test_writes_that_arrive_during_a_batch_form_the_next_one_even_if_it_fails():
    door = EchoDoor()
    queues = WriteQueues(door)
    sent = [("a", b"fails"), ("a", b"2"), ("b", b"3"), ("a", b"4")]
    with ThreadPoolExecutor(1) as threads:
        first, *others = [queues.answer(name, Incoming("POST", b"/", b"", [], body), threads) for name, body in sent]
        assert [answer.body for answer in await asyncio.gather(*others)] == [b"2", b"3", b"4"]
        with pytest.raises(RuntimeError, match="the batch failed"):
            await first
    assert door.batches == [[b"fails"], [b"3"], [b"2", b"4"]]
