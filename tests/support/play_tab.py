"""The outer page of the product in a browser, for the workers of `play_worker.py`."""

import json
import os
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from itertools import count
from multiprocessing.connection import Client
from pathlib import Path
from time import monotonic
from urllib.parse import urlencode

import pytest

from core.teaching.demos.script_registry import script_files
from core.teaching.exercise_format.loading.loader import lab_name
from core.teaching.exercise_format.loading.registry import folders

SITE = "/my%20course/play"
ROOT = f"{SITE}/app"
NOT_OFFERED = ("apps-jobs", "service-unreachable", "quorum")
FORM = "application/x-www-form-urlencoded"


def offered_without(*failed):
    groups = {"exercises": map(lab_name, folders()), "demos": script_files()}
    return {group: {name: "its proof fails" * (name in failed) for name in names} for group, names in groups.items()}


@pytest.fixture(scope="module")
def snapshot():
    """The address at which a worker starts."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "offered.json").write_text(json.dumps(offered_without(*NOT_OFFERED)))
        environment = os.environ | {"PLAY_BUILD": folder, "CLUSTER_VIZ_DATA": f"{folder}/data"}
        command = [sys.executable, "-m", "tests.support.play_worker", f"{folder}/socket"]
        with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE) as process:
            try:
                assert b"ready\n" in process.stdout
                yield command[-1]
            finally:
                process.kill()


@pytest.fixture
def open_tab(snapshot):
    with ExitStack() as stack:
        yield lambda saved=None: Tab(snapshot, stack.enter_context(Client(snapshot)), saved)


class Tab:
    def __init__(self, snapshot, worker, saved):
        self.snapshot, self.worker, self.ids, self.inbox = snapshot, worker, count(1), []
        worker.send(("serve", ROOT, saved))
        self.error = worker.recv()

    def send(self, body=b"", **head):
        self.worker.send((head, body))

    def expect(self, seconds=60, **fields):
        """Return the first message whose head has these fields, or None."""
        end = monotonic() + seconds
        while not (found := [each for each in self.inbox if fields.items() <= each[0].items()]):
            if monotonic() > end or not self.worker.poll(end - monotonic()):
                return None
            self.inbox.append(message := self.worker.recv())
            if message[0]["kind"] == "job":
                self._run_job(*message)
        self.inbox.remove(found[0])
        return found[0]

    def _run_job(self, head, body):
        with Client(self.snapshot) as worker:
            worker.send(("job", body))
            while isinstance(result := worker.recv(), bytes):
                self.send(result, **head)
            self.job_identity = result

    def fetch(self, url, body=b"", **head):
        self.send(body, kind="http", id=(number := next(self.ids)), url=url, **head)
        return self.expect(kind="http", id=number)

    def get(self, path):
        head, body = self.fetch(ROOT + path)
        assert head["status"] == 200
        return body

    def post(self, path, body=b"", content_type=FORM, **form):
        """Return the path of the redirect, or else the status."""
        headers = {"content-type": content_type, "x-csrftoken": ""}
        head, _ = self.fetch(ROOT + path, body or urlencode(form).encode(), method="POST", headers=headers)
        if location := head["headers"].get("location"):
            assert location.startswith(ROOT)
            return location.removeprefix(ROOT)
        return head["status"]

    def connect(self, path):
        self.send(kind="ws", id=(number := next(self.ids)), type="websocket.connect", url=ROOT + path)
        assert self.expect(kind="ws", id=number)[0]["type"] == "websocket.accept"
        return number

    def read_until(self, socket, text):
        end = monotonic() + 60
        while text not in (found := self.expect(end - monotonic(), kind="ws", id=socket)[0]["text"]):
            pass
        return found

    def type(self, cluster, line, expected):
        socket = self.connect(f"/ws/clusters/{cluster}/workstation/")
        self.read_until(socket, "prompt")
        self.send(kind="ws", id=socket, type="websocket.receive", text=json.dumps({"t": "line", "text": line}))
        self.read_until(socket, expected)

    def evaluate(self, expression):
        self.send(expression, kind="eval")
        return self.expect(kind="eval")[1]

    def save(self):
        self.evaluate("0")
        self.inbox.clear()
        self.send(kind="save")
        return self.expect(kind="save")[1]
