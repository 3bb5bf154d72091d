"""What a recording contains, and who gets one."""

import gzip
import io
import re
from base64 import b64decode, b64encode
from types import SimpleNamespace

import orjson
import pytest
from django.core.management import CommandError, call_command

from core.lib.confidential import ConfidentialValues
from core.models import Cluster, JournalEntry, LabRun, Prediction, Revision
from core.models.store import store
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.jobs import positions
from core.web.common.job_position import browser_key
from core.web.dashboard.feed import replay
from core.web.dashboard.recording import assets
from core.web.dashboard.recording.contents import without_quotations
from core.web.dashboard.recording.jobs import record
from core.web.dashboard.recording.page import content_of
from core.web.dashboard.recording.period import period_of
from tests.support.web.dashboard.history.incident import HOST_PATH, MARKUP, PASSWORD, TOKEN, incident
from tests.support.web.dashboard.routes.policies import POLICIES
from tests.support.world import START

pytestmark = pytest.mark.django_db(transaction=True)

URL = "/clusters/demo/recording.html"


def payload_of(page):
    return gzip.decompress(b64decode(re.search(r'id="payload">([^<]+)', page)[1])).decode()


def test_recording_holds_nothing_confidential(client, settings):
    incident()
    assert PASSWORD in client.get("/clusters/demo/replay.json", {"at": 59}).text
    response = client.get(URL, {"from": "50", "to": "1:10"})
    assert response.headers["Content-Disposition"] == 'attachment; filename="demo.html"'
    text = response.text + payload_of(response.text)
    assert f"{MARKUP}: •••" in text
    assert 'env[TOKEN].value",null,"•••"' in text
    paths = HOST_PATH, str(settings.DATA_DIR), str(settings.BASE_DIR)
    unwanted = PASSWORD, b64encode(PASSWORD.encode()).decode(), TOKEN, *paths, "csrfmiddlewaretoken", "killed by ada"
    assert [each for each in unwanted if each in text] == []
    assert POLICIES["recording"].permission == POLICIES["cluster-file"].permission


def test_redaction_keeps_names_and_drops_text_that_it_cannot_check():
    content = [{"word": "info", "say": "informer at info"}, {"k": "request", "message": "x"}, {"error": "/a/b.py"}]
    expected = [{"word": "info", "say": "informer at •••"}, {"k": "request", "message": ""}, {"error": "•••"}]
    assert without_quotations(content, ConfidentialValues(["info"])) == expected


@pytest.mark.soak
def test_job_reports_its_progress_and_records_what_the_cluster_shows(client, monkeypatch):
    LabRun.objects.create(cluster=incident().cluster, lab="why-three", fog={"scheduler": "later"})
    shown, publish = [], positions.publish

    def publish_and_poll(*arguments, **options):
        publish(*arguments, **options)
        shown.append(client.get("/job-position").text)

    client.get("/clusters/demo/record/")
    monkeypatch.setattr(positions, "publish", publish_and_poll)
    with positions.published_as(browser_key(client.get("/job-position").wsgi_request)):
        page = client.get(URL, {"from": "50", "to": "2:00"}).text
    assert len({text for text in shown if "percent complete" in text}) > 2
    assert shown[-1] == ""
    expected = content_of(period_of(Cluster.objects.get(name="demo"), "50", "2:00"))
    assert orjson.loads(payload_of(page))["content"] == orjson.loads(orjson.dumps(expected))


@pytest.mark.parametrize("change", ["write", "retention", "reset"])
def test_job_gets_a_consistent_history_that_was_read_before_the_lock(change, monkeypatch):
    world, lock, rows_of, read = incident(), store.transaction, checkpoint._rows_of, {}
    cluster = Cluster.read(world.cluster.pk)
    changes = {
        "write": lambda: world.create("namespaces", {"metadata": {"name": "late"}}),
        "retention": lambda: JournalEntry.objects.filter(seq__lt=10).delete(),
        "reset": lambda: checkpoint.put_back(checkpoint.take(cluster), cluster),
    }

    def change_and_lock(cluster_id):
        patch.undo()
        changes[change]()
        patch.setattr(checkpoint, "_rows_of", lambda model, *rest: read.setdefault(model, rows_of(model, *rest)))
        return lock(cluster_id)

    with monkeypatch.context() as patch:
        patch.setattr(store, "transaction", change_and_lock)
        client = SimpleNamespace(file=lambda arguments, _: arguments())
        state, *_ = record(client, period_of(cluster, "", ""), "en", print)
    assert state.parts == checkpoint.take(cluster, without=frozenset({Prediction})).parts
    assert (len(read[JournalEntry].rows) < 20) == (change == "write")
    assert (len(read[Revision].rows) < 20) == (change != "reset")


@pytest.mark.soak
def test_command_writes_the_period_in_a_language(tmp_path):
    incident()
    path = tmp_path / "incident.html"
    call_command("cluster", "record", "demo", str(path), "--from=7:40", "--language=de", stdout=io.StringIO())
    page = path.read_text()
    history = orjson.loads(payload_of(page))["content"]["history"]
    assert (history["start"], history["end"]) == (460, 470)
    assert "Aufzeichnung von demo" in page
    assert "Maschine" in {lane["kind"] for lane in history["lanes"]}


@pytest.mark.soak
def test_recording_that_starts_before_the_first_write_has_the_objects(client):
    cluster = incident().cluster
    cluster.started -= 1  # on a running clock, the first write comes a moment after the start
    cluster.save(update_fields=["started"])
    content = orjson.loads(payload_of(client.get(URL, {"to": "10"}).text))["content"]
    assert content["snapshot"]["objects"]["nodes"]["key"] == []
    assert "nodes" in {resource for batch in content["batches"] for resource, *_ in batch["objects"]}


def test_bad_period_is_refused(client, tmp_path):
    incident()
    for start, message in (("soon", "is not a time"), ("9:00", "between 00:00:00 and 00:07:50")):
        response = client.get(URL, {"from": start})
        assert (response.status_code, message in response.text) == (400, True)
        with pytest.raises(CommandError, match=message):
            call_command("cluster", "record", "demo", str(tmp_path / "a.html"), "--from", start)
    assert list(tmp_path.iterdir()) == []


def test_no_change_is_lost_between_two_reads(monkeypatch):
    server = server_of(incident().cluster.pk)

    def last_states():
        batches = replay.batches_between(server, START + 59, START + 70, 1)
        return {(resource, key): state for batch in batches for resource, key, state, *_ in batch["objects"]}

    at_once = last_states()
    monkeypatch.setattr(replay, "AHEAD", 20)  # the rollout has more changes in one instant
    assert len(at_once) > 10
    assert last_states() == at_once


def test_replay_names_the_new_leader_in_the_batch_of_its_election(client):
    incident()
    batches = client.get("/clusters/demo/replay.json", {"at": 110}).json()["batches"]
    batch, event = next((one, each) for one in batches for each in one["journal"] if each["k"] == "raft.election")
    assert batch["status"]["etcd"]["leader"] == event["member"]


def test_player_refers_to_no_file_outside_the_recording():
    outside = re.compile(r"""import\.meta\.url|(?:from|import) ?\(?['"`]\.|url\(["']?[./]|@import \"""")
    assert [path for path, text in assets.player_files().items() if outside.search(text)] == []
