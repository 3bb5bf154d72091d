"""What crictl prints: tables, and the objects of the CRI. Pure."""

import json
from collections.abc import Iterable, Sequence
from typing import Any

from core.lib.kube.go import tabwriter, yaml
from core.lib.kube.times import micro_timestamp
from core.linux.kernel.encoding import from_text

Record = dict[str, Any]
"""A sandbox, container or image, as `core.simulator.engine.host_calls.containers` describes it."""

SHORT_ID = 13
COLUMN_MIN, PADDING = 20, 3
MINUTE, HOUR, DAY = 60, 3600, 86400
POD_STATES = {"ready": "Ready", "notready": "NotReady"}


def table(rows: Iterable[Sequence[object]]) -> str:
    """Align the cells."""
    return tabwriter.table(rows, PADDING, COLUMN_MIN)


def document(value: Record, form: str) -> str:
    """Return an object as `json` or `yaml`."""
    return from_text(yaml.dump(value)) if form == "yaml" else json.dumps(value, indent=2, sort_keys=True) + "\n"


def ago(seconds: float) -> str:
    """Return an age in Docker's words."""
    whole, hours = int(seconds), int(seconds / HOUR + 0.5)
    for is_so, text in (
        (whole < 1, "Less than a second"),
        (whole == 1, "1 second"),
        (whole < MINUTE, f"{whole} seconds"),
        (whole < 2 * MINUTE, "About a minute"),
        (whole < HOUR, f"{whole // MINUTE} minutes"),
        (hours == 1, "About an hour"),
        (hours < 48, f"{hours} hours"),
    ):
        if is_so:
            return f"{text} ago"
    return f"{whole // DAY} days ago"


def size(count: float) -> str:
    """Return bytes in decimal units."""
    for unit in ("B", "kB", "MB"):
        if count < 999.5:
            return f"{count:.3g}{unit}"
        count /= 1000
    return f"{count:.3g}GB"


def short(id: str, *, is_full: bool = False) -> str:
    """Return the start of an id."""
    return id if is_full else id.removeprefix("sha256:")[:SHORT_ID]


def container_table(containers: Iterable[Record], now: float, *, is_full: bool) -> str:
    """Return the output of `crictl ps`."""
    rows: list[Sequence[object]] = [
        ("CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE")
    ]
    for each in containers:
        id, image, sandbox = (short(each[name], is_full=is_full) for name in ("id", "image_id", "sandbox"))
        state, age = each["state"].title(), ago(now - each["created"])
        rows.append((id, image, age, state, each["name"], each["attempt"], sandbox, each["pod"], each["namespace"]))
    return table(rows)


def pod_table(pods: Iterable[Record], now: float, *, is_full: bool) -> str:
    """Return the output of `crictl pods`."""
    rows: list[Sequence[object]] = [("POD ID", "CREATED", "STATE", "NAME", "NAMESPACE", "ATTEMPT", "RUNTIME")]
    for each in pods:
        id, age, state = short(each["id"], is_full=is_full), ago(now - each["created"]), POD_STATES[each["state"]]
        rows.append((id, age, state, each["name"], each["namespace"], each["attempt"], "(default)"))
    return table(rows)


def image_table(images: Iterable[Record], *, is_full: bool) -> str:
    """Return the output of `crictl images`."""
    rows: list[Sequence[object]] = [("IMAGE", "TAG", "IMAGE ID", "SIZE")]
    for each in images:
        name, at, _ = each["name"].partition("@")
        repository, _, tag = (name, "", "<none>") if at else name.rpartition(":")
        rows.append((repository, tag, short(each["id"], is_full=is_full), size(each["size"])))
    return table(rows)


def stats_table(containers: Iterable[Record]) -> str:
    """Return the output of `crictl stats`."""
    rows: list[Sequence[object]] = [("CONTAINER", "NAME", "CPU %", "MEM", "DISK")]
    for each in containers:
        millis, memory, disk = each["usage"]
        rows.append((short(each["id"]), each["name"], f"{millis / 10:.2f}", size(memory), size(disk)))
    return table(rows)


def labels_of(record: Record) -> dict[str, str]:
    """Return the labels that the kubelet gives a container or sandbox."""
    labels = {f"io.kubernetes.pod.{name}": record[field] for name, field in (("name", "pod"), ("uid", "uid"))}
    labels["io.kubernetes.pod.namespace"] = record["namespace"]
    return labels | ({"io.kubernetes.container.name": record["name"]} if "sandbox" in record else {})


def container_object(container: Record) -> Record:
    """Return an item of `crictl ps -o json`."""
    return {
        "id": container["id"],
        "podSandboxId": container["sandbox"],
        "metadata": {"name": container["name"], "attempt": container["attempt"]},
        "image": {"image": container["image"]},
        "imageRef": container["image_id"],
        "state": f"CONTAINER_{container['state'].upper()}",
        "createdAt": f"{round(container['created'] * 1e6)}000",
        "labels": labels_of(container),
    }


def container_status(container: Record, details: Record) -> Record:
    """Return the output of `crictl inspect`."""
    status = container_object(container) | {"exitCode": container["code"], "mounts": details["mounts"]}
    status |= {f"{name}At": _time(container[name]) for name in ("created", "started", "finished")}
    status |= {name: container[name] for name in ("reason", "message")}
    process = {name: details[name] for name in ("user", "args", "env", "cwd") if name in details}
    info = {
        "pid": details["pid"],
        "sandboxID": status.pop("podSandboxId"),
        "runtimeType": "io.containerd.runc.v2",
        "runtimeSpec": {"hostname": details.get("hostname", ""), "process": process},
    }
    return {"status": status, "info": info}


def pod_object(pod: Record) -> Record:
    """Return an item of `crictl pods -o json`."""
    return {
        "id": pod["id"],
        "metadata": {name: pod[name] for name in ("name", "namespace", "uid", "attempt")},
        "state": f"SANDBOX_{pod['state'].upper()}",
        "createdAt": f"{round(pod['created'] * 1e6)}000",
        "labels": labels_of(pod),
    }


def pod_status(pod: Record) -> Record:
    """Return the output of `crictl inspectp`."""
    return {"status": pod_object(pod) | {"createdAt": _time(pod["created"]), "network": {"ip": pod["ip"]}}}


def image_object(image: Record) -> Record:
    """Return an item of `crictl images -o json`."""
    return {"id": image["id"], "repoTags": [image["name"]], "size": str(image["size"])}


def _time(seconds: float | None) -> str:
    return "0001-01-01T00:00:00Z" if seconds is None else micro_timestamp(seconds)
