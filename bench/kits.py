"""A kit of 2,000 files: the time of `kit check`, and what the kit adds to a student's start.

Students of two classes, one with the kit, start in turn. Each joins, opens the terminal and runs one command, which with
the kit is `git clone`. A figure is the difference between the two classes.
"""

import json
import sqlite3
import statistics
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path

from websockets.sync.client import ClientConnection, connect
from websockets.typing import Origin

from bench.usage import rss_mib
from bench.visitor import Browser
from tests.support.machine import Machine

LESSONS, MANIFESTS = 500, 3  # each lesson also has a Markdown file
PAIRS = 10
REMOTE = "https://git.example.com/acme/course"
MANIFEST = Path(__file__).parent.parent / "docs/examples/guestbook.yaml"


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """The first pair loads the kit and the terminal's code into the web process, which happens once for a class."""
    url = f"http://127.0.0.1:{machine.port}"
    instructor = Browser(url)
    instructor.look("/class/")
    plain, with_kit = (instructor.press("/class/", lab="basics-pods").split("/")[2] for _ in range(2))
    with tempfile.TemporaryDirectory() as folder:
        write_course(Path(folder))
        began = time.monotonic()
        machine.manage("kit", "check", folder)
        yield "kit_check_s", time.monotonic() - began
        machine.manage("kit", "attach", folder, "--class", with_kit)
    seconds, mebibytes = [], []
    with ExitStack() as terminals:
        for number in range(PAIRS + 1):
            without = start_student(machine, terminals, plain, number, "mkdir course")
            cloning = start_student(machine, terminals, with_kit, number, f"git clone -q {REMOTE}")
            seconds.append(cloning[0] - without[0])
            mebibytes.append(cloning[1] - without[1])
    yield "kit_start_s", statistics.median(seconds[1:])
    yield "kit_start_mib", statistics.mean(mebibytes[1:])  # memory grows in steps, which a median would miss


def write_course(folder: Path) -> None:
    """Each lesson has 40 commands that no other has, so that the check cannot reuse their results."""
    (folder / "kit.toml").write_text(f'[git]\n"{REMOTE}" = "."\n[images.shop]\nports = [8080]\n[images.guestbook]\n')
    for lesson in range(LESSONS):
        (directory := folder / f"lesson-{lesson}").mkdir()
        steps = (
            f"Apply the manifest, and wait until `kubectl get pods` shows that the Pod is ready.\n\n```sh\n"
            f"kubectl apply -n step-{step} -f {REMOTE}/raw/main/{directory.name}/0.yaml\n"
            f"kubectl run shop-{lesson}-{step} --image=acme/shop:{step} | tee log\n```\n"
            for step in range(20)
        )
        (directory / "README.md").write_text("\n".join(steps))
        for number in range(MANIFESTS):
            (directory / f"{number}.yaml").write_text(f"# Lesson {lesson}.{number}\n{MANIFEST.read_text()}")


def start_student(machine: Machine, terminals: ExitStack, code: str, number: int, line: str) -> tuple[float, float]:
    """Return the seconds, and the MiB that the instance has grown in memory and in its database. The terminal stays open."""
    browser = Browser(f"http://127.0.0.1:{machine.port}")
    browser.look("/join/")
    before, began = footprint_mib(machine), time.monotonic()
    cluster = browser.press("/join/", code=code, name=f"Student {number}").split("/")[2]
    address = f"ws://127.0.0.1:{machine.port}/ws/clusters/{cluster}/terminal/"
    headers = {"Cookie": browser.cookie_header}
    socket = terminals.enter_context(
        connect(address, origin=Origin(browser.url), additional_headers=headers, proxy=None)
    )
    assert output_of(socket, f"{line} && ls") == "course\n"
    seconds = time.monotonic() - began
    time.sleep(2)  # so that the workers have loaded the cluster
    return seconds, footprint_mib(machine) - before


def output_of(socket: ClientConnection, line: str) -> str:
    """Run a command in a terminal that has just connected."""
    socket.recv(60)
    socket.send(json.dumps({"t": "run", "line": line, "draft": ""}))
    messages = iter(lambda: json.loads(socket.recv(60)), {"t": "done"})
    return "".join(message["text"] for message in messages)


def footprint_mib(machine: Machine) -> float:
    """Return the resident memory and the size of the SQLite database."""
    with closing(sqlite3.connect(next(machine.data.glob("*.sqlite3")))) as database:
        (size,) = database.execute("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size").fetchone()
    return rss_mib(machine) + int(size) / (1 << 20)
