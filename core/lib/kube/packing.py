"""JSON that is kept.

orjson answers bytes in the memory it wrote them to, which begins at 4 KiB and doubles: an Event of 700 bytes holds eight for
as long as it lives. Whoever only sends the text need not care; forty thousand kept Events are 300 MiB.
"""

from typing import Any

import orjson


def packed(value: Any, option: int = 0) -> bytes:
    """`value` as JSON, in memory of its own length. `option`: orjson's."""
    return bytes(memoryview(orjson.dumps(value, option=option)))
