"""Tells an exported cluster from manifests. The first opens unchanged, with its Secrets."""

import io
import re

from core.simulator.engine.history.clusterfile import SUFFIX, BadFile
from core.simulator.engine.history.clusterfile.container import plain_chunks
from core.simulator.engine.history.clusterfile.layout import FORMAT

HEADER = re.compile(rf'[^\n]*?"format" *: *"{re.escape(FORMAT)}"'.encode())


def is_cluster_file(name: str, content: bytes) -> bool:
    """Return whether a file is a `.cvz` file: as written, unpacked by a browser, or inside a zip.

    A damaged one counts too if it has its extension, so that you get the error about the damage.
    """
    if name.lower().endswith(SUFFIX):
        return True
    try:
        start = next(filter(None, plain_chunks(io.BytesIO(content))), b"")
    except BadFile:
        return False
    return HEADER.match(start) is not None
