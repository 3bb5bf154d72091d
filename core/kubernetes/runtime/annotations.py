"""The `cluster-viz.dev/` annotations of a Pod, which change what any container does. docs/reference/workloads.md lists them.

`core.linux.programs.kubelet.annotations` applies them.
"""

from collections.abc import Mapping
from typing import Any

ANNOTATION = "cluster-viz.dev/"
SETTINGS = {
    # name → its maximum; the minimum is 0
    "exit-after": 1e9,
    "exit-code": 255.0,
    "start-seconds": 1e9,
    "unhealthy-after": 1e9,
    "memory-growth": 1e6,
    "disk-growth": 1e6,
    "process-growth": 1e6,
}


def settings_of_image(application: Mapping[str, Any]) -> dict[str, float]:
    """Return the settings that an image's description gives. An annotation overrides them."""
    return {"memory-growth": application["memory_growth"]} if "memory_growth" in application else {}


def settings_of(annotations: Mapping[str, str], container: str) -> dict[str, float]:
    """Return the annotations that apply to `container`, without those whose value is not a number in range."""
    if not annotations:
        return {}
    found = {}
    for name in SETTINGS:
        text = annotations.get(f"{ANNOTATION}{container}.{name}", annotations.get(ANNOTATION + name))
        if text is not None:
            try:
                number = float(text)
            except ValueError:
                continue
            if 0 <= number <= SETTINGS[name]:  # false for "nan" and "inf"
                found[name] = number
    return found
