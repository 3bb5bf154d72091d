"""`history.json` agrees with the diagram, names causes, and hides what the reader may not see."""

import pytest

from core.journal.usage import usage_between, usage_series
from core.models import LabRun
from core.web.dashboard.history import objects
from core.web.dashboard.history.markers import Marker, incidents_of
from tests.support.web.dashboard.history.incident import END, KILL, ROLLOUT, TOKEN, incident, inject
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import START

pytestmark = pytest.mark.django_db(transaction=True)

URL = "/clusters/demo/history.json"


@pytest.fixture
def world():
    return incident()


def lane_of(history, kind, name):
    (found,) = (lane for lane in history["lanes"] if (lane["kind"], lane["name"]) == (kind, name))
    return found


def turns(lane):
    """The first time of each state."""
    return {change["state"]: change["at"] for change in reversed(lane["changes"])}


def states_at(history, at):
    newest = {lane["subject"]: each for lane in history["lanes"] for each in lane["changes"] if each["at"] <= at}
    return {subject: change["state"] for subject, change in newest.items() if change["tone"]}


@pytest.mark.soak
def test_latest_incident_shows_the_machine_beside_what_kubernetes_believes(world, client):
    history = client.get(URL).json()
    assert (history["start"], history["end"]) == (KILL - 15, END)
    assert history["incidents"][-1]["text"].endswith("worker-2 was killed by ada")
    machine = lane_of(history, "machine", "worker-2")
    assert (turns(machine)["stopped"], machine["changes"][-1]["actor"]) == (KILL, "ada")
    assert KILL < turns(lane_of(history, "Lease", "worker-2"))["no heartbeat"] <= KILL + 10
    assert KILL + 40 < turns(lane_of(history, "Node", "worker-2"))["NotReady"] <= KILL + 55
    assert {lane["owner"] for lane in history["lanes"] if lane["kind"] == "Pod"} == {"default/web"}


def test_lanes_agree_with_the_diagram(world, client):
    history = client.get(URL, {"from": 0}).json()
    for at in (30, ROLLOUT + 1, 114, 119, 124, 139, 200, END):
        snapshot, states = client.get("/clusters/demo/snapshot.json", {"at": at}).json(), states_at(history, at)
        pods = snapshot["objects"]["pods"]
        drawn = {f"pod/{key}": word for key, word in zip(pods["key"], pods["word"], strict=True)}
        assert {name: state.partition(",")[0] for name, state in states.items() if name.startswith("pod/")} == drawn
        for member in snapshot["status"]["etcd"]["members"]:
            expected = f"{member['role']}, term {member['term']}" if member["state"] == "running" else "stopped"
            assert states[f"member/{member['name']}"] == expected, at


def test_request_chart_agrees_with_the_timeline(world, client):
    chart = client.get(URL, {"from": 0}).json()["charts"][0]
    failed = sum(row[2] for row in client.get("/clusters/demo/timeline.json").json()["traffic"][chart["owner"]])
    assert failed > 0
    assert sum((end - start) * rate for start, end, _, rate in chart["points"]) == pytest.approx(failed, abs=0.1)


def test_cpu_chart_agrees_with_the_panel(world, client):
    (chart,) = (each for each in client.get(URL, {"from": 0}).json()["charts"] if each["metric"] == "cpu")
    entries = usage_between(world.cluster.pk, START, world.now)
    expected = usage_series(entries, lambda pod: pod.workload == "Deployment/default/web")
    assert len({totals.cpu for _, totals in expected}) > 1
    for time, totals in expected:
        assert [cpu for start, _, cpu, _ in chart["points"] if start <= time - START + 0.01][-1] == totals.cpu


def test_change_has_its_diff_and_its_effects(world, client):
    history = client.get(URL, {"from": ROLLOUT - 1, "to": ROLLOUT + 20}).json()
    edit = lane_of(history, "Deployment", "web")["changes"][1]["revision"]
    assert "ReplicaSet" in {lane["kind"] for lane in history["lanes"] if lane["changes"][0]["cause"] == edit}
    diff = client.get(URL, {"revision": edit}).json()[str(edit)]
    assert [(old, new) for path, old, new in diff if path.endswith(".env[TOKEN].value")] == [(None, TOKEN)]
    rotation = lane_of(history, "Secret", "db")["changes"][-1]["revision"]
    assert client.get(URL, {"revision": rotation}).json() == {str(rotation): [["data.password", "•••", "•••"]]}


def test_partition_has_a_lane_until_it_heals(world, client):
    inject(world, "partition", "node/worker-1", "apiserver")
    inject(world, "heal", "node/worker-1")
    (lane,) = (lane for lane in client.get(URL).json()["lanes"] if lane["kind"] == "Fault")
    assert (lane["node"], [change["tone"] for change in lane["changes"]]) == ("worker-1", ["bad", ""])


def test_deletion_of_a_lease_is_no_heartbeat(world, client):
    world.api("delete", "leases.coordination.k8s.io", "kube-node-lease", "worker-2")
    world.run(5)
    with in_virtual_time(world):
        assert lane_of(client.get(URL).json(), "Lease", "worker-2")["changes"][-1]["state"] == "no heartbeat"


@pytest.mark.parametrize("start", [0, 300])
def test_hidden_component_has_no_lane_and_no_marker(world, client, start):
    LabRun.objects.create(cluster=world.cluster, lab="any", fog={"node/worker-2": "hidden"}, moved=0)
    response = client.get(URL, {"from": start})
    assert {lane["kind"] for lane in response.json()["lanes"] if lane["name"] == "worker-2"} == {"Node"}
    assert "worker-2 was killed" not in response.text


def test_over_the_limit_each_kind_keeps_a_lane(world, client, monkeypatch):
    monkeypatch.setattr(objects, "OBJECTS_MAX", 6)
    history = client.get(URL, {"from": ROLLOUT - 1, "to": ROLLOUT + 20}).json()
    assert {"Deployment", "ReplicaSet", "Pod", "Secret"} <= {lane["kind"] for lane in history["lanes"]}
    assert history["omitted"] > 5


def test_impact_report_puts_the_availability_on_the_cluster_clock(world, client):
    context = client.get("/clusters/demo/inspect/fault/node/worker-2").context
    (lane,) = context["availability"]["lanes"]
    (strip, _), *_ = context["strips"]
    assert [change["state"] for change in lane["changes"]] == [each.text for each in strip.stretches]
    assert (lane["changes"][0]["at"], context["period"][0]) == (KILL, KILL - 15)


def test_bad_numbers(world, client):
    assert client.get(URL, {"from": "nan"}).json() == {"error": "`from` must be a number"}
    assert client.get(URL, {"revision": "1e300"}).json() == {}
    history = client.get(URL, {"from": "1e300", "to": "-1e300"}).json()
    assert history["start"] == history["end"] == END


def test_repair_extends_the_incident_before_it():
    markers = [Marker(20, "apply"), Marker(30, "kill", "bad"), Marker(900, "restart", "ok"), Marker(1000, "scale")]
    found = [(each.text, each.start, each.end) for each in incidents_of(markers)]
    assert found == [("kill", 5, 1500), ("scale", 985, 1600)]
