"""Asks the browser's own code, in Node.js, what the Cluster view draws of the open gaps."""

import subprocess
from pathlib import Path
from typing import Any

import orjson


def drawn_gaps(
    snapshots: list[dict[str, Any]], *, width: int = 920, height: int = 471, level: str = "components"
) -> list[list[dict[str, Any]]]:
    """Return the open gaps of each snapshot. The default size is that of the diagram in a window of 1366×650.

    Each gap also has `drawn`, which is `written`, `counted` or `missing`, and the `words` and the `region` that draw it.
    """
    script = Path(__file__).with_suffix(".mjs")
    request = orjson.dumps({"snapshots": snapshots, "width": width, "height": height, "level": level})
    results: list[list[dict[str, Any]]] = orjson.loads(
        subprocess.check_output(["node", script], input=request, timeout=120)
    )
    return results
