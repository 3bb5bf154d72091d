"""Reads and checks the table `aliases` of `kit.toml`. Pure."""

import re
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from core.kubernetes.runtime.catalog import entry_named, repository_named
from core.kubernetes.runtime.descriptions.values import InvalidValue
from core.kubernetes.runtime.images import is_simulated
from core.lib.apimachinery.formats import dns_label
from core.lib.kube.aliases import CONTROLLERS, GATEWAY, INGRESS, PORTS, Aliases
from core.lib.kube.controlplane import is_control_plane
from core.lib.kube.node_addresses import ordinal
from core.lib.language import marked, tr

ROWS_MAX = 200
CONTROLLER = re.compile(r"[a-z0-9][a-z0-9.-]{0,252}(/[!-~]{1,250})?")
WORKER = re.compile(r"worker-[1-9][0-9]{0,2}")
PORT = re.compile(r"[1-9][0-9]{0,4}")

BAD_TABLE = marked("use one of the tables {tables}, each with at most {most} entries")
UNQUOTED = marked("put a name that contains a dot in quotation marks, and give it a single value")
BAD_IMAGE = marked('write the name of an image without a tag, such as "bitnami/redis"')
BAD_TARGET = marked('the value must be "ingress", "gateway", or an image of the catalog without a tag, such as "redis"')
SIMULATED = marked("cluster-viz already simulates this image")
IMAGE_TAKEN = marked("this image already has an alias or a description")
BAD_CONTROLLER = marked('write the name of a controller or a class, and "ingress", "gateway" or a list of both')
BAD_NODE = marked('write a new name of lowercase letters, digits and hyphens, and a worker: minikube = "worker-1"')
WORKER_TAKEN = marked("{worker} already has another name")
NUMBER_TAKEN = marked("the number at the end of a name sets the node's address, so it must be unique")
BAD_PORT = marked("write a port of localhost and a port of the cluster, each from 1 to 65535: 8080 = 80")

Add = Callable[[Aliases, str, Any], Aliases]


def read_aliases(tables: dict[str, Any], aliases: Aliases) -> Aliases:
    """Return `aliases` with the entries of the tables. Raises InvalidValue."""
    for name, rows in tables.items():
        if name not in TABLES or not isinstance(rows, dict) or len(rows) > ROWS_MAX:
            raise InvalidValue(tr(BAD_TABLE, tables=", ".join(TABLES), most=ROWS_MAX), name)
        for key, value in rows.items():
            if isinstance(value, dict):
                raise InvalidValue(tr(UNQUOTED), name, key)
            try:
                aliases = TABLES[name](aliases, key, value)
            except ValueError as error:
                raise InvalidValue(str(error), name, key) from None
    return aliases


def for_exercise(aliases: Aliases) -> Aliases:
    """Return the aliases that cannot change an exercise. The fault of a drill can be another vendor's Ingress class."""
    images = {name: target for name, target in aliases.images.items() if not entry_named(name)}
    described = {name: key for name, key in aliases.described.items() if not entry_named(name)}
    return Aliases(images, described, ports=aliases.ports)


def _add_image(aliases: Aliases, name: str, target: Any) -> Aliases:
    if not (repository := repository_named(name)):
        raise ValueError(tr(BAD_IMAGE))
    if not isinstance(target, str) or not (target in CONTROLLERS or entry_named(target)):
        raise ValueError(tr(BAD_TARGET))
    if is_simulated(name):
        raise ValueError(tr(SIMULATED))
    if repository in aliases.images or repository in aliases.described:
        raise ValueError(tr(IMAGE_TAKEN))
    return replace(aliases, images={**aliases.images, repository: target})


def _add_controller(aliases: Aliases, name: str, value: Any) -> Aliases:
    kinds = value if isinstance(value, list) else [value]
    if not CONTROLLER.fullmatch(name) or not kinds or any(kind not in CONTROLLERS for kind in kinds):
        raise ValueError(tr(BAD_CONTROLLER))
    if INGRESS in kinds:
        aliases = replace(aliases, ingress=[*aliases.ingress, name])
    if GATEWAY in kinds:
        aliases = replace(aliases, gateway=[*aliases.gateway, name])
    return aliases


def _add_node(aliases: Aliases, name: str, worker: Any) -> Aliases:
    is_new_name = dns_label(name) is None and not is_control_plane(name) and not WORKER.fullmatch(name)
    if not is_new_name or not isinstance(worker, str) or not WORKER.fullmatch(worker):
        raise ValueError(tr(BAD_NODE))
    if worker in aliases.nodes.values():
        raise ValueError(tr(WORKER_TAKEN, worker=worker))
    if ordinal(name) in (0, *map(ordinal, aliases.nodes)):
        raise ValueError(tr(NUMBER_TAKEN))
    return replace(aliases, nodes={**aliases.nodes, name: worker})


def _add_port(aliases: Aliases, port: str, target: Any) -> Aliases:
    if not (PORT.fullmatch(port) and int(port) in PORTS and type(target) is int and target in PORTS):
        raise ValueError(tr(BAD_PORT))
    return replace(aliases, ports={**aliases.ports, port: target})


TABLES: dict[str, Add] = {"images": _add_image, "controllers": _add_controller, "nodes": _add_node, "ports": _add_port}
