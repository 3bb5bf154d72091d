"""Records a Deployment that is created on a paused cluster and then stepped, and replays it to a browser."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qs, urlsplit

from django.test import Client
from playwright.sync_api import Browser, Page, Route

from core.lib.language import speaking
from core.models import Cluster
from core.simulator.engine.loop import control
from core.web.dashboard.lanes import Period
from core.web.dashboard.recording.page import recording_of
from core.web.dashboard.recording.present import FeedCursor
from tests.support.kubernetes.apiserver.objects import deployment
from tests.support.web.dashboard.recorded_site import Feed, Responses, in_virtual_time, recorded_site, responses_of
from tests.support.web.dashboard.scenes.clusters import after, deploy
from tests.support.web.dashboard.scenes.sheet import FROZEN_TIME, REDRAWN, WINDOWS
from tests.support.world import World


@dataclass(frozen=True, slots=True)
class Stepped:
    """The page before the write, the feed's batches of the write and of each step, the descriptions by query, and
    a recording of it all.
    """

    responses: Responses
    batches: list[dict[str, Any]]
    descriptions: dict[str, bytes]
    recording: bytes


def record(steps: int, *faults: str, language: str = "en", layout: str = "managed") -> Stepped:
    world = World(profile="classroom", layout=layout)
    deploy(world, "web", 4)
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=1e12)
    after(after(world, 20), 1, *faults)
    control.pause(world.cluster)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now)
    responses, cursor = responses_of(world, "", language=language), FeedCursor()
    client, descriptions = Client(headers={"Host": "localhost", "Accept-Language": language}), {}

    def batch() -> dict[str, Any]:
        with speaking(language):
            return cursor.read(Cluster.read(world.cluster.pk), is_whole=False)

    def describe(query: str) -> Any:
        response = client.get(f"/clusters/test/reconciliation.json?{query}")
        descriptions[query] = response.content
        return response.json()

    with in_virtual_time(world):
        cursor.read(Cluster.read(world.cluster.pk), is_whole=True)
    world.create("deployments.apps", deployment("hello", replicas=2))
    batches = [batch()]
    write = next(entry["s"] for entry in batches[0]["journal"] if entry["k"] == "write")
    describe(f"follow={write}")
    for _ in range(steps):
        control.step(world.cluster)
        batches.append(batch())
        describe(f"step={next(entry['s'] for entry in batches[-1]['journal'] if entry.get('stepped'))}")
    for index in range(describe(f"follow={write}&snapshot=yes")["count"] + 1):
        describe(f"follow={write}&index={index}&snapshot=yes")
    cluster = Cluster.read(world.cluster.pk)
    recording = recording_of(Period(cluster, world.now - 0.5, cluster.clock_base))
    world.cluster.delete()
    return Stepped(responses, [each | {"n": number} for number, each in enumerate(batches)], descriptions, recording)


@contextmanager
def opened(browser: Browser, stepped: Stepped, query: str = "?level=components") -> Iterator[tuple[Page, Feed]]:
    """Open the dashboard at 1366×650, before the write."""

    def respond(route: Route) -> None:
        asked = parse_qs(urlsplit(route.request.url).query)
        body = next(body for known, body in stepped.descriptions.items() if parse_qs(known) == asked)
        route.fulfill(body=body, content_type="application/json")

    with (
        recorded_site(stepped.responses) as origin,
        browser.new_page(viewport=WINDOWS["low"], reduced_motion="reduce") as page,
    ):
        page.add_init_script(FROZEN_TIME)
        page.route("**/reconciliation.json?*", respond)
        feed = Feed(page)
        page.goto(f"{origin}/clusters/test/{query}")
        feed.wait_for_connection()
        page.evaluate(REDRAWN)
        yield page, feed
