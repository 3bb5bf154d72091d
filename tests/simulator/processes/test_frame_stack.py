"""With the reserve, repeated calls do not map memory again and again."""

import resource
from concurrent.futures import ThreadPoolExecutor

import pytest

from core.lib.instance.frame_stack import call_with_reserve

pytestmark = pytest.mark.quick

DEPTH, ROUNDS = 600, 1000
SCOPE = getattr(resource, "RUSAGE_THREAD", resource.RUSAGE_SELF)  # only Linux counts by thread


def descend(depth):
    return depth and descend(depth - 1)


def count_page_faults():
    before = resource.getrusage(SCOPE).ru_minflt
    for _ in range(ROUNDS):
        descend(DEPTH)
    return resource.getrusage(SCOPE).ru_minflt - before


def test_deep_calls_reuse_their_memory():
    with ThreadPoolExecutor(1) as thread:  # the main thread already has a reserve
        assert thread.submit(call_with_reserve, count_page_faults).result() < ROUNDS
