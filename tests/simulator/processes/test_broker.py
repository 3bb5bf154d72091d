"""How Celery uses Redis: with verified TLS, and with one sweep in the queue at a time."""

import json
import ssl

import pytest
import redis
import redis.asyncio
from celery import Celery
from celery.beat import ScheduleEntry

from cluster_viz import beat
from core.simulator.processes.celery_app import verify_broker
from core.simulator.processes.task_sender import TaskSender
from core.simulator.processes.wakeups import Wakeups
from tests.support.machine import eventually
from tests.support.scaleout import redis_server
from tests.support.simulator.processes.wakeups import answers

pytestmark = pytest.mark.quick


def tls_options(url):
    with Celery(broker=url, set_as_current=False, fixups=[]) as app:
        verify_broker(app)
        assert app.connection_for_read().ssl == app.connection_for_write().ssl
        return app.connection_for_write().ssl


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("rediss://:p%40ss@127.0.0.1:1/0", {"ssl_cert_reqs": ssl.CERT_REQUIRED}),
        (
            "rediss://127.0.0.1:1?ssl_ca_certs=/my%20ca.pem",
            {"ssl_cert_reqs": ssl.CERT_REQUIRED, "ssl_ca_certs": "/my ca.pem"},
        ),
        ("rediss://127.0.0.1:1?ssl_cert_reqs=none", {"ssl_cert_reqs": ssl.CERT_NONE}),
        ("redis://127.0.0.1:1", False),
        ("redis+socket:///data/redis.sock", False),
    ],
)
def test_celery_verifies_a_tls_broker_unless_the_url_says_otherwise(url, expected):
    assert tls_options(url) == expected


def test_the_other_clients_verify_certificate_and_host_name_by_default():
    url = "rediss://127.0.0.1:1"
    plain = redis.ConnectionPool.from_url(url).make_connection()
    of_channels = redis.asyncio.ConnectionPool.from_url(url).make_connection()
    for connection in (plain, of_channels):
        assert (connection.cert_reqs, connection.check_hostname) == (ssl.CERT_REQUIRED, True)


def test_beat_sends_a_sweep_without_an_expiry_and_only_when_none_is_waiting(monkeypatch, tmp_path):
    with redis_server() as url, Celery(broker=url, set_as_current=False, fixups=[]) as app:
        line = Wakeups(url)
        eventually(lambda: answers(line))
        monkeypatch.setattr(beat.settings, "REDIS_URL", url)
        scheduler = beat.SweepScheduler(app, lazy=True, schedule_filename=str(tmp_path / "beat"))
        monkeypatch.setattr(beat, "SWEEP_EVERY", 600)
        entry = ScheduleEntry(name="sweep", app=app, **beat.app.conf.beat_schedule["sweep"])
        for _ in range(3):
            scheduler.apply_entry(entry)
        (message,) = scheduler.server.lrange(beat.SHARED_QUEUE, 0, -1)
        assert json.loads(message)["headers"]["task"] == beat.SWEEP
        assert json.loads(message)["headers"]["expires"] is None
        line.note_sweep(0.0)
        scheduler.apply_entry(entry)
        assert scheduler.server.llen(beat.SHARED_QUEUE) == 2

        line.note_sweep(0.0)
        standby = beat.SweepScheduler(app, lazy=True, schedule_filename=str(tmp_path / "standby"))
        standby.apply_entry(entry)
        assert scheduler.server.llen(beat.SHARED_QUEUE) == 2
        scheduler.server.delete(beat.SENDER)
        standby.apply_entry(entry)
        assert scheduler.server.llen(beat.SHARED_QUEUE) == 3


def test_beat_sleeps_until_the_sweep_is_due(tmp_path):
    with Celery(set_as_current=False, fixups=[]) as app:
        app.conf.beat_schedule = {"sweep": {"task": beat.SWEEP, "schedule": 600}}
        scheduler = beat.SweepScheduler(app, schedule_filename=str(tmp_path / "beat"), max_interval=600)
        assert scheduler.adjust(0.005) == 0.005, "Celery's scheduler would poll in a busy loop"
        scheduler.close()


def test_a_task_for_a_missing_redis_fails_instead_of_waiting(tmp_path):
    with pytest.raises(redis.ConnectionError):
        TaskSender(f"unix://{tmp_path}/missing").send(beat.SWEEP, [], beat.SHARED_QUEUE)
