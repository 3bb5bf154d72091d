"""What is kept as JSON takes the memory of its length."""

import gc
import tracemalloc

import pytest

from core.lib.kube.packing import packed


@pytest.mark.soak
@pytest.mark.parametrize("length", [10, 1_000, 20_000])
def test_kept_text_takes_no_more_memory_than_it_is_long(length: int) -> None:
    value = {"a": "x" * length}
    gc.collect()  # empties Python's free lists, as can happen at any time
    tracemalloc.start()
    try:
        packed(value)
        tracemalloc.get_traced_memory()  # these two calls refill the lists, which would count as kept memory
        before, _ = tracemalloc.get_traced_memory()
        kept = packed(value)
        after, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert kept == b'{"a":"' + b"x" * length + b'"}'
    assert after - before < len(kept) + 100
