"""Links to a moment."""

import pytest
from django.template import Context, Template

from core.web.dashboard.time_links import time_link
from tests.support.world import World

pytestmark = pytest.mark.quick

STARTED = 1_767_225_600.123


@pytest.mark.parametrize(
    ("seconds", "address"),
    [(0, "?at=0.00"), (12.34, "?at=12.34"), (12.341, "?at=12.35"), (7200, "?at=7200.00"), (-1, "?at=0.00")],
)
def test_a_moment_holds_what_it_is_named_after(seconds, address):
    assert time_link(STARTED + seconds, STARTED) == address


def test_a_link_may_open_a_panel():
    assert time_link(STARTED + 5, STARTED, "pod/default/web") == "?at=5.00#pod/default/web"


def test_templates_write_such_links():
    page = Template('<a href="{{ time|time_link:started }}#etcd/">')
    assert page.render(Context({"time": STARTED + 5, "started": STARTED})) == '<a href="?at=5.00#etcd/">'


@pytest.mark.django_db(transaction=True)
def test_a_copied_link_to_a_time_is_refused_if_it_is_cut_or_altered(client):
    for name in ("lab-2", "lab-3"):
        World(name, workers=0)
    link = "/clusters/lab-2/?check=39c2&at=221.48"
    assert client.get(link).status_code == 200
    assert client.get("/clusters/lab-2/?at=22").status_code == 200
    cuts = [link[:length] for length in range(link.index("="), len(link))]
    for damaged in (*cuts, link.replace("221", "231"), link.replace("lab-2", "lab-3")):
        assert "This link is incomplete or malformed" in client.get(damaged).text, damaged
