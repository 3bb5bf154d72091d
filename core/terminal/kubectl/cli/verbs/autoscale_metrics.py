"""The flags `--cpu` and `--memory` of `kubectl autoscale`, which are newer than kubectl 1.32."""

import re
from contextlib import suppress

from core.lib.kube.objects import Obj
from core.lib.kube.quantities import BadQuantity, canonical, parse, write_like
from core.terminal.kubectl.cli.invocation import Failed, Invocation

DEFAULT_UNITS = {"cpu": "1m", "memory": "1Mi"}  # of a number without a suffix
PERCENTAGE = re.compile(r"[1-9][0-9]{0,8}%")
NUMBER = re.compile(r"[0-9.]+")
BOTH_FLAGS = "error: --cpu-percent and --cpu are mutually exclusive"
INVALID = 'error: invalid --{name} value "{text}": use a positive percentage or quantity'


def metrics_of(call: Invocation) -> list[Obj]:
    """Return the autoscaler's `spec.metrics`, or nothing if the command has neither flag. Raises Failed."""
    values = {name: text for name in DEFAULT_UNITS if (text := call.command.value(name))}
    if values and (percent := call.integer("cpu-percent", -1)) > 0:
        if "cpu" in values:
            raise Failed(BOTH_FLAGS)
        values = {"cpu": f"{percent}%", **values}
    return [
        {"type": "Resource", "resource": {"name": name, "target": _target(name, text)}} for name, text in values.items()
    ]


def _target(name: str, text: str) -> Obj:
    if PERCENTAGE.fullmatch(text):
        return {"type": "Utilization", "averageUtilization": int(text.removesuffix("%"))}
    unit = DEFAULT_UNITS[name]
    with suppress(BadQuantity):
        quantity = write_like(parse(text) * parse(unit), unit) if NUMBER.fullmatch(text) else text
        if parse(quantity) > 0:
            return {"type": "AverageValue", "averageValue": canonical(quantity)}
    raise Failed(INVALID.format(name=name, text=text))
