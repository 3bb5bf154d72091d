"""Runs `application.yaml`, healthy or with one of its marked mistakes."""

import re
from contextlib import closing
from pathlib import Path

import yaml

from core.analysis.references.model import Kind, Reference
from core.analysis.references.table import references_of
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World, played_once

TEXT = Path(__file__).with_name("application.yaml").read_text().partition("\n")[2]
MARK = re.compile(r"<(?P<kind>[a-z-]+)\|(?P<right>[^|]+)\|(?P<wrong>[^>]+)>")
MISTAKES = {f"{mark['kind']} {mark['wrong']}": mark for mark in MARK.finditer(TEXT)}


@played_once
def _cluster() -> World:
    world = World("demo", members=1, workers=2)
    kubectl(world, "taint nodes --all team=web:NoSchedule")
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        shell.run("kubectl apply -f /usr/share/addons/gateway-api.yaml")
    world.run(2)
    return world


def application(mistake: str = "", image: str = "nginx:1.27") -> World:
    start = MISTAKES[mistake].start() if mistake else None
    text = MARK.sub(lambda mark: mark["wrong" if mark.start() == start else "right"], TEXT)
    world = _cluster()
    world.host.server.cache.catch_up()
    for obj in yaml.safe_load_all(text.replace("nginx:1.27", image)):
        row = world.host.server.cache.registry.find_by_kind(obj["apiVersion"], obj["kind"])
        assert row, obj["kind"]
        world.api("create", row.name, obj["metadata"].get("namespace", "default") if row.namespaced else "", body=obj)
    world.run(6)
    return world


@played_once
def edited() -> World:
    """The ConfigMap and the Secret have changed, and the kubelet has updated the volumes."""
    world = application()
    world.patch("configmaps", "default", "settings", {"data": {"GREETING": "<b>bonjour", "COLOR": None, "NEW": "1"}})
    world.patch("secrets", "default", "login", {"data": {"SHARED": None}, "stringData": {"tls.key": "hunter3"}})
    world.run(100)
    return world


def references(world: World, *kinds: Kind) -> tuple[Reference, ...]:
    return references_of(view_of(world), *kinds)
