"""Uploads, downloads and fetches, with a test in the place of the page."""

import io
import time
import zipfile
from base64 import b64decode, b64encode

import pytest

from cluster_viz.fetching import EXAMPLES, RAW_FILES, parse_allowlist
from core.journal.events import CallTyped
from core.models import Exam, HomeFile, JournalEntry, LabRun
from core.terminal.kits.allowlist import allowed_target
from core.terminal.workstation.limits import HOME_FILES
from core.web.common.access.visitor import Visitor
from core.web.dashboard.terminal import transfers
from tests.support.terminal.kits.course import configmap, zipped
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

MANY = {f"d/{number}": "x" for number in range(HOME_FILES)}


class FakePage:
    """Responds to every fetch with `response`."""

    def __init__(self, shell):
        self.shell, self.messages, self.response = shell, [], {}
        self.transfers = transfers.Transfers(shell.terminal, self.receive, Visitor())
        shell.loop.run(self.transfers.handle_message({"t": "transfers"}))

    async def receive(self, **message):
        self.messages.append(message)
        if message["t"] == "fetch":
            await self.transfers.handle_message({"t": "fetched", "id": message["id"], **self.response})

    def request(self, **fields):
        self.shell.loop.run(self.transfers.handle_message({"t": "upload", **fields}))
        return self.messages[-1]

    def upload(self, files):
        self.request(sizes={path: len(content) for path, content in files.items()})
        self.request(data=b64encode(b"".join(files.values())).decode())
        return self.request(replace=False)


@pytest.fixture
def shell(transactional_db):
    with learner_at(World(workers=0)) as opened:
        yield opened
    assert not transfers._receiving


def test_files_come_back_as_they_were_uploaded(shell):
    page, files = FakePage(shell), {"ä/b.yaml": b"\xef\xbb\xbfa: 1\r\n", "empty": b"", "binary": b"\xff\0\0"}
    shell.run("mkdir work; cd work")
    assert page.upload(files | {"more.zip": zipped({"a": "1"}).read()})["notes"] == [
        "Uploaded 4 files to /home/learner/work"
    ]
    assert shell.run("download . && download binary") == ("", 0)
    packed, single = page.messages[-2:]
    archive = zipfile.ZipFile(io.BytesIO(b64decode(packed["data"])))
    assert {path: archive.read(f"work/{path}") for path in (*files, "more/a")} == files | {"more/a": b"1"}
    assert (packed["name"], single["name"], b64decode(single["data"])) == ("work.zip", "binary", files["binary"])
    assert shell.run("download none") == ("download: none: No such file or directory\n", 1)

    assert page.upload(files | {"empty": b"new"})["existing"] == ["empty"]
    assert shell.run("cat empty").out == ""
    page.request(replace=True)
    assert shell.run("cat empty; echo").out == "new\n"


def test_a_bad_upload_writes_nothing(shell, settings):
    settings.IS_SHARED = True  # so that the visitor is not an instructor
    page = FakePage(shell)
    shell.run("ln -s /etc link; truncate -s 1500K large")
    for files, reason in [
        ({"../a": b""}, "leaves the folder"),
        ({"a.zip": b"PK"}, "not a zip"),
        ({"link/a": b""}, "link: File exists"),
        ({"a": b"x" * 900_000}, "delete files with rm"),
        ({"a.zip": zipped(MANY).read()}, "as a kit"),
    ]:
        assert reason in page.upload({"first": b"1", **files})["error"]
    assert "too large" in page.request(sizes={"a": transfers.STUDENT_MAX + 1})["error"]
    page.request(sizes={"a": 1})
    assert "incomplete" in page.request(replace=True)["error"]
    assert shell.run("ls | xargs").out == "large link\n"


def test_an_instructors_large_folder_is_stored_like_a_kit(shell):
    FakePage(shell).upload({"a.zip": zipped(MANY).read()})
    assert shell.run("ls d | wc -l").out == f"{HOME_FILES}\n"
    assert HomeFile.objects.filter(path__startswith="/d").count() == 1


def test_the_page_fetches_only_allowed_urls_and_none_in_an_exam(shell, settings):
    settings.FETCH = parse_allowlist("https://a.test/examples=https://b.test/files")
    page, url = FakePage(shell), "https://a.test/examples/one.yaml"
    page.response = {"status": 200, "data": b64encode(configmap("one").encode()).decode()}
    assert shell.run(f"kubectl apply -f {url}") == ("configmap/one created\n", 0)
    page.response = {"status": 404, "data": ""}
    assert shell.run(f"curl -fsS -u me:word {url}?token=1").status == 22
    assert "server reported 404 Not Found" in shell.run(f"kubectl apply -f {url}").out
    assert "no internet access" in shell.run("curl https://a.test/other").out
    exam = Exam.objects.create(name="cka", seed=1, started=0, deadline=time.time() + 600)
    exam.tasks.create(number=1, seed=1, run=LabRun.objects.create(cluster=shell.terminal.workstation.cluster))
    assert "during an exam" in shell.run(f"kubectl apply -f {url}").out
    assert [message["url"] for message in page.messages] == ["https://b.test/files/one.yaml"] * 3


def test_a_call_to_a_fetched_host_replaces_the_last_typed_call(shell, settings):
    def last_calls(command):
        shell.run(f"{command}; sleep 2")
        entries = JournalEntry.objects.filter(kind=CallTyped.kind).order_by("seq")
        return [call.protocol for call in CallTyped.from_wire(entries.last().data).failures]

    settings.FETCH = parse_allowlist("https://a.test/examples=https://b.test/files")
    FakePage(shell).response = {"status": 404, "data": ""}
    assert last_calls("curl localhost:8080") == ["tcp"]
    assert last_calls("curl -f https://a.test/examples/one.yaml") == []
    assert last_calls("nc -zu a.test 80") == ["udp"]


@pytest.mark.parametrize(
    ("url", "target"),
    [
        ("https://k8s.io/examples/pods/a.yaml", f"{EXAMPLES}pods/a.yaml"),
        ("http://github.com/a/b/raw/main/c?token=1", f"{RAW_FILES}a/b/main/c"),
        ("https://github.com/a/b/releases/download/v1/c", None),
        ("https://raw.githubusercontent.com.a.test/a", None),
        ("https://raw.githubusercontent.com@a.test/a", None),
        ("https://k8s.io/examples/%2E./a", None),
        ("https://k8s.io/examples/.\t./a", None),
    ],
)
def test_the_default_allowlist(settings, url, target):
    settings.FETCH = parse_allowlist("default")
    assert allowed_target(url) == target


def test_an_invalid_allowlist_stops_the_server():
    with pytest.raises(SystemExit, match="CLUSTER_VIZ_FETCH"):
        parse_allowlist("https://*.a.test/")
