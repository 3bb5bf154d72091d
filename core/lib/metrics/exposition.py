"""Prometheus's text format, version 0.0.4.

Samples have no timestamps, because Prometheus would reject those in virtual time. prometheus_client is not used, because
it imports an HTTP server and TLS into the components, and writes every integer as a float.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8"
ESCAPES = str.maketrans({"\\": "\\\\", '"': '\\"', "\n": "\\n"})
SUFFIX = "__suffix__"  # among a sample's labels: what it appends to the name of its family

Labels = Mapping[str, str]
Sample = tuple[Labels, float]


class Family(NamedTuple):
    """The samples of one metric name. `type` is `gauge`, `counter` or `histogram`."""

    name: str
    help: str
    samples: Iterable[Sample]
    type: str = "gauge"


def single(name: str, help: str, value: float, type: str = "gauge") -> Family:
    """Return a family with one sample and no labels."""
    return Family(name, help, [({}, value)], type)


def type_of(name: str) -> str:
    """Return the type of a metric that follows Prometheus's naming convention."""
    return "counter" if name.endswith("_total") else "gauge"


def render(families: Iterable[Family], notice: str = "") -> str:
    """Return a page of metrics, without the families that have no sample. `notice` says what is simulated."""
    lines = [f"# cluster-viz: {notice}\n"] if notice else []
    for name, help, samples, type in families:
        if written := [
            f"{name}{labels.get(SUFFIX, '')}{_labels(labels)} {_number(value)}\n" for labels, value in samples
        ]:
            lines += [f"# HELP {name} {help}\n# TYPE {name} {type}\n", *written]
    return "".join(lines)


def _labels(labels: Labels) -> str:
    pairs = ",".join(
        [f'{name}="{value.translate(ESCAPES)}"' for name, value in sorted(labels.items()) if name != SUFFIX]
    )
    return f"{{{pairs}}}" if pairs else ""


def _number(value: float) -> str:
    return repr(float(value)).removesuffix(".0")
