"""The browser's Web Workers, on CPython. This process stands for the snapshot, and each worker is a fork of it."""

import json
import os
import random
import signal
import sys
import tempfile
import traceback
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from multiprocessing.connection import Listener
from pathlib import Path

from core.browser import server

# isort: split
from django.conf import settings
from django.core.management import call_command
from django.db import connection

from core.browser import saves
from core.kubernetes.apiserver.access.tokens import signing_key
from core.models.schema import create_schema

SERVER_CODE = ("daphne", "autobahn", "twisted", "uvicorn", "openpyxl", "core.hosting", "core.admin")
SERVER_CODE += ("core.teaching.campus", "core.teaching.classes")


def serve(page, root, saved):
    send = partial(ThreadPoolExecutor(1).submit, page.send)  # like postMessage, it does not wait for the page

    def wait(milliseconds):
        while page.poll(milliseconds / 1000):
            head, body = page.recv()
            if head["kind"] == "eval":
                send((head, eval(body)))
            else:
                server.receive(json.dumps(head), body)
            milliseconds = 0

    try:
        server.serve(root, saved, wait, lambda head, body: send((json.loads(head), body)))
    except (saves.DamagedSave, saves.NewerSave) as error:
        page.send(f"{type(error).__name__}: {error}")
        return
    page.send("")
    while True:
        wait(server.tick())


def job(page, data):
    server.job(data, page.send)
    page.send(identity())


def downgrade(page, saved, migration):
    saves.restore(saved)
    call_command("migrate", "core", migration, verbosity=0)
    page.send(saves.pack(connection.connection.serialize()))


def identity():
    return [settings.SECRET_KEY, *(path.read_bytes() for path in sorted(settings.DATA_DIR.glob("pki/*")))]


def secrets():
    return {random.random(), signing_key(saves.Cluster.objects.get()), *saves.cookies.values(), *identity()}


def main():
    create_schema()
    settings.EMPTY_DATABASE.write_bytes(connection.connection.serialize())
    server.request("/", {"start": "blank"})
    for url in ("/", "/labs/", "/drills/", "/learn/", "/glossary/", "/manual/", "/clusters/blank/"):
        assert server.request(url)[0]["status"] == 200
    frozen = random.getstate()
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    listener = Listener(sys.argv[1])
    print("ready", flush=True)
    while True:
        with listener.accept() as page:
            if os.fork() == 0:
                random.setstate(frozen)  # a fork seeds it again, and a snapshot does not
                run(page)


def run(page):
    try:
        settings.DATA_DIR = Path(tempfile.mkdtemp(dir=settings.DATA_DIR.parent))
        name, *arguments = page.recv()
        {"serve": serve, "job": job, "downgrade": downgrade}[name](page, *arguments)
    except EOFError, ConnectionError:
        pass
    except Exception:
        traceback.print_exc()
    finally:
        os._exit(0)


if __name__ == "__main__":
    main()
