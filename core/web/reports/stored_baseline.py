"""The baseline as it passes between the web process and the children of `server.py`."""

from typing import NamedTuple


class StoredBaseline(NamedTuple):
    """The fields of a run from which its rows can be replayed."""

    baseline: bytes
    signing_key: str
