"""Maps the action of an experiment to kinds of fault and their amounts."""

import re
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from core.lib.apimachinery.causes import Cause, invalid_value, required
from core.lib.chaos_mesh import stress_options
from core.lib.chaos_mesh.experiment import Experiment
from core.lib.impairments import IMPAIRMENTS
from core.lib.kube.go.duration import parse_duration

NETEM = ("delay", "loss", "duplicate", "corrupt", "rate")
"""The sections that apply together under any netem action."""
PROBABILITIES = {"loss": "loss", "duplicate": "duplication", "corrupt": "corruption"}
WITHOUT_FIELDS = {
    "pod-failure": ("pod-failure", 0),
    "partition": ("isolation", 0),
    "error": ("dns-errors", 1),
    "random": ("dns-random", 1),
}
PREFIXES = ("", "k", "m", "g", "t", "p")
RATE = re.compile(r"([0-9]{1,20}) ?([kmgt]?)(bit|bps)")
SIZE = re.compile(r"([0-9]{1,20}(?:\.[0-9]{1,20})?) ?([kmgtp]?)(i?)b?")
NUMBER = re.compile(r"[0-9]{1,3}(?:\.[0-9]{0,20})?|\.[0-9]{1,20}")


class Effect(NamedTuple):
    """A kind of impairment and its amount. With `is_share`, the amount is a share of the node's memory."""

    kind: str
    amount: float
    jitter: float = 0.0
    correlation: float = 0.0
    is_share: bool = False


class BadField(ValueError):
    """A field cannot be mapped."""

    def __init__(self, cause: Cause) -> None:
        super().__init__(str(cause))
        self.cause = cause


def effects_of(experiment: Experiment) -> list[Effect]:
    """Return the lasting effects of an experiment. Raises BadField."""
    if experiment.is_one_shot:
        return []
    if experiment.action in WITHOUT_FIELDS:
        return [Effect(*WITHOUT_FIELDS[experiment.action])]
    found = dict(_stress(experiment) if experiment.kind == "StressChaos" else _network(experiment))
    for path, effect in found.items():
        if effect.amount and not effect.is_share and not IMPAIRMENTS[effect.kind].accepts(effect.amount):
            raise _invalid(experiment, path, _supported_range(effect.kind))
    return [effect for effect in found.values() if effect.amount]


def sections_of(experiment: Experiment) -> tuple[str, ...]:
    """Return the sections that the action of a NetworkChaos reads."""
    return {"partition": (), "bandwidth": ("bandwidth",)}.get(experiment.action, NETEM)


def _network(experiment: Experiment) -> Iterator[tuple[str, Effect]]:
    sections = [name for name in sections_of(experiment) if name in experiment.spec]
    if not sections:
        missing = "delay" if experiment.action == "netem" else experiment.action
        raise BadField(required(f"{experiment.path}.{missing}"))
    for name in sections:
        correlation = _read(experiment, f"{name}.correlation", _percentage, "0")
        if name == "delay":
            latency = _read(experiment, "delay.latency", parse_duration)
            jitter = _read(experiment, "delay.jitter", _jitter, "0")
            yield "delay.latency", Effect("delay", latency or min(jitter, 0.001), jitter, correlation)
        elif name in PROBABILITIES:
            probability = _read(experiment, f"{name}.{name}", _percentage)
            yield f"{name}.{name}", Effect(PROBABILITIES[name], probability, correlation=correlation)
        else:
            yield f"{name}.rate", Effect("bandwidth", _read(experiment, f"{name}.rate", _bytes_per_second))


def _stress(experiment: Experiment) -> Iterator[tuple[str, Effect]]:
    if cpu := experiment.field("stressors.cpu"):
        try:
            cores = stress_options.cores(cpu, experiment.duration)
        except ValueError as error:
            raise _invalid(experiment, "stressors.cpu.options", str(error)) from None
        yield "stressors.cpu", Effect("cpu-stress", cores)
    if memory := experiment.field("stressors.memory"):
        if any(memory.get("options", ())):
            raise _invalid(experiment, "stressors.memory.options", "cluster-viz does not support these options")
        size = _read(experiment, "stressors.memory.size", _size, "0")
        yield "stressors.memory.size", Effect("memory-stress", size, is_share=(memory.get("size") or "").endswith("%"))


def _read(experiment: Experiment, path: str, parse: Callable[[Any], float], default: str = "") -> float:
    text = experiment.field(path) or default
    if not text:
        raise BadField(required(f"{experiment.path}.{path}"))
    try:
        return parse(text)
    except ValueError as error:
        raise _invalid(experiment, path, str(error)) from None


def _invalid(experiment: Experiment, path: str, why: str) -> BadField:
    return BadField(invalid_value(f"{experiment.path}.{path}", experiment.field(path), why))


def _supported_range(kind: str) -> str:
    quantity = IMPAIRMENTS[kind].quantity
    assert quantity is not None
    return f"cluster-viz supports {quantity.format(quantity.least)} to {quantity.format(quantity.most)}"


def _percentage(text: str) -> float:
    if not NUMBER.fullmatch(text) or float(text) > 100:
        raise ValueError("must be a number from 0 to 100")
    return float(text) / 100


def _jitter(text: str) -> float:
    seconds = parse_duration(text)
    if seconds and not IMPAIRMENTS["delay"].accepts(seconds):
        raise ValueError(_supported_range("delay"))
    return seconds


def _bytes_per_second(text: str) -> float:
    """As in tc, `bps` means bytes per second."""
    found = RATE.fullmatch(text.strip().lower())
    if found is None or not int(found[1]):
        raise ValueError("must be a positive whole number with a unit, such as 100kbps or 1mbit")
    return int(found[1]) * 1000.0 ** PREFIXES.index(found[2]) / (8 if found[3] == "bit" else 1)


def _size(text: str) -> float:
    if text.endswith("%"):
        return _percentage(text.removesuffix("%"))
    found = SIZE.fullmatch(text.lower())
    if found is None:
        raise ValueError("must be a size such as 256MB, or a percentage")
    return float(found[1]) * (1024.0 if found[3] else 1000.0) ** PREFIXES.index(found[2])
