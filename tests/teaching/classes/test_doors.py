"""Every door of the program, tried by everybody who has no business behind it.

The doors come from the program's own tables: routes, sockets, the control API and the paths of the Kubernetes API. So a new
one is tried as soon as it is there, without a change to this file.
"""

import re
from itertools import product
from typing import Any

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator
from django.urls import URLPattern, reverse

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.http.endpoints import paths
from core.lib.kube.registry import BUILT_IN
from core.lib.kube.resources import TABLE
from core.models import limits
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.servers import server_by_name
from core.web.common.access.links import key_of
from core.web.common.access.rights import Permission
from core.web.common.converters import ClusterName
from core.web.common.guards.permissions import CLUSTERS
from core.web.dashboard.routing import SOCKETS, websocket_application
from core.web.dashboard.socket_guard import FORBIDDEN, guarded
from tests.support.kubernetes.apiserver.http.client import Client as KubernetesClient
from tests.support.teaching.classroom.people import OUTSIDERS, People, allow_embedding, gather
from tests.support.teaching.classroom.routes import ROUTES, SAMPLES, is_refused
from tests.support.web.dashboard.routes.policies import POLICIES

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def people(settings: Any, monkeypatch: pytest.MonkeyPatch) -> People:
    settings.IS_SHARED = True
    monkeypatch.setattr(
        limits, "GUEST", limits.ALONE
    )  # who knocks at all doors at once would be sent away for that alone
    return gather()


@pytest.mark.quick
def test_each_door_of_a_cluster_is_kept_for_it() -> None:
    for route in ROUTES:
        named = {name for name, converter in route.pattern.converters.items() if isinstance(converter, ClusterName)}
        assert named <= set(CLUSTERS), route
        permission = POLICIES[route.name].permission
        assert bool(named) == (permission in (Permission.LOOK, Permission.WORK, Permission.KEEP)), route


def test_nobody_opens_a_door_of_somebody_elses_cluster(people: People) -> None:
    doors = [route for route in ROUTES if route.pattern.converters.keys() & set(CLUSTERS)]
    assert len(doors) > 40
    opened = []
    for route, method, who in product(doors, ("GET", "POST", "DELETE"), OUTSIDERS):
        below = f"/shared/{people.his.cluster.link.door}" if who == "vic" else ""
        address = below + reverse(str(route.name), kwargs={name: SAMPLES[name] for name in route.pattern.converters})
        makes_another = POLICIES[route.name].by_method.get(method) == Permission.MAKE
        if not makes_another and not is_refused(people.browsers[who].generic(method, address)):
            opened.append(f"{who}: {method} {address}")
    assert opened == []


LISTS = {
    # where one sees what there is → who may go there besides the teacher
    "/": ("ada", "bob"),
    "/labs/": ("ada", "bob"),
    "/demos/": ("ada", "bob"),
    "/learn/": ("ada", "bob"),
    "/learn/topics/pods/": ("ada", "bob"),
    "/resilience/": ("ada", "bob"),
    "/api/clusters": ("ada", "bob"),
    "/class/": (),
    "/class/{code}/": (),
    "/class/{code}/results.csv": (),
    "/class/{code}/results.json": (),
    "/admin/core/journalentry/": (),
}


def test_lists_show_nobody_more_than_they_may_open(people: People) -> None:
    for (door, known), (who, browser) in product(LISTS.items(), people.browsers.items()):
        answer = browser.get(door.format(code=people.classroom.code))
        if who == "grace":
            assert answer.status_code == 200, door
        elif who in known:
            assert answer.status_code == 200, (door, who)
            assert "/clusters/his/" not in answer.content.decode() or who == "bob"
        else:
            assert is_refused(answer) or answer.headers["Location"].endswith("/lab/"), (door, who)


SECTIONS = {
    "grace": ["/", "/learn/", "/resilience/", "/class/", "/manual/"],
    "ada": ["/", "/learn/", "/resilience/", "/join/", "/manual/"],
    "eve": ["/me/labs/", "/manual/"],
    "sam": ["/join/", "/manual/"],
    "vic": ["/manual/"],
}


@pytest.mark.soak
def test_everyone_reads_the_manual_and_is_offered_only_sections_that_open(people: People) -> None:
    for who, sections in SECTIONS.items():
        browser = people.browsers[who]
        below = f"/shared/{people.his.cluster.link.door}" if who == "vic" else ""
        navigation = (
            browser.get(f"{below}/manual/reference/labs/").text.partition('class="sections"')[2].partition("</nav>")[0]
        )
        assert re.findall(r'href="([^"]+)"', navigation) == [below + section for section in sections]
        for address in (*sections, "/manual/?q=class", "/manual/pictures/dashboard.png"):
            assert browser.get(below + address).status_code == 200, (who, address)


@pytest.mark.parametrize("route", SOCKETS, ids=lambda route: str(route.name))
async def test_no_socket_of_somebody_elses_cluster_opens(route: URLPattern, settings: Any) -> None:
    settings.IS_SHARED = True
    allow_embedding(settings)
    people = await sync_to_async(gather)()
    door = (await sync_to_async(lambda: people.his.cluster.link)()).door
    path = "/" + str(route.pattern).replace("<slug:name>", "hers").replace("<slug:door>", door)
    path = path.replace("<slug:key>", key_of(door)).replace("<slug:lang>", "en")
    for who in OUTSIDERS:
        assert await answer_to(people, who, path) == (False, FORBIDDEN), who
    if "door" not in route.pattern.converters:
        assert (await answer_to(people, "ada", path))[0]


async def answer_to(people: People, who: str, path: str) -> tuple[bool, int | None]:
    """Whether a socket opens for somebody's browser, and with which code it does not."""
    cookies = "; ".join(f"{name}={one.value}" for name, one in people.browsers[who].cookies.items())
    headers = [(b"host", b"localhost"), (b"origin", b"http://localhost"), (b"cookie", cookies.encode())]
    socket = WebsocketCommunicator(guarded(websocket_application), path, headers=headers)
    answer: tuple[bool, int | None] = await socket.connect()
    await socket.disconnect()
    return answer


def test_kubeconfig_opens_its_own_cluster_alone(people: People) -> None:
    his = issue_token(people.his.cluster, "kubernetes-admin", ["system:masters"], WallClock().wall())
    application = KubernetesApplication(server_by_name, WallClock().wall)
    resources = [f"/{'apis/' + row.group if row.group else 'api'}/{row.version}/{row.plural}" for row in TABLE]
    for path in (*paths(BUILT_IN), *resources):
        answer = KubernetesClient(application, "/clusters/hers", his).request("GET", path)
        assert answer.code == 401, path
    assert KubernetesClient(application, "/clusters/his", his).request("GET", "/api/v1/secrets").code == 200
    stranger = KubernetesClient(application)
    for path in ("/", "/clusters/none/api/v1/pods"):
        assert b"hers" not in stranger.request("GET", path).body


def test_the_course_needs_a_login_or_a_class(people: People) -> None:
    step = "/learn/steps/basics-services/repair/"
    shared = f"/shared/{people.his.cluster.link.door}"
    for browser, below in ((people.browsers["sam"], ""), (people.browsers["vic"], shared)):
        assert is_refused(browser.post(f"{below}/learn/continue/"))
        assert is_refused(browser.get(below + step))
    assert people.browsers["sam"].post("/me/assignments/next").url == "/join/"
    assert people.browsers["eve"].post("/learn/continue/", {"item": "basics-pods"}).status_code == 307
    assert [people.browsers[who].get(step).status_code for who in ("ada", "eve")] == [200, 200]
