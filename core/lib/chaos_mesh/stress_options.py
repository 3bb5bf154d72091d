"""Reads a CPU stressor, whose `options` are further arguments of stress-ng."""

from itertools import zip_longest

from core.lib.kube.go.duration import parse_duration
from core.lib.kube.objects import Obj

READ = ("--cpu", "--cpu-load", "--timeout")
DISK = ("--hdd", "--hdd-bytes")
WITHOUT_EFFECT = ("--cpu-method",)  # every method uses the same CPU time


def options_of(stressor: Obj) -> dict[str, str]:
    """Return the value of each option."""
    words = " ".join(stressor.get("options", ())).replace("=", " ").split()
    return dict(zip_longest(words[::2], words[1::2], fillvalue=""))


def cores(stressor: Obj, duration: float) -> float:
    """Return the cores that a stressor tries to use. Raises ValueError for an unsupported option."""
    options = options_of(stressor)
    for name in options:
        if name not in (*READ, *WITHOUT_EFFECT, *DISK):
            raise ValueError(f"cluster-viz does not support the option {name}")
    timeout = options.get("--timeout")
    if timeout and parse_duration(f"{timeout}s" if timeout.isdecimal() else timeout) < duration:
        raise ValueError("cluster-viz does not support a --timeout that is shorter than the duration")
    workers = _number(options, "--cpu", 8192) or int(stressor["workers"])
    load = _number(options, "--cpu-load", 100) or int(stressor.get("load", 100))
    return workers * load / 100


def _number(options: dict[str, str], name: str, most: int) -> int | None:
    if name not in options:
        return None
    if not (options[name].isdecimal() and 1 <= int(options[name]) <= most):
        raise ValueError(f"{name} must be a whole number from 1 to {most}")
    return int(options[name])
