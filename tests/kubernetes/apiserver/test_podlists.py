"""The cached JSON of listed Pods equals what the general path encodes."""

from random import Random

import orjson
import pytest

from core.kubernetes.apiserver import podlists
from core.kubernetes.apiserver.http.negotiation import Form
from core.kubernetes.apiserver.http.views import shown
from core.lib.apimachinery.clienttime import all_to_client_time
from core.lib.kube.resources import REGISTRY
from core.lib.kube.timerecord import TimeRecord, set_record
from core.lib.kube.times import timestamp
from tests.support.kubernetes.apiserver.objects import pod

pytestmark = pytest.mark.quick


def stored(name, seconds):
    obj = pod(name) | {"status": {"startTime": timestamp(seconds)}}
    if seconds % 3 == 0:
        set_record(obj, TimeRecord({"status.startTime": (timestamp(seconds), timestamp(0))}))
    return obj


def test_lists_follow_changes_of_pods_and_of_the_offset():
    random, encoder, pods, offset = Random(1), podlists.PodListEncoder(), {}, 0
    for seconds in range(300):
        name = f"p{random.randrange(6)}"
        pods[name] = stored(name, seconds)
        offset = random.choice([offset, offset, offset, 0, seconds])
        listed = [obj for obj in pods.values() if random.random() < 0.9]
        general = shown({"items": all_to_client_time(listed, offset)}, Form(), REGISTRY["pods"], 0, "", many=True)
        assert orjson.dumps(encoder.items(listed, offset)) == orjson.dumps(general["items"])


def test_only_a_small_list_is_kept(monkeypatch):
    encoder, pods = podlists.PodListEncoder(), [stored("a", 1)]
    assert encoder.items(pods, 5)[0] is encoder.items(pods, 5)[0]
    monkeypatch.setattr(podlists, "BYTES_MAX", 10)
    assert encoder.items(pods, 6)[0] is not encoder.items(pods, 6)[0]
