"""The functions that a Web Worker calls. Importing this module sets Django up.

A message has a head, which is a JSON object with a `kind`, and a body of bytes.
"""

import asyncio
import json
import os
import re
import sys
from collections.abc import Callable, Coroutine
from typing import Any
from urllib.parse import unquote, urlencode

if sys.platform == "emscripten":
    from pyodide.ffi import to_js

    from core.browser import platform

    platform.prepare()
else:
    to_js = bytes

import django

os.environ.setdefault("CLUSTER_VIZ_DATA", "/data")
os.environ["DJANGO_SETTINGS_MODULE"] = "core.browser.settings"
django.setup(set_prefix=False)  # before everything that needs models

# ruff: noqa: E402
from django.conf import settings
from django.urls import set_script_prefix

from core.browser import asgi, jobs, saves, wakeups
from core.browser.asgi import Head, inboxes
from core.browser.keys.authority import ClusterAuthority
from core.browser.loop import block, host, loop
from core.browser.loop import tick as tick
from core.browser.saver import Saver
from core.browser.settings import OFFERED
from core.journal import Announcement, on_commit
from core.simulator.jobs.execution import prepare_for_copies

FORM_HEADERS = {"content-type": "application/x-www-form-urlencoded", "x-csrftoken": ""}
TERMINAL_INPUT = re.compile(r'\{"t": ?"(?!shown|transfers|complete)')  # these three change nothing
SAVED_ROOT_END = "/app"  # as in server.js; a figure and the check of an import have another root

saver: Saver | None = None
_tasks: set[asyncio.Task[Any]] = set()  # the loop keeps only weak references


def serve(root: str, saved: Any, wait: Callable[[float], object], post: Callable[[str, Any], object]) -> None:
    """Start to answer below the path `root`. Raises DamagedSave or NewerSave.

    `wait` blocks for at most some milliseconds, and passes the messages that arrive to `receive`.
    """
    global saver

    def post_to_page(head: Head, body: bytes) -> None:
        post(json.dumps(head), to_js(body))

    def post_message(head: Head, body: bytes) -> None:
        if head["kind"] == "job":
            ClusterAuthority(settings.DATA_DIR, 0, loop.time)  # otherwise the job worker would create a CA of its own
            body = saves.pack(body)
        if saver and head["kind"] in ("http", "ws"):
            saver.send(head, body)
        else:
            post_to_page(head, body)

    saves.restore(_to_bytes(saved) if hasattr(saved, "__len__") else None)  # JavaScript has both null and undefined
    if OFFERED.exists():
        settings.NEEDS_INSTALLATION = json.loads(OFFERED.read_bytes())
    host.wait = lambda seconds: seconds and wait(seconds * 1000)
    host.post = post_message
    host.context.run(set_script_prefix, unquote(root))
    wakeups.start()
    if root.endswith(SAVED_ROOT_END):
        saver = Saver(post_to_page)
        saver.start()
        on_commit(_note_commit)


def receive(head_json: str, body: Any = None) -> None:
    """Accept a message from the page. The next `tick` works on it."""
    head, content = json.loads(head_json), _to_bytes(body or b"")
    match head["kind"]:
        case "http":
            _start(_answer(head, content))
        case "ws":
            _pass_to_socket(head, content)
        case "save" if saver:
            saver.request()
        case "job" | "job-end":
            jobs.deliver(head, content)
        case kind:
            raise ValueError(f"unknown kind of message {kind!r}")


def job(data: Any, post: Callable[[Any], object]) -> None:
    """In a new job worker: run one job with the keys and the files of its server."""
    saves.restore(None)
    _, content = saves.unpack(_to_bytes(data))
    prepare_for_copies()
    jobs.run(content, lambda result: post(to_js(result)))


def request(url: str, form: dict[str, str] | None = None) -> tuple[Head, bytes]:
    """Return the response to a GET, or to the POST of a form. The warm-up uses it."""
    head = {"url": url} if form is None else {"url": url, "method": "POST", "headers": FORM_HEADERS}
    task: asyncio.Task[tuple[Head, bytes]] = _start(asgi.respond(head, urlencode(form or {}).encode()))
    block(task.done)
    return task.result()


def _to_bytes(data: Any) -> bytes:
    return data if isinstance(data, bytes) else bytes(data.to_bytes())


def _start(call: Coroutine[Any, Any, Any]) -> asyncio.Task[Any]:
    task = loop.create_task(call, context=host.context.copy())
    _tasks.add(task)
    task.add_done_callback(_tasks.discard)
    return task


def _note_commit(announcement: Announcement) -> None:
    if saver and wakeups.line().is_outside_change(announcement):
        saver.note_work()


async def _answer(head: Head, body: bytes) -> None:
    response = await asgi.respond(head, body)
    is_action = head.get("method", "GET") != "GET" and not head["url"].endswith("/do/follow")  # a demo polls with POST
    if saver and is_action:
        saver.note_action()
        saver.save_now()
    host.post(*response)


def _pass_to_socket(head: Head, body: bytes) -> None:
    if head["type"] == "websocket.connect":
        inboxes[head["id"]] = asyncio.Queue()
        _start(asgi.run_socket(head))
    if inbox := inboxes.get(head["id"]):
        inbox.put_nowait(head if head.get("text") is not None else head | {"bytes": body})
        if saver and TERMINAL_INPUT.match(head.get("text") or ""):
            saver.note_action()
