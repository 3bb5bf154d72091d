"""What somebody sees who comes by a link: the cluster as it is, without what Secrets keep and without a way to change it."""

import re
from typing import Any

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator
from django.test import Client

from core.models import Cluster, Component
from core.web.common.access.links import take_back
from core.web.common.access.rights import LOOKS_ON
from core.web.dashboard import socket_guard as sockets
from core.web.dashboard.inspect.panel_access import NOT_FOR_ALL
from core.web.dashboard.inspect.registry import PANELS
from core.web.dashboard.portable_links import with_check
from core.web.dashboard.routing import websocket_application
from tests.support.builders import make_pod
from tests.support.teaching.classroom.people import address_of
from tests.support.web.dashboard.demo import working_world
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

SECRET = "open-sesame"


@pytest.fixture
def world(settings: Any) -> World:
    """A cluster with a Secret, and a pod that has it in its environment and among its files."""
    settings.IS_SHARED = True
    world = working_world("lab")
    world.create(
        "secrets",
        {
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {"name": "key", "namespace": "default"},
            "stringData": {"word": SECRET},
        },
    )
    pod = make_pod("reader").obj()
    (container,) = pod["spec"]["containers"]
    container["name"] = "nginx"
    container["env"] = [{"name": "WORD", "valueFrom": {"secretKeyRef": {"name": "key", "key": "word"}}}]
    container["volumeMounts"] = [{"name": "key", "mountPath": "/etc/key"}]
    pod["spec"]["volumes"] = [{"name": "key", "secret": {"secretName": "key"}}]
    world.create("pods", pod)
    world.run(20)
    return world


@pytest.fixture
def viewer(world: World) -> Client:
    """The browser of somebody without a login, who was given the link."""
    browser = Client()
    browser.get(address_of(world.cluster))
    return browser


def below(world: World, path: str = "") -> str:
    """An address as a viewer has it."""
    world.cluster.refresh_from_db()
    return f"/shared/{world.cluster.link.door}/clusters/lab/{path}"


def test_key_leaves_the_address_at_once_and_opens_this_door_alone(world: World) -> None:
    browser, address = Client(), address_of(world.cluster)
    answer = browser.get(f"{address}&at=3.00")
    door = f"/shared/{world.cluster.link.door}/"
    assert answer.headers["Location"] == f"{door}?at=3.00"
    cookie = answer.cookies["key"]
    assert (cookie["path"], cookie["httponly"], cookie["samesite"]) == (door, True, "Lax")
    assert browser.get(f"{door}?at=3.00").headers["Location"] == f"{door}clusters/lab/?at=3.00"
    page = browser.get(below(world))
    assert page.status_code == 200
    assert page.headers["Referrer-Policy"] == "same-origin"
    assert cookie.value not in page.content.decode()


def test_a_link_that_is_cut_or_altered_is_refused_with_its_cause(world: World) -> None:
    address = address_of(world.cluster)
    cuts = [address[:length] for length in (address.index("?"), -10, -1)]
    for damaged in (*cuts, f"{address[:-1]}~", address.replace("/shared/", "/shared/x")):
        assert "The link was revoked, or it is incomplete" in Client().get(damaged).text, damaged


def test_a_viewer_opens_a_copied_link_to_a_time(world: World, viewer: Client) -> None:
    check = with_check(f"{below(world)}3.00").partition("&")[0]
    assert viewer.get(below(world, f"?{check}&at=3.00")).status_code == 200
    assert "incomplete or malformed" in viewer.get(below(world, f"?{check}&at=3")).text


def test_every_address_on_the_page_stays_below_the_link(world: World, viewer: Client) -> None:
    page = viewer.get(below(world)).content.decode()
    addresses = re.findall(
        r'(?:href|hx-\w+|data-(?:snapshot|socket|replay|timeline|panels|text|fault))="(/[^"]*)"', page
    )
    assert len(addresses) > 20
    assert [one for one in addresses if not one.startswith((f"/shared/{world.cluster.link.door}/", "/static/"))] == []


def test_commands_are_refused_with_a_word(world: World, viewer: Client) -> None:
    answer = viewer.post(
        below(world, "do/fault"), {"verb": "kill", "target": "scheduler"}, headers={"HX-Request": "true"}
    )
    assert answer.status_code == 403
    assert LOOKS_ON in answer.headers["HX-Trigger"]
    assert Component.objects.get(cluster=world.cluster, target="scheduler").state == "running"
    for path in ("kubeconfig", "file", "lab/"):
        assert viewer.get(below(world, path)).status_code == 403
    assert viewer.get("/clusters/lab/").headers["Location"].startswith("/login/")


def subjects(world: World) -> list[str]:
    """Every panel there is, about nothing, the Secret, the pod that has it, and its container; and where it lies."""
    node = world.get("pods", "default", "reader")["spec"]["nodeName"]
    parts = [f"node/{node}", f"component/kubelet/{node}", f"component/runtime/{node}", "member/etcd-0"]
    things = ("", "secrets/default/key", "default/reader", "default/reader/nginx")
    return [*parts, *(f"{kind}/{thing}" for kind in PANELS for thing in things)]


def test_no_page_shows_what_a_secret_keeps(world: World, viewer: Client, settings: Any) -> None:
    paths = ["", "text/", "snapshot.json", "replay.json?at=0", "timeline.json", "faults/1/"]
    paths += [f"inspect/{subject}" for subject in subjects(world)]
    leaks = ("open-sesame", "b3Blbi1zZXNhbWU")
    seen = {path: viewer.get(below(world, path)).content.decode() for path in paths}
    assert [path for path, page in seen.items() if any(leak in page for leak in leaks)] == []
    settings.IS_SHARED = False
    whole = Client().get("/clusters/lab/inspect/container/default/reader/nginx").content.decode()
    assert SECRET in whole  # so it would be seen, if it were not hidden


def test_panels_with_commands_say_that_one_looks_on(world: World, viewer: Client) -> None:
    for kind, (_, why_not) in NOT_FOR_ALL.items():
        assert why_not[1:] in viewer.get(below(world, f"inspect/{kind}/")).content.decode()


def test_owner_makes_the_link_on_the_stage_and_takes_it_back(client: Client, world: World, settings: Any) -> None:
    settings.IS_SHARED = False
    share = {"verb": "begin", "here": "sharing/"}
    page = client.post("/clusters/lab/do/share", share, headers={"HX-Request": "true"}).content.decode()
    (address,) = set(re.findall(r'data-copy="http://testserver([^"]+)"', page))
    browser = Client()
    assert browser.get(address, follow=True).status_code == 200
    client.post("/clusters/lab/do/share", share | {"verb": "end"}, headers={"HX-Request": "true"})
    assert browser.get(address).status_code == 404
    assert "read-only</span>" not in client.get("/clusters/lab/").content.decode()


async def test_who_looks_on_is_sent_away_when_the_link_is_taken_back(
    monkeypatch: pytest.MonkeyPatch, settings: Any
) -> None:
    settings.IS_SHARED = True
    monkeypatch.setattr(sockets, "RECHECK_SECONDS", 0.0)
    await sync_to_async(World)("lab", workers=0)
    cluster = await Cluster.objects.aget(name="lab")
    browser = Client()
    await sync_to_async(lambda: browser.get(address_of(cluster)))()
    door = (await sync_to_async(lambda: cluster.link)()).door
    headers = [(b"host", b"localhost"), (b"origin", b"http://localhost")]
    headers += [(b"cookie", f"key={browser.cookies['key'].value}".encode())]
    path = f"/shared/{door}/ws/clusters/lab/?since={cluster.revision}.{cluster.journal_seq}"
    socket = WebsocketCommunicator(sockets.guarded(websocket_application), path, headers=headers)
    assert (await socket.connect())[0]
    assert await socket.receive_from(5)
    await sync_to_async(take_back)(cluster)
    while (message := await socket.receive_output(5))["type"] == "websocket.send":
        pass
    assert (message["type"], message["code"]) == ("websocket.close", sockets.FORBIDDEN)
    await socket.disconnect()
