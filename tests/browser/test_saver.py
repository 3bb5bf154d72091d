"""The page gets the save of an action before any message that shows the action as done."""

import json
import sqlite3
from contextlib import closing
from io import BytesIO
from time import monotonic
from urllib.parse import urlencode
from zipfile import ZipFile

import pytest

from tests.support.play_tab import FORM, ROOT, open_tab, snapshot

__all__ = ["open_tab", "snapshot"]

CLUSTER = "/clusters/basics-pods"
FILES = "SELECT CAST(content AS TEXT) FROM core_homefile WHERE path = ?"
OBJECTS = "SELECT name FROM core_clusterobject WHERE name = ?"
PROMPT = '"mode":"command"'


class Visitor:
    """Has started a lab, and reads the messages in their order, as the page does."""

    def __init__(self, tab):
        self.tab = tab
        tab.post("/link/exercise", name="basics-pods")
        self.terminal = tab.connect(f"/ws{CLUSTER}/workstation/")
        tab.read_until(self.terminal, PROMPT)
        self.received = self.stored = tab.save()

    def enter(self, **message):
        text = json.dumps(message, separators=(",", ":"))
        self.tab.send(kind="ws", id=self.terminal, type="websocket.receive", text=text)

    def request(self, path, method="POST", **form):
        headers = {"content-type": FORM, "x-csrftoken": ""}
        self.tab.send(
            urlencode(form).encode(), kind="http", id="asked", url=ROOT + path, method=method, headers=headers
        )
        self.wait_until_shown(id="asked")

    def wait_until_shown(self, text="", **fields):
        """`stored` then is the save that the page has had to store first."""
        end = monotonic() + 60
        while True:
            head, body = self.tab.expect(end - monotonic())
            if head["kind"] == "save":
                self.received = body
            elif head["kind"] == "await-save":
                self.stored = self.received
            elif text in head.get("text", "") and fields.items() <= head.items():
                return head.get("text")

    def stored_values(self, query, *parameters):
        with ZipFile(BytesIO(self.stored)) as archive, closing(sqlite3.connect(":memory:")) as database:
            database.deserialize(archive.read("content"))
            return [row[0] for row in database.execute(query, parameters)]


@pytest.fixture
def visitor(open_tab):
    return Visitor(open_tab())


def test_a_prompt_follows_the_save_of_its_command_and_its_history(visitor):
    visitor.enter(t="line", text="kubectl create configmap tea")
    visitor.wait_until_shown(PROMPT)
    assert visitor.stored_values(OBJECTS, "tea") == ["tea"]
    assert "kubectl create configmap tea" in visitor.stored_values(FILES, "/.bash_history")[0]


@pytest.mark.parametrize("delay", ["", "sleep 4;"], ids=["at-once", "long-after-enter"])
def test_the_output_of_a_running_command_follows_the_save_of_its_changes(visitor, delay):
    visitor.enter(t="line", text=f"{delay} echo green > note; echo step-$((1)); sleep 600")
    visitor.wait_until_shown("step-1")
    assert visitor.stored_values(FILES, "/note") == ["green\n"]


def test_the_diagram_shows_a_new_object_only_after_its_save(visitor):
    revision, seq = json.loads(visitor.tab.get(f"{CLUSTER}/snapshot.json"))["at"]
    feed = visitor.tab.connect(f"/ws{CLUSTER}/?since={revision}.{seq}")
    visitor.enter(t="line", text="sleep 4; kubectl run kettle --image=nginx >/dev/null; sleep 600")
    visitor.wait_until_shown("default/kettle", id=feed)
    assert visitor.stored_values(OBJECTS, "kettle") == ["kettle"]


def test_a_file_in_a_container_is_saved_before_the_prompt(visitor, open_tab):
    visitor.enter(t="line", text="kubectl run tea --image=nginx; kubectl wait --for=condition=Ready pod/tea")
    visitor.wait_until_shown(PROMPT)
    visitor.enter(t="line", text="kubectl exec tea -- sh -c 'sleep 4; echo kept-$((6*7)) > /tmp/note'")
    visitor.wait_until_shown(PROMPT)
    open_tab(visitor.stored).type("basics-pods", "kubectl exec tea -- cat /tmp/note", "kept-42")


def test_the_editor_reports_a_file_as_written_only_after_its_save(visitor):
    visitor.enter(t="line", text="nano note")
    opened = json.loads(visitor.wait_until_shown('"t":"edit"'))
    visitor.enter(t="save", path=opened["path"], text="green\n")
    visitor.wait_until_shown('"t":"saved"')
    assert visitor.stored_values(FILES, "/note") == ["green\n"]


def test_a_click_and_a_choice_of_language_are_saved_before_their_responses(visitor):
    visitor.request(f"{CLUSTER}/lab/do/on")
    assert visitor.stored_values("SELECT step FROM core_labrun") == [1]
    visitor.request("/labs/?lang=de", "GET")
    with ZipFile(BytesIO(visitor.stored)) as archive:
        assert "de" in json.loads(archive.read("save.json"))["cookies"].values()


def test_progress_without_an_action_is_saved_before_the_next_page_shows_it(visitor):
    visitor.tab.evaluate("__import__('core.models').models.LabRun.objects.update(step=2)")
    visitor.request(f"{CLUSTER}/lab/", "GET")
    assert visitor.stored_values("SELECT step FROM core_labrun") == [2]


def test_a_page_that_only_reads_waits_for_no_save(visitor):
    visitor.request(f"{CLUSTER}/lab/", "GET")
    before = visitor.tab.save()
    visitor.received = visitor.stored = before
    for _ in range(3):
        visitor.request(f"{CLUSTER}/lab/step", "GET")
    assert visitor.stored is before


def test_a_save_that_cannot_be_made_is_reported_before_the_result(visitor):
    visitor.tab.evaluate("setattr(saves, 'pack', lambda content: bytearray(1 << 62))")
    visitor.enter(t="line", text="touch note")
    kinds = []
    while PROMPT not in (head := visitor.tab.expect()[0]).get("text", ""):
        kinds.append(head["kind"])
    assert [kind for kind in kinds if "save" in kind][-2:] == ["save-failed", "await-save"]
