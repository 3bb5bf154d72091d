"""What comes up from below is stored in English, and told to each reader in that reader's language."""

import time

import pytest
from asgiref.sync import sync_to_async

from core.journal.events import Before, Intervened, QuorumChanged
from core.journal.fault_verbs import FAULT_VERBS
from core.journal.sentences import sentence
from core.kubernetes.apiserver.admission import switching
from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.kubernetes.apiserver.processing.trace import zero_stopwatch
from core.lib.language import speaking, translate_noted
from core.models import Cluster, JournalEntry, Revision
from core.simulator.engine.injection import chaos, dispatch
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.loop import control
from core.simulator.faults import NothingToDo
from core.simulator.faults.experiments import shipped, text_of
from core.web.dashboard.feed.broadcast import broadcasts
from core.web.dashboard.feed.replay import replay
from core.web.dashboard.feed.snapshot import snapshot, snapshot_then
from core.web.dashboard.inspect.controller.facts import LOOPS, purpose
from tests.support.journal.sentences import SAID
from tests.support.lib.language.english import is_english
from tests.support.web.dashboard.fixtures import fresh_process  # noqa: F401
from tests.support.web.dashboard.sockets import HEADERS, socket, told
from tests.support.world import START, World

WEB = {
    "apiVersion": "apps/v1",
    "kind": "Deployment",
    "metadata": {"name": "web", "namespace": "default"},
    "spec": {
        "selector": {"matchLabels": {"app": "web"}},
        "template": {
            "metadata": {"labels": {"app": "web"}},
            "spec": {"containers": [{"name": "web", "image": "nginx"}]},
        },
    },
}
DONE = (
    "drain node/worker-1",
    "exhaust node/worker-1 disk",
    "replicate scheduler",
    "wipe scheduler",
    "drop scheduler pods",
    "switch kube-proxy/worker-1 userspace",
    "partition etcd-0 etcd-1",
    "kill etcd-2",
    "kill etcd-2",
    "wipe etcd-2",
    "restart etcd-2",
    "heal etcd-0",
)


def played() -> tuple[Cluster, list[str]]:
    """A cluster that was stepped and broken by hand, and what that hand was told."""
    world = World(workers=1)
    cluster = world.cluster
    Cluster.objects.update(paused=True, clock_base=START, watched_until=time.time() + 3600)
    server_of(cluster.pk).stopwatch = zero_stopwatch
    world.create("deployments.apps", WEB)
    for _ in range(6):
        control.step(cluster)
    said = [chaos.start(cluster, text_of("flapping-link"))]
    for words in DONE:
        try:
            said.append(dispatch.do(cluster, *words.split(), by="alice"))
        except NothingToDo as error:
            said.append(str(error))
    return cluster, said


def words_of(batch) -> list[str]:
    fields = ("say", "why", "then", "note", "detail")
    return [entry[name] for entry in batch["journal"] for name in fields if entry.get(name)]


@pytest.mark.django_db(transaction=True)
def test_the_same_is_stored_whoever_acts():
    def stored(code):
        with speaking(code):
            cluster, _ = played()
        journal = JournalEntry.objects.exclude(kind=Before.kind)  # those have the ids of rows
        rows = [
            *journal.order_by("seq").values_list("time", "kind", "actor", "data"),
            *Revision.objects.order_by("revision").values_list("key", "value"),
            *cluster.checkpoints.order_by("pk").values_list("why", "about"),
        ]
        cluster.delete()
        return rows

    assert stored("de") == stored("en")


@pytest.mark.django_db(transaction=True)
def test_the_present_and_the_past_are_told_in_the_language_of_who_asks():
    cluster, said = played()
    server = server_of(cluster.pk)
    english = snapshot(server)
    with speaking("de"):
        now = snapshot(server)
        past = [snapshot_then(server, now["now"]), *replay(server, START, 1.0)["batches"]]
        texts = [*map(translate_noted, said), *(text for one in (now, *past) for text in words_of(one))]
    assert list(filter(is_english, texts)) == []
    assert {"etcd-2 wurde von alice gekillt", "hat 1 Pod angelegt"} <= set(texts)
    assert now["status"]["programme"]["title"] == "Wackelkontakt"
    assert now["status"]["programme"]["next"][0][1] == "einen Node trennen (apiserver)"
    assert snapshot(server) == english


@pytest.mark.django_db(transaction=True)
async def test_two_sockets_on_one_cluster_each_get_their_language():
    await sync_to_async(World)("lab", workers=1)
    cluster = await Cluster.objects.aget(name="lab")
    path = f"/ws/clusters/lab/?since={cluster.revision}.{cluster.journal_seq}"
    english, german = socket(path), socket(path, [*HEADERS, (b"accept-language", b"de")])
    for one, gauge in (
        (german, "3 von 3 in Betrieb: verkraftet einen Ausfall"),
        (english, "3 of 3 running: tolerates one failure"),
    ):
        await one.connect()
        assert (await told(one, lambda batch: batch.get("n")))["status"]["etcd"]["say"] == gauge
    await sync_to_async(dispatch.do)(cluster, "kill", "scheduler")
    for one, said in ((english, "scheduler was killed"), (german, "scheduler wurde gekillt")):
        assert said in words_of(await told(one, lambda batch: batch.get("journal")))
        await one.disconnect()
    assert not broadcasts


def test_every_sentence_has_its_german():
    deeds = [Intervened(verb, "etcd-0", "etcd-1", "alice") for verb in FAULT_VERBS]
    happenings = [one for one, said in SAID if said and not getattr(one, "message", "") and not getattr(one, "did", "")]
    with speaking("de"):
        assert list(filter(is_english, map(sentence, (*happenings, *deeds)))) == []
        assert sentence(QuorumChanged(has=False, alive=1, needed=2, but=", 1 without a vote")) == (
            "etcd hat sein Quorum verloren: 1 Mitglied läuft, 1 ohne Stimme, 2 nötig; keine Schreibzugriffe mehr"
        )


def test_what_is_shown_of_manuals_and_programmes_is_retold():
    plans = [text for plan in shipped().values() for text in (plan.title, plan.about)]
    texts = [*map(purpose, LOOPS), *map(switching.purpose, PLUGINS), *plans]
    with speaking("de"):
        assert [text for text in texts if translate_noted(text) == text] == []
