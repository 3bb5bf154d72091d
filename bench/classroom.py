"""A class at work: everybody has the desk open and rolls out at once, while the console is renewed as its page does it.

Students are threads of this process, with a session, a kubeconfig and the picture's socket each, all by the doors that
people use. So it also measures an instance that runs already, as one on PostgreSQL with several workers:
`python -m bench.classroom http://127.0.0.1:8000 200`.
"""

import base64
import os
import statistics
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from math import inf
from pathlib import Path
from typing import Any

import orjson
import requests
import yaml
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect
from websockets.typing import Origin

from bench.manifests import deployment
from tests.machine import eventually, is_ready

STUDENTS = int(os.environ.get("STUDENTS", "40"))
LAB = "why-three"
STEPS_BEFORE = 2  # the first one that is judged by what happens in the cluster
SECONDS = 30.0  # of work
PATIENCE = 300.0  # seconds more for who has not seen the first rollout end
PAUSE = 1.0  # a student's, between two looks
REPLICAS = 10
PROMPT, STEP_SHARE, RARELY, EAGER = 0.15, 0.04, 8.0, 3.0  # as static/js/asking.js has them
CONSOLE_EVERY = 1.0  # hx-trigger of templates/classroom/console.html
PODS = "/api/v1/namespaces/default/pods"
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
MERGE = {"Content-Type": "application/merge-patch+json"}


class Browser(requests.Session):
    """Somebody's, at the instance `url`."""

    def __init__(self, url: str) -> None:
        super().__init__()
        self.trust_env = False
        self.url = url
        self.tags: dict[str, str | None] = {}  # of what it has in its cache

    def look(self, path: str, **headers: str) -> requests.Response:
        answer = self.get(f"{self.url}{path}", headers={**headers, "If-None-Match": self.tags.get(path)}, timeout=60)
        answer.raise_for_status()
        self.tags[path] = answer.headers.get("ETag")
        return answer

    def press(self, path: str, **fields: Any) -> str:
        """Send a form; where it leads."""
        headers = {"X-CSRFToken": self.cookies.get("csrftoken", "")}
        answer = self.post(f"{self.url}{path}", fields, headers=headers, timeout=120, allow_redirects=False)
        assert answer.status_code == 302, answer.text
        return str(answer.headers["Location"])


class Student:
    """Joins, and works. `api`, `verdicts`: seconds that answers took; `written`: revision → when its write was answered;
    `told`: what the page was told, and when; `rollout`: seconds until the first pods were all seen ready."""

    def __init__(self, url: str, code: str, name: str) -> None:
        self.browser = Browser(url)
        self.browser.look(f"/join/{code}")
        self.desk = self.browser.press("/join/", code=code, name=name)
        self.cluster = self.desk.split("/")[2]
        self.rollout = inf
        self.api: list[float] = []
        self.verdicts: list[float] = []
        self.written: dict[int, float] = {}
        self.told: list[tuple[int, float]] = []

    def open_desk(self, folder: str) -> None:
        """The page, its kubeconfig, and its socket, which is listened to from now on."""
        self.browser.look(self.desk)
        for _ in range(STEPS_BEFORE):
            self.browser.press(f"{self.desk}do/on")
        self.browser.look(f"{self.desk}step")
        config = yaml.safe_load(self.browser.look(f"/clusters/{self.cluster}/kubeconfig").text)
        server, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
        authority = Path(folder) / f"{self.cluster}.ca"
        authority.write_bytes(base64.b64decode(server["certificate-authority-data"]))
        self.kubectl = requests.Session()
        self.kubectl.trust_env, self.kubectl.verify = False, str(authority)
        self.kubectl.headers["Authorization"] = f"Bearer {user['token']}"
        self.server = server["server"]
        picture = self.browser.look(f"/clusters/{self.cluster}/snapshot.json?compact").json()
        since, door = ".".join(map(str, picture["at"])), self.browser.url.removeprefix("http://")
        cookies = "; ".join(f"{name}={value}" for name, value in self.browser.cookies.items())
        self.socket = connect(
            f"ws://{door}/ws/clusters/{self.cluster}/?since={since}",
            origin=Origin(self.browser.url),
            additional_headers={"Cookie": cookies},
        )
        threading.Thread(target=self._listen, daemon=True).start()

    def _listen(self) -> None:
        with suppress(ConnectionClosed):
            for text in self.socket:
                if at := orjson.loads(text).get("at"):
                    self.told.append((at[0], time.monotonic()))

    def ask(self, method: str, path: str, **more: Any) -> dict[str, Any]:
        """One request of kubectl, timed."""
        began = time.monotonic()
        answer = self.kubectl.request(method, f"{self.server}{path}", timeout=60, **more)
        answered = time.monotonic()
        self.api.append(answered - began)
        answer.raise_for_status()
        found: dict[str, Any] = answer.json()
        if method != "GET":
            self.written[int(found["metadata"]["resourceVersion"])] = answered
        return found

    def work(self, until: float) -> None:
        """Roll out, look how it goes, roll out again; and have the step judged."""
        applied = time.monotonic()
        self.ask("POST", DEPLOYMENTS, json=deployment(REPLICAS))
        turn, asked, due = 0, 0.0, 0.0
        while time.monotonic() < until + (PATIENCE if self.rollout == inf else 0):
            time.sleep(PAUSE)
            turn += 1
            pods = self.ask("GET", PODS)["items"]
            if (began := time.monotonic()) >= due or asked < max(self.written.values()) + EAGER:
                self.browser.look(f"{self.desk}step")
                self.verdicts.append(time.monotonic() - began)
                asked, due = began, time.monotonic() + min(RARELY, (self.verdicts[-1] - PROMPT) / STEP_SHARE)
            if sum(is_ready(pod) for pod in pods if pod["metadata"]["name"].startswith("bench-")) < REPLICAS:
                continue
            self.rollout = min(self.rollout, began - applied)
            if turn % 5 == 0:
                self.ask("PATCH", f"{DEPLOYMENTS}/bench", json=rolled(turn), headers=MERGE)

    def waits(self) -> Iterator[float]:
        """Seconds from the answer to each write until the page was told of it; until now, where it never was."""
        for revision, answered in self.written.items():
            heard = next((at for reached, at in self.told if reached >= revision), time.monotonic())
            yield max(0.0, heard - answered)


def rolled(turn: int) -> dict[str, Any]:
    return {"spec": {"template": {"metadata": {"annotations": {"rolled": str(turn)}}}}}


@contextmanager
def lesson(url: str, count: int, folder: str) -> Iterator[tuple[str, list[Student], list[float]]]:
    """An open class, its students at their desks, and how long each waited for a cluster. Afterwards it is deleted."""
    teacher = Browser(url)
    teacher.look("/class/")
    console = teacher.press("/class/", lab=LAB)
    code, students, joins = console.split("/")[2], [], []
    try:
        for number in range(count):
            began = time.monotonic()
            students.append(Student(url, code, f"student {number}"))
            joins.append(time.monotonic() - began)
            time.sleep(max(0.0, 1.05 - joins[-1]))  # the door lets sixty a minute in from one address
        for student in students:
            student.open_desk(folder)
        yield console, students, joins
    finally:
        for student in students:
            with suppress(AttributeError):
                student.socket.close()
        teacher.press(f"{console}do/delete")


def figures(url: str, count: int = STUDENTS, rss: Any = None) -> Iterator[tuple[str, float]]:
    """`rss` tells the memory of the instance, where it is on this machine."""
    with tempfile.TemporaryDirectory() as folder, lesson(url, count, folder) as (console, students, joins):
        yield "class_join_s", p95(joins)
        for student in students:
            eventually(lambda student=student: all_ready(student), 120, 0.5)
        teacher, looks = Browser(url), []
        until = time.monotonic() + SECONDS
        with ThreadPoolExecutor(count) as pool:
            working = [pool.submit(student.work, until) for student in students]
            while time.monotonic() < until:
                began = time.monotonic()
                teacher.look(console, **{"HX-Request": "true"})
                looks.append(time.monotonic() - began)
                time.sleep(CONSOLE_EVERY)
            for work in working:
                work.result()
        time.sleep(2)  # the last news are on their way
        yield "class_api_p95_ms", 1000 * p95([each for student in students for each in student.api])
        yield "class_event_to_browser_p95_ms", 1000 * p95([each for student in students for each in student.waits()])
        yield "class_verdict_p95_ms", 1000 * p95([each for student in students for each in student.verdicts])
        yield "class_console_s", CONSOLE_EVERY + p95(looks)
        yield "class_rollout_s", p95([student.rollout for student in students])
        if rss is not None:
            yield "class_rss_mib", rss()


def all_ready(student: Student) -> bool:
    nodes = student.kubectl.get(f"{student.server}/api/v1/nodes", timeout=30).json()["items"]
    return bool(nodes) and all(map(is_ready, nodes))


def p95(waits: list[float]) -> float:
    return statistics.quantiles(waits, n=20)[18] if len(waits) > 1 else waits[0]


def tell(url: str, count: int) -> None:
    """The figures of an instance that runs."""
    for name, value in figures(url, count):
        print(f"{name:36} {value:12.2f}", flush=True)


if __name__ == "__main__":
    tell(sys.argv[1], int(sys.argv[2]))
