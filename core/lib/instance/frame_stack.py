"""Reserves memory for Python's call stack.

CPython keeps its frames in chunks of 16 KiB. It maps a new chunk when a call does not fit, and unmaps it when that call
returns. A loop at the end of a chunk therefore causes two system calls and a page fault for each function that it calls.

A larger frame gets a chunk whose size is the next power of two, and the frames of its callees use the rest.
"""

from collections.abc import Callable
from typing import TypeVarTuple

Arguments = TypeVarTuple("Arguments")
RESERVED_WORDS = 1 << 14  # about a thousand frames; pages that no frame reaches take no memory


def call_with_reserve[*Arguments, Result](function: Callable[[*Arguments], Result], *arguments: *Arguments) -> Result:
    """Call the function with one large chunk for all of its frames."""
    return function(*arguments)


call_with_reserve.__code__ = call_with_reserve.__code__.replace(co_stacksize=RESERVED_WORDS)
