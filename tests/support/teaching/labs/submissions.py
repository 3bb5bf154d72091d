"""Edits the header of a submission file."""

import gzip
import json
from collections.abc import Callable
from typing import Any


def changed(file: bytes, change: Callable[[Any], None]) -> bytes:
    first, _, rest = gzip.decompress(file).partition(b"\n")
    said = json.loads(first)
    change(said)
    return gzip.compress(json.dumps(said).encode() + b"\n" + rest, 1)
