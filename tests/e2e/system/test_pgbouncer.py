"""An instance behind PgBouncer with transaction pooling, where nothing of a session outlasts a transaction."""

import tempfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import psycopg
import pytest
import requests

from core.db.postgresql.base import SESSION_SETTINGS
from tests.support.machine import Machine, eventually
from tests.support.scaleout import migrate, pgbouncer, postgres
from tests.support.soak import in_soak

pytestmark = [pytest.mark.system, pytest.mark.timeout(600)]

READERS = ("snapshot.json", "timeline.json", "history.json", "outlook.json", "text/", "recording.html", "file")
SERVER_CONNECTIONS = 20  # the default size of PgBouncer's pool
SESSION_STATE = """
SELECT name FROM pg_prepared_statements
UNION SELECT name FROM pg_cursors WHERE is_holdable
UNION SELECT name FROM pg_settings WHERE source = 'session' AND name = ANY(%s)
"""
SHOW_TIMEOUT = """
from django.db import connection, transaction
with transaction.atomic(), connection.cursor() as cursor:
    cursor.execute("SHOW idle_in_transaction_session_timeout")
    print(*cursor.fetchone())
"""


def session_state(url):
    """Return what clients have left in the server connections. An open transaction holds each of them."""
    with ExitStack() as stack:
        clients = [stack.enter_context(psycopg.connect(url)) for _ in range(SERVER_CONNECTIONS)]
        return {name for client in clients for (name,) in client.execute(SESSION_STATE, [list(SESSION_SETTINGS)])}


@pytest.mark.parametrize("database", ["migrated", in_soak("empty")])
def test_an_instance_works_and_leaves_no_session_state(database):
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        server = stack.enter_context(postgres(folder))
        if database == "migrated":
            migrate(server)
        url = stack.enter_context(pgbouncer(folder, server))
        assert session_state(url) == set()
        with Machine(environment={"DATABASE_URL": url}) as machine, ThreadPoolExecutor(4) as threads:

            def get(path):
                return requests.get(f"http://127.0.0.1:{machine.port}/clusters/demo/{path}", timeout=120)

            machine.control("POST", "/demo/faults", verb="load", target="service/default/web", peer="10")
            assert {response.status_code for response in threads.map(get, READERS * 2)} == {200}
            eventually(lambda: get("timeline.json").json()["traffic"], 120)
            machine.manage("backup", str(folder / "backup.zip"))
            assert "25s" in machine.manage("shell", "-c", SHOW_TIMEOUT)
            assert "Traceback" not in machine.log()
        assert session_state(url) == set()
