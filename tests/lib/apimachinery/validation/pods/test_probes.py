"""Probes and hooks: one row a rule."""

from typing import Any

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.objects import Obj
from tests.support.lib.apimachinery.validation.table import Table, cases, changed, created, pod

pytestmark = pytest.mark.quick

C = "spec.containers[0]"
PORTS = "must be between 1 and 65535, inclusive"


def c(**fields: Any) -> dict[str, Any]:
    """The fields of the one container."""
    return {f"{C}.{name}": value for name, value in fields.items()}


HTTP = {"path": "/", "port": 80}
PROBES: Table = {
    "http": (c(livenessProbe={"httpGet": HTTP}),),
    "no handler": (c(livenessProbe={}), f"{C}.livenessProbe: Required value: must specify a handler type"),
    "two handlers": (
        c(readinessProbe={"httpGet": HTTP, "tcpSocket": {"port": 1}}),
        f"{C}.readinessProbe.tcpSocket: Forbidden: may not specify more than 1 handler type",
    ),
    "negative": (
        c(readinessProbe={"httpGet": HTTP, "periodSeconds": -1}),
        f"{C}.readinessProbe.periodSeconds: Invalid value: -1: must be greater than or equal to 0",
    ),
    "successes of liveness": (
        c(livenessProbe={"httpGet": HTTP, "successThreshold": 2}),
        f"{C}.livenessProbe.successThreshold: Invalid value: 2: must be 1",
    ),
    "successes of readiness": (c(readinessProbe={"httpGet": HTTP, "successThreshold": 2}),),
    "grace of readiness": (
        c(readinessProbe={"httpGet": HTTP, "terminationGracePeriodSeconds": 5}),
        f"{C}.readinessProbe.terminationGracePeriodSeconds: Invalid value: 5: must not be set for readinessProbes",
    ),
    "port": (
        c(livenessProbe={"tcpSocket": {"port": 0}}),
        f"{C}.livenessProbe.tcpSocket.port: Invalid value: 0: {PORTS}",
    ),
    "named port": (c(livenessProbe={"tcpSocket": {"port": "http"}}),),
    "empty command": (c(livenessProbe={"exec": {}}), f"{C}.livenessProbe.exec.command: Required value"),
    "header": (
        c(livenessProbe={"httpGet": {**HTTP, "httpHeaders": [{"name": "a b", "value": "x"}]}}),
        f'{C}.livenessProbe.httpGet.httpHeaders: Invalid value: "a b": {formats.HTTP_HEADER}',
    ),
    "scheme": (
        c(livenessProbe={"httpGet": {**HTTP, "scheme": "FTP"}}),
        f'{C}.livenessProbe.httpGet.scheme: Unsupported value: "FTP": supported values: "HTTP", "HTTPS"',
    ),
    "hook": (c(lifecycle={"preStop": {}}), f"{C}.lifecycle.preStop: Required value: must specify a handler type"),
    "sleep beyond grace": (
        c(lifecycle={"preStop": {"sleep": {"seconds": 60}}}),
        f"{C}.lifecycle.preStop.sleep: Invalid value: 60: must be non-negative and less than"
        " terminationGracePeriodSeconds (30)",
    ),
    "asks for no path": (
        c(livenessProbe={"httpGet": {"port": 80, "path": ""}, "terminationGracePeriodSeconds": 0}),
        "spec.containers[0].livenessProbe.terminationGracePeriodSeconds: Invalid value: 0: must be greater than 0",
    ),
}


@cases(
    probe=("pods", pod(), PROBES),
)
def test_a_new_object(name: str, obj: Obj, changes: dict[str, Any], causes: list[str]) -> None:
    assert created(name, changed(obj, changes)) == causes
