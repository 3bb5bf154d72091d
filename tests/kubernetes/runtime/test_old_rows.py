"""Clusters made before records had types go on: their rows are rewritten by a migration."""

from importlib import import_module
from typing import Any

import pytest

from core.kubernetes.runtime.records import Config, Pull, Sandbox, StoredImage, StoredLayer
from core.simulator.engine.lifecycle.old_records import old_container

pytestmark = pytest.mark.quick

rewriting = import_module("core.migrations.0004_node_records")
users = import_module("core.migrations.0006_runtime")
following = import_module("core.migrations.0008_volumes")


def container_of(old: dict[str, Any]) -> dict[str, Any]:
    """Through all the shapes it has had."""
    found: dict[str, Any] = following.container(users.container(rewriting.container(old)))
    return found


POD = {"pod": "default/web", "pod_uid": "u", "attempt": 0, "boot": 1, "created_at": 1.0}
MADE = {
    "id": "c",
    "sandbox_id": "s",
    "name": "c",
    "image": "docker.io/library/nginx:1.27",
    "image_id": "nginx@sha256:1",
}
TIMES = {"started_at": 1.0, "exits_at": None, "code": None, "reason": ""}


def test_a_container_of_before_is_read() -> None:
    around = {"hostname": "web", "mounts": [["/data", True]], "message": ["/x"]}
    notes = {"backoff": 10.0, "image": "nginx:1.27", "settings": {}, "seen": True, "stopping": 5.0}
    old = POD | MADE | TIMES | {"command": ["sh"], "env": {"A": "1"}, "world": around, "notes": notes}
    found = old_container(container_of(old)).record
    assert found.config == Config("nginx:1.27", ("sh",), env={"A": "1"}, hostname="web", message_path="/x")
    assert (found.backoff, found.reported, found.grace, found.replaced) == (10.0, True, 0.0, False)


def test_a_plain_container_of_before_is_read() -> None:
    found = old_container(container_of(POD | MADE | TIMES | {"notes": {"backoff": 0.0}})).record
    assert (found.config, found.grace) == (Config(MADE["image"]), None)


def test_pulls_of_before_go_on() -> None:
    pulls = {
        "a": {"image": "nginx", "started": 1.0, "done": 2.0},
        "b": {"image": "ngnix", "failures": 2, "at": 3.0, "reason": "ErrImagePull", "message": "no", "told": True},
    }
    old = POD | {"id": "s", "ip": "10.244.1.2", "ready_at": 1.0, "stopped_at": None, "notes": {"pulls": pulls}}
    assert Sandbox.from_row(rewriting.sandbox(old)).pulls == {
        "a": Pull("nginx", 1.0, 2.0),
        "b": Pull("ngnix", 3.0, 3.0, 2, "ErrImagePull", "no"),
    }


def test_an_image_of_before_is_read() -> None:
    old = {"name": "nginx", "id": "1", "size": 4, "started_at": 0.0, "done_at": 1.0, "layers": [["sha256:a", 4, 1.0]]}
    assert StoredImage.from_row(rewriting.image(old)).layers == (StoredLayer("sha256:a", 4, 1.0),)


def test_who_was_not_root_is_nobody_that_is_known() -> None:
    old = rewriting.container(POD | MADE | TIMES | {"notes": {}, "world": {"root": False}})
    assert following.container(users.container(old))["config"]["user"] is None
