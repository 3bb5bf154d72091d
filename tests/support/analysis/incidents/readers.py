"""Checks that every reader of the list of problems shows the same."""

import json
from io import StringIO
from typing import Any
from unittest.mock import patch

from django.core.management import call_command
from django.utils.html import escape

from core.analysis.incidents.fixes import client
from core.simulator.jobs.runner import state_of
from core.web.dashboard.search import search
from tests.support.analysis.why.outlook import get
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World


def why(world: World, *words: str) -> str:
    copy_now = patch.object(client, "state_of", lambda cluster, now: state_of(cluster, world.now))
    output = StringIO()
    with in_virtual_time(world), copy_now:
        call_command("why", world.cluster.name, *words, stdout=output)
    return output.getvalue()


def agreed_incidents(world: World) -> Any:
    """Return `why --json`, after comparing it with the top bar, the line, the pane, Find, the text view and `why`."""
    incidents, report, page = json.loads(why(world, "--json")), get(world).json(), get(world, "text/").text
    subjects = {problem["subject"] for incident in incidents for problem in incident["problems"]}
    assert {problem["subject"] for problem in report.get("problems", ())} == subjects
    assert report.get("incidents", 0) == page.count('class="incident"') == len(incidents)
    assert bool(report.get("headline")) == bool(incidents)
    found, findable = (set(search(view_of(world), query).subjects) for query in ("failing", "/"))
    assert subjects & findable <= found
    assert all(subject.startswith(("pod/", "component/")) for subject in found - subjects)
    text, listed = why(world), page.partition('id="warnings"')[2].partition("</ul>")[0]
    for subject in subjects:
        assert f"{subject.rstrip('/')}: " in text
        assert f'#{subject}"' in listed
    for summary in (incident["cause"]["summary"] for incident in incidents if incident["cause"]):
        assert summary in text
        assert escape(summary) in page
        assert escape(summary) in report["pane"]
    return incidents


def causes(world: World) -> list[str | None]:
    found = (incident["cause"] for incident in agreed_incidents(world))
    return [cause and f"{cause['action']} {cause['kind']} {cause['name']}" for cause in found]
