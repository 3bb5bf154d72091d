"""Finds the names and addresses that a cluster generates, and that therefore differ when a script plays. Pure.

A script looks them up: `shell_names.py` with commands that a student can read, and `demo_names.py` with `let`, which an
audience does not see.
"""

import re
from collections.abc import Iterator
from enum import Enum, auto
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import Objects
from core.lib.kube.objects import Obj, controller_of, key_of

TOKEN = re.compile(r"\w[\w.-]*")
SCHEDULED_TIME = re.compile(r"(?<=-)\d{8}-$")  # in the names of a CronJob's Pods
MAY_HAVE_NAME = re.compile(r"\d|-[b-z]{5}\b")


class Field(Enum):
    """Where an object has a generated value."""

    POD_NAME = auto()
    POD_IP = auto()
    CLUSTER_IP = auto()
    NODE_PORT = auto()


class Generated(NamedTuple):
    """A value of a Pod or a Service. `port` is the index of a node port."""

    text: str
    field: Field
    obj: Obj
    port: int = 0


def has_generated_name(pod: Obj) -> bool:
    """Return whether the corresponding Pod of another cluster has another name."""
    return "generateName" in pod["metadata"] and (controller_of(pod) or {}).get("kind") != "StatefulSet"


def name_prefix(pod: Obj) -> str:
    """Return the start of a Pod's name that is the same in every cluster."""
    metadata = pod["metadata"]
    prefix: str = SCHEDULED_TIME.sub("", metadata["generateName"]) if has_generated_name(pod) else metadata["name"]
    return prefix


def is_of_application(pod: Obj) -> bool:
    """Return whether the Pod's node and address depend on the scheduler, and can matter to a script."""
    return key_of(pod).namespace != "kube-system" and (controller_of(pod) or {}).get("kind") != "DaemonSet"


def generated_in(text: str, objects: Objects) -> dict[str, Generated]:
    """Return the generated values that are words of a text."""
    words = set(TOKEN.findall(text))
    return {each.text: each for each in _generated(objects) if each.text in words}


def _generated(objects: Objects) -> Iterator[Generated]:
    for pod in objects.all("pods"):
        if has_generated_name(pod):
            yield Generated(key_of(pod).name, Field.POD_NAME, pod)
        if is_of_application(pod) and not pod["spec"].get("hostNetwork"):
            yield Generated(pod["status"].get("podIP", ""), Field.POD_IP, pod)
    for service in objects.all("services"):
        address = service["spec"].get("clusterIP", "")
        is_built_in = str(key_of(service)) in ("default/kubernetes", "kube-system/kube-dns")
        if address != "None" and not is_built_in:
            yield Generated(address, Field.CLUSTER_IP, service)
        for index, port in enumerate(service["spec"].get("ports", ())):
            yield Generated(str(port.get("nodePort", "")), Field.NODE_PORT, service, index)
