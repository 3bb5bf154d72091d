"""A worker with many active clusters runs their processes in longer batches."""

import pytest

from bench.manifests import deployment
from core.lib.kube.streams import Exec
from core.models import Container
from core.simulator.engine.loop.drive import BUSY_SAVE_EVERY
from core.simulator.engine.nodes import process_batches
from core.simulator.engine.nodes.process_batches import ACTIVE_FOR, FEW, SECONDS_MAX, ActiveClusters
from tests.support.linux.kernel.load.cluster import expose
from tests.support.simulator.engine.workers import Workers

pytestmark = pytest.mark.django_db

LOOP = "while sleep 0.5; do wget -q -T 1 -O /dev/null http://web && echo ok; done"


@pytest.fixture
def workers(monkeypatch):
    monkeypatch.setattr(process_batches, "active_clusters", ActiveClusters())
    workers = Workers(speed=1, nodes=1)
    workers.world.create("deployments.apps", deployment(1, "web", image="nginx"))
    expose(workers.world, "web")
    workers.world.create("deployments.apps", deployment(1, "client", image="busybox", command=["sh", "-c", LOOP]))
    workers.run(12, steps=6)
    workers.run(2)
    return workers


def crowd(workers):
    for other in range(100):
        process_batches.active_clusters.add(-other, workers.wall.time)


def next_run_in(workers):
    return workers.driver.drive().next_due - workers.now(workers.row)


def client(workers):
    tasks = workers.driver.host.tasks.kernel.tasks.values()
    return next(task for task in tasks if task.pod.name.startswith("default/client"))


def test_batches_grow_with_the_active_clusters_and_shrink_again():
    clusters, lengths = ActiveClusters(), []
    for cluster in range(100):
        clusters.add(cluster, 0)
        lengths.append(clusters.batch_seconds(0))
    assert 0 == lengths[FEW - 1] < lengths[FEW] < lengths[-1] == SECONDS_MAX
    assert clusters.batch_seconds(ACTIVE_FOR + 1) == 0


def test_a_fault_affects_no_request_that_was_postponed(workers):
    assert next_run_in(workers) < 0.51
    crowd(workers)
    assert next_run_in(workers) == pytest.approx(SECONDS_MAX, abs=1e-3)
    log = client(workers).state.log
    before = len(log.lines)
    workers.wall.advance(SECONDS_MAX + 0.01)
    workers.act("kill", "node/worker-1")
    workers.run(0)
    assert [text for _, text in log.lines[before:]] == ["ok\n"] * 4


def test_an_open_stream_keeps_batches_short(workers):
    crowd(workers)
    namespace, name = client(workers).pod.name.split("/")
    stream = workers.driver.host.streams.open(Exec(namespace, name, "c", ("sleep", "100")))
    assert next_run_in(workers) < 0.51
    stream.close()
    assert next_run_in(workers) > 1


def test_a_container_that_stops_runs_on_time(workers):
    crowd(workers)
    workers.world.patch("deployments.apps", "default", "client", {"spec": {"replicas": 0}})
    workers.run(2, steps=2)
    assert next_run_in(workers) < 0.51


@pytest.mark.parametrize("is_paused", [False, True])
def test_a_busy_cluster_saves_its_processes_once_a_second_and_when_it_pauses(workers, is_paused):
    driver, task = workers.driver, client(workers)
    saved_lines = Container.objects.filter(container_id=task.id).values_list("data__task__log__total", flat=True)
    driver.host.tasks.kernel.write_log(task, 1, "new\n")
    assert driver.drive(budget=-1).busy
    assert saved_lines.get() == task.state.log.total - 1
    if is_paused:
        driver.flush()
    else:
        workers.wall.advance(BUSY_SAVE_EVERY)
        assert driver.drive(budget=-1).busy
    assert saved_lines.get() == task.state.log.total
