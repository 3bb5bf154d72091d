"""Instances share a Redis server if each has its own database number."""

import asyncio
import runpy
import tempfile
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from channels_redis.pubsub import RedisPubSubChannelLayer
from kombu import Connection

from core.lib.instance.broker import broker_url
from core.simulator.processes.announcements import GROUP, LAYER
from tests.support.machine import ROOT, eventually
from tests.support.scaleout import is_listening, redis_server

pytestmark = pytest.mark.quick


async def test_only_the_machines_of_one_instance_hear_each_other(monkeypatch, tmp_path):
    def layer_of(machine, url):
        monkeypatch.setenv("REDIS_URL", url)
        monkeypatch.setenv("CLUSTER_VIZ_DATA", str(tmp_path / machine))
        settings = runpy.run_path(str(ROOT / "cluster_viz" / "settings.py"))
        return RedisPubSubChannelLayer(**settings["CHANNEL_LAYERS"][LAYER]["CONFIG"])

    with redis_server() as url:
        port = urlsplit(url).port
        eventually(lambda: is_listening(port))
        listener = layer_of("listener", f"redis://127.0.0.1:{port}/1")
        senders = {"other": layer_of("other", url), "same": layer_of("same", f"redis://localhost:{port}?db=1")}
        channel = await listener.new_channel()
        await listener.group_add(GROUP, channel)
        for instance, layer in senders.items():
            await layer.group_send(GROUP, {"instance": instance})
        first = await asyncio.wait_for(listener.receive(channel), 30)
        for layer in (listener, *senders.values()):
            await layer.flush()
    assert first == {"instance": "same"}


def test_celery_uses_the_database_of_any_url():
    with tempfile.TemporaryDirectory() as folder, redis_server("127.0.0.1", "--unixsocket", f"{folder}/s") as url:
        eventually(Path(folder, "s").exists)
        server = url.removesuffix("/0")
        for each in (f"{server}/3", f"unix://{folder}/s?db=3", f"{server}?db=3"):
            with Connection(broker_url(each)) as connection:
                assert connection.default_channel.client.client_info()["db"] == 3, each
