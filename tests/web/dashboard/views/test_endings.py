"""Back to where it began, another ending, a cluster as a file: by the page and by the control API."""

import gzip

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from core.models import Cluster, SavedCheckpoint
from core.simulator.engine.history.checkpoints import Why, keep
from tests.support.builders import make_pod
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world():
    world = World("lab", workers=1)
    world.run(10)
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now, paused=True)
    return world


def pods():
    return set(Cluster.objects.get(name="lab").objects_now.filter(resource="pods").values_list("name", flat=True))


def test_reset_goes_back_in_one_click_and_nothing_is_lost(client, world):
    keep(world.cluster, Why.BEGUN)
    world.create("pods", make_pod("late").obj())
    answer = client.post("/clusters/lab/do/reset", headers={"HX-Request": "true"})
    assert "lab was reset to 00:00:10" in answer.headers["HX-Trigger"]
    assert pods() == set()
    left = SavedCheckpoint.objects.get(why=Why.RESET)
    client.post("/clusters/lab/do/reset", {"to": left.pk}, headers={"HX-Request": "true"})
    assert pods() == {"late"}


def test_there_may_be_nothing_to_go_back_to(client, world):
    answer = client.post("/api/clusters/lab/reset", {}, content_type="application/json")
    assert (
        answer.status_code,
        "there is no checkpoint yet: the first one is saved once the cluster has settled" in answer.json()["error"],
    ) == (409, True)


def test_another_ending_is_shown_beside_the_first_with_what_differs(client, world):
    answer = client.post("/clusters/lab/do/fork", headers={"HX-Request": "true"})
    assert answer.headers["HX-Redirect"] == "/compare/lab/lab-2/"
    page = client.get("/compare/lab/lab-2/")
    assert "The clusters are identical" in page.content.decode()
    assert "frame-src 'self'" in page.headers["Content-Security-Policy"]
    world.create("pods", make_pod("late").obj())
    listed = client.get("/compare/lab/lab-2/", headers={"HX-Request": "true"}).content.decode()
    assert "default/late" in listed
    assert "<iframe" not in listed
    assert "fork of lab" in client.get("/").content.decode()


def test_two_moments_of_one_cluster_can_be_compared(client, world):
    before = world.now - world.cluster.started
    world.clock.time += 1
    world.create("pods", make_pod("late").obj())
    Cluster.objects.filter(pk=world.cluster.pk).update(clock_base=world.now)
    page = client.get(f"/compare/lab/lab/?left={before}").content.decode()
    assert "default/late" in page
    assert f"?at={before:.2f}&amp;beside=1" in page


def test_only_a_stage_beside_another_may_be_framed(client, world):
    assert "frame-ancestors 'self'" in client.get("/clusters/lab/?beside=1").headers["Content-Security-Policy"]
    plain = client.get("/clusters/lab/")
    assert "frame-ancestors 'none'" in plain.headers["Content-Security-Policy"]
    assert plain.headers["X-Frame-Options"] == "DENY"


def test_a_file_is_downloaded_and_opened_again(client, world):
    file = client.get("/clusters/lab/file")
    assert 'filename="lab.cvz"' in file.headers["Content-Disposition"]
    opened = client.post("/open", {"file": SimpleUploadedFile("lab.cvz", file.content)})
    assert opened.headers["Location"] == "/clusters/lab-2/"
    sent = client.post("/api/clusters/third/file", file.content, content_type="application/gzip")
    assert (sent.status_code, sent.json()["name"]) == (201, "third")


@pytest.mark.parametrize("file", [b"", b"text", gzip.compress(b"{}\n", mtime=0)])
def test_what_is_no_cluster_is_told_on_the_page(client, world, file):
    answer = client.post("/open", {"file": SimpleUploadedFile("x.cvz", file)} if file else {})
    assert answer.status_code == 400
    assert "this is not a cluster-viz cluster file" in answer.content.decode() or not file
    sent = client.post("/api/clusters/x/file", file or b"\0", content_type="application/gzip")
    assert sent.status_code == 400
    assert Cluster.names() == ["lab"]


def test_the_kept_moments_have_a_panel(client, world):
    assert "Nothing yet. The first checkpoint" in client.get("/clusters/lab/inspect/moments/").content.decode()
    client.post("/clusters/lab/do/keep", headers={"HX-Request": "true"})
    panel = client.get("/clusters/lab/inspect/moments/").content.decode()
    assert "saved manually" in panel
    assert "Reset restores the first one, from 00:00:10" in panel
