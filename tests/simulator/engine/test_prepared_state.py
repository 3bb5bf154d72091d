"""A cluster that starts from a prepared state is the cluster that would have started without one."""

import re
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import connection

from core.kubernetes.apiserver.http.certificates import authority_pem
from core.lib.kube.addons import ADDONS
from core.lib.kube.errors import Unauthorized
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster, JournalEntry, Revision
from core.models.fields import load_json
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.creation import clusters, prepared
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.engine.lifecycle.checkpoint import take
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.web.dashboard import gallery
from tests.support.soak import in_soak

pytestmark = pytest.mark.django_db

START = 1_800_000_004.567
EVENT_DIGEST = re.compile(r"(\.[0-9a-f]{16})[0-9a-f]{6}")  # in a name; it covers UUIDs


@pytest.fixture(autouse=True)
def boots(monkeypatch):
    """List the clusters that a state is prepared from."""
    clusters._prepare.cache_clear()
    booted, boot = [], prepared._boot
    monkeypatch.setattr(prepared, "_boot", lambda cluster: booted.append(cluster.pk) or boot(cluster))
    return booted


def create(name, **options):
    return clusters.create(name, **{"is_prepared": True} | options, start=START, clock=ManualClock(START))


def rows(cluster):
    """Return every row as text, with the UUIDs numbered in the order of their appearance."""
    numbers, found = {}, []
    for model, table in take(cluster).parts.items():
        texts = []
        for row in sorted(table, key=lambda row: (row.get("index", 0), row.get("revision") or 0)):
            del row["id"], row["cluster_id"]
            if model is Revision and row["actor"].startswith("system:node:") and row["time"] > START:
                del row["cause"]  # a kubelet's timer loses it when another process takes over
            if model is JournalEntry and row["kind"] == "before":
                del row["revision"]  # that of the first transaction's end
            text = re.sub(prepared.UUID, lambda uuid: f"#{numbers.setdefault(uuid[0], len(numbers))}", str(row))
            texts.append(EVENT_DIGEST.sub(r"\1", text))
        found += sorted(texts)
    return found


def assert_same_rows(one, other):
    for row, other_row in zip(rows(one), rows(other), strict=True):
        assert row == other_row


@pytest.mark.parametrize(
    "shape",
    [
        {"members": 3, "workers": 1, "seed": 3},
        in_soak({"members": 5, "workers": 3, "seed": 4, "profile": "realistic"}),
        in_soak({"members": 1, "workers": 2, "seed": 5, "profile": "instant"}),
        in_soak({"workers": 0}),
        in_soak({"workers": 1, "without": tuple(ADDONS)}),
    ],
)
def test_a_prepared_and_an_unprepared_start_agree(shape):
    create("earlier", workers=1, seed=99)
    ours, plain = create("prepared", **shape), create("plain", **shape, is_prepared=False)
    running = VirtualCluster(plain, START)
    running.state()
    assert_same_rows(ours, plain)
    running.run(60)
    VirtualCluster(ours, START).run(60)
    assert_same_rows(ours, plain)


def test_the_seed_selects_the_uids():
    first, same, other = (
        set(create(name, seed=seed).objects_now.values_list("uid", flat=True))
        for name, seed in (("first", 1), ("same", 1), ("other", 2))
    )
    assert first == same
    assert first.isdisjoint(other)


def test_a_token_opens_only_its_own_cluster_even_with_the_same_seed():
    servers = [VirtualCluster(create(name, seed=1), START).host.server for name in ("first", "second")]
    headers = []
    for server in servers:
        request = Request(
            "create", "serviceaccounts", "default", "default", subresource="token", body={"spec": {}}, user=ADMIN
        )
        headers.append({"authorization": f"Bearer {server.execute([request])[0]['status']['token']}"})
    assert servers[0].authenticate(headers[0], START).name == "system:serviceaccount:default:default"
    with pytest.raises(Unauthorized):
        servers[1].authenticate(headers[0], START)
    assert len(set(Cluster.objects.values_list("signing_key", flat=True))) == 2
    assert not Cluster.objects.filter(objects_now__resource__in=["secrets", "pods"]).exists()


def test_configmaps_are_no_part_of_the_prepared_state(boots):
    for name in ("kit-1", "kit-2"):
        cluster = create(name, configmaps=[{"metadata": {"name": name, "namespace": "default"}}])
        assert [row.name for row in cluster.objects_now.filter(name__startswith="kit-")] == [name]
    assert len(boots) == 1


def test_a_lab_can_bring_any_object_that_a_component_would_create():
    built_in = create("plain", is_prepared=False).objects_now.values("key")
    made = create("prepared").objects_now.exclude(key__in=built_in).exclude(resource="events")
    for number, row in enumerate({row.resource: row for row in made}.values()):
        obj = load_json(row.value)
        beginning = Beginning(1, 3, "classroom", (obj,))
        cluster = gallery.begin(beginning, f"lab-{number}", is_prepared=True)
        assert cluster.revisions.get(key=row.key).actor == ADMIN.name
    assert number > 0


def test_a_new_certificate_authority_is_published(settings, tmp_path):
    create("before")
    settings.DATA_DIR = tmp_path
    published = create("after").objects_now.get(namespace="default", name="kube-root-ca.crt")
    assert authority_pem(tmp_path).decode().splitlines()[-3] in published.value


def test_a_failed_preparation_leaves_nothing_and_is_repeated(monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(prepared, "take", lambda *_, **__: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            create("first")
    assert not Cluster.objects.exists()
    assert create("first").objects_now.filter(resource="nodes").count() == 3


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("starts", [20, in_soak(200)])
def test_starts_in_parallel_threads_prepare_once(boots, starts):
    threads = 20
    barrier = threading.Barrier(threads)

    def start(thread):
        barrier.wait()
        try:
            for number in range(thread, starts, threads):
                create(f"student-{number}", workers=1, seed=number, has_kubeconfig=False)
        finally:
            connection.close()

    with ThreadPoolExecutor(threads) as pool:
        list(pool.map(start, range(threads)))
    assert (len(boots), Cluster.objects.count()) == (1, starts)
