"""The feed carries the incident report, which viewers with the same language and rights share."""

import asyncio
import json
from math import inf
from types import SimpleNamespace

import pytest
from asgiref.sync import sync_to_async
from channels.testing import WebsocketCommunicator

from core.analysis.readmodel.secrecy import CAUSES
from core.models import ChaosExperiment, Cluster, LabRun
from core.web.common.access.rights import Permission
from core.web.dashboard import outlook
from core.web.dashboard.feed.broadcast import Subscriber
from core.web.dashboard.feed.consumers import ClusterConsumer
from core.web.dashboard.incident_feed import consumer
from core.web.dashboard.incident_feed.reporter import ROUTINE, URGENT, Reporter, Viewer, pause_after
from core.web.dashboard.incident_feed.times import IncidentTimes
from core.web.dashboard.notice_consumer import NoticeConsumer
from core.web.dashboard.routing import websocket_application
from core.web.dashboard.socket_guard import guarded
from tests.support.analysis.why.fix_offers import ignored_volume
from tests.support.analysis.why.outlook import inject, web_cluster
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time, responses_of
from tests.support.web.dashboard.scenes.clusters import deploy
from tests.support.web.dashboard.sockets import HEADERS, told

pytestmark = pytest.mark.django_db(transaction=True)


async def test_a_socket_that_asks_gets_reports_in_its_language():
    world = await sync_to_async(web_cluster)()
    await world.cluster.arefresh_from_db()
    path = f"/ws/clusters/{world.cluster.name}/?since={world.cluster.revision}.{world.cluster.journal_seq}"
    english, german, plain = sockets = [
        WebsocketCommunicator(guarded(websocket_application), path + query, [*HEADERS, (b"accept-language", code)])
        for query, code in (("&reports=1", b"en"), ("&reports=1", b"de"), ("", b"en"))
    ]
    with in_virtual_time(world):
        for socket in sockets:
            await socket.connect(30)
        assert (await told(english, lambda message: message["t"] == "report", 30))["report"] == {}
        await sync_to_async(inject)(world, "pause scheduler")
        for socket, symptom in ((english, "paused"), (german, "angehalten")):
            message = await told(socket, lambda message: message.get("report"), 30)
            assert message["report"]["faults"][0]["symptom"] == symptom
            assert ("How it began" in message["report"]["pane"]) == (socket is english)
        while not plain.output_queue.empty():
            assert (await plain.receive_json_from())["t"] != "report"
        for socket in sockets:
            await socket.disconnect()


async def test_a_socket_that_fails_stops_its_reporter(monkeypatch):
    cluster = (await sync_to_async(web_cluster)()).cluster
    await cluster.arefresh_from_db()
    path = f"/ws/clusters/{cluster.name}/?since={cluster.revision}.{cluster.journal_seq}&reports=1"
    socket = WebsocketCommunicator(guarded(websocket_application), path, HEADERS)
    await socket.connect(30)
    await told(socket, lambda message: message["t"] == "report", 30)
    reporters = []

    async def fail(self, **_):
        reporters.append(consumer._reporters[self.broadcast])
        await ClusterConsumer.disconnect(self, 1011)
        raise OSError("lost")

    monkeypatch.setattr(consumer.ReportingConsumer, "receive", fail)
    await socket.send_to("here")
    with pytest.raises(OSError, match="lost"):
        await socket.wait(30)
    assert reporters[0].task.cancelling()


async def test_viewers_with_the_same_rights_share_one_report(monkeypatch):
    world = await sync_to_async(web_cluster)()
    await sync_to_async(inject)(world, "kill scheduler")
    views, report_of = [], outlook.report_of
    monkeypatch.setattr(outlook, "report_of", lambda view, **more: views.append(view) or report_of(view, **more))
    reporter = Reporter(SimpleNamespace(server=SimpleNamespace(cluster_id=world.cluster.pk)))
    viewers = [Viewer(Subscriber(), frozenset({each}).copy) for each in [Permission.WORK, Permission.LOOK] * 3]
    for viewer in viewers:
        viewer.subscriber.held = None
    reporter.viewers.update(viewers)
    with in_virtual_time(world):
        reporter.invalidate(URGENT)
        async with asyncio.timeout(30):
            panes = [json.loads(await viewer.subscriber.queue.get())["report"]["pane"] for viewer in viewers]
    reporter.task.cancel()
    assert len(views) == 2
    assert ["hx-post" in pane for pane in panes] == [True, False] * 3


async def test_the_report_of_a_paused_cluster_does_not_expire():
    world = await sync_to_async(web_cluster)()
    await sync_to_async(inject)(world, "kill scheduler")
    reporter = Reporter(SimpleNamespace(server=SimpleNamespace(cluster_id=world.cluster.pk)))
    reporter.task.cancel()
    for is_paused, expected in ((False, ROUTINE), (True, inf)):
        await Cluster.objects.aupdate(paused=is_paused)
        with in_virtual_time(world):
            (message,), lifetime = await sync_to_async(reporter._read)([Viewer(Subscriber(), frozenset)])
        assert "scheduler" in message
        assert lifetime == expected


async def test_the_report_of_a_paused_lab_expires_only_with_a_step_that_its_page_reports(monkeypatch):
    world = await sync_to_async(web_cluster)()
    await sync_to_async(inject)(world, "kill scheduler")
    await LabRun.objects.acreate(cluster=world.cluster, lab="why-three")
    await Cluster.objects.aupdate(paused=True)
    reporter = Reporter(SimpleNamespace(server=SimpleNamespace(cluster_id=world.cluster.pk)))
    reporter.task.cancel()
    socket = NoticeConsumer()
    socket.broadcast, socket.viewer = object(), Viewer(Subscriber(), frozenset)
    monkeypatch.setitem(consumer._reporters, socket.broadcast, reporter)
    reporter.viewers.add(socket.viewer)
    for lifetime in (ROUTINE, inf):
        with in_virtual_time(world):
            await reporter._report()
        assert reporter._pause == lifetime
        await socket.receive("step tracked ")
        assert reporter._pause == ROUTINE


async def test_a_changed_step_renews_the_line_above_the_diagram_at_once(monkeypatch):
    world = await sync_to_async(web_cluster)()
    await sync_to_async(inject)(world, "kill scheduler")
    reporter = Reporter(SimpleNamespace(server=SimpleNamespace(cluster_id=world.cluster.pk)))
    reporter.task.cancel()
    socket = NoticeConsumer()
    socket.broadcast, socket.viewer = object(), Viewer(Subscriber(), frozenset)
    monkeypatch.setitem(consumer._reporters, socket.broadcast, reporter)
    reporter.viewers.add(socket.viewer)
    with in_virtual_time(world):
        await reporter._report()
    for digest, pause in (("a", ROUTINE), ("a", ROUTINE), ("b", URGENT)):
        await socket.receive(f"step tracked {digest}")
        assert reporter._pause == pause


async def test_notices_appear_when_a_step_stops_hiding_its_cause(monkeypatch):
    world = await sync_to_async(ignored_volume)()
    experiment = await ChaosExperiment.objects.acreate(cluster=world.cluster, began=world.now, hides=[CAUSES])
    reporter = Reporter(SimpleNamespace(server=SimpleNamespace(cluster_id=world.cluster.pk)))
    reporter.task.cancel()
    socket = NoticeConsumer()
    socket.broadcast, socket.viewer = object(), Viewer(Subscriber(), frozenset)
    monkeypatch.setitem(consumer._reporters, socket.broadcast, reporter)
    reporter.viewers.add(socket.viewer)
    with in_virtual_time(world):
        await reporter._report()
        assert ('"notices":' in socket.viewer.last_message, reporter._pause) == (False, inf)
        await experiment.adelete()
        await socket.receive("step tracked ")
        assert reporter._pause == ROUTINE
        await reporter._report()
    assert ('"notices":' in socket.viewer.last_message, reporter._pause) == (True, inf)


def test_heartbeats_and_successful_requests_need_no_report():
    quiet = {"journal": [], "traffic": [{}], "status": {"clock": {}, "etcd": {}}}
    assert pause_after(quiet) == inf
    assert pause_after(quiet | {"failed_calls": ["a"]}) == ROUTINE
    assert pause_after(quiet | {"journal": [{"k": "fault"}]}) == URGENT


def test_an_incident_that_the_past_does_not_show_gets_an_impact_report():
    world, times = web_cluster(), IncidentTimes()
    for command in ("expose deployment web --name front --port 80 --target-port 8080", "delete service front"):
        kubectl(world, command)
        world.run(30)
        report = outlook.report_of(view_of(world), may_work=True, track=times.track)
    assert "Resolved: Service default/front" in report["pane"]


def test_an_incident_that_gains_a_second_cause_gets_one_impact_report():
    world, times = web_cluster(), IncidentTimes()
    for faults in (["kill etcd-1"], ["kill etcd-2"], ["restart etcd-1", "restart etcd-2"]):
        inject(world, *faults)
        world.run(5)
        report = outlook.report_of(view_of(world), may_work=True, track=times.track)
    assert report["pane"].count("Resolved:") == 1
    assert "etcd-2 was killed" in report["pane"]


def test_a_pod_that_fits_no_node_leaves_the_cluster_view_open():
    world = web_cluster()
    deploy(world, "search", 1, cpu="64")
    world.run(15)
    [focus] = json.loads(responses_of(world)[f"/clusters/{world.cluster.name}/outlook.json"])["focus"]
    assert focus["subjects"]
    assert not focus["has_mismatch"]
