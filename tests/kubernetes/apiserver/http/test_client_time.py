"""The API serves timestamps in client time, and writes stay correct when the offset changes between two requests."""

from io import BytesIO
from typing import Any
from urllib.parse import urlsplit

import jwt
import orjson
import pytest

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.clientclock import ClockReading
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.server import ApiServer
from core.lib.apimachinery.timefields import time_fields, timestamps_in
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import REGISTRY
from core.lib.kube.times import is_timestamp, micro_timestamp, parse_timestamp, timestamp
from core.models import Cluster
from core.simulator.engine.history import forks
from core.simulator.engine.nodes.kubelets import Kubelets
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.kubernetes.apiserver.http.fixtures import WALL
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

PODS = "/api/v1/namespaces/default/pods"
POD = f"{PODS}/web"
NODE = "/api/v1/nodes/worker-1"
LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"
MONTH = 30 * 86_400

offsets = pytest.mark.parametrize("offset", [0, MONTH, -600], ids=["new", "behind", "ahead"])


@played_once
def running_pod() -> World:
    """A pod that is 40 s old, and that printed one line at once and another after 30 s."""
    world = World(workers=1, members=1)
    container = {"name": "c", "image": "busybox:1.36", "command": ["sh", "-c", "echo a; sleep 30; echo b; sleep 999"]}
    body = {"metadata": {"name": "web"}, "spec": {"containers": [container]}}
    world.api("create", "pods", "default", body=body, user_agent="kubectl")
    world.run(40)
    return world


class Api:
    """An administrator whose clock is `offset` seconds ahead of the cluster's. Requests run in the test's own thread."""

    def __init__(self, world: World, offset: int, threads: Any = None) -> None:
        self.world, self.offset = world, offset
        cluster, now = world.cluster, world.clock.now
        server = ApiServer(cluster.pk, now, offset=lambda _: self.offset, kubelets=Kubelets(cluster.pk, now))
        self.application = KubernetesApplication(lambda _: server, lambda: WALL, readers=threads, writers=threads)
        self.token = issue_token(cluster, "kubernetes-admin", ["system:masters"], WALL)

    @property
    def now(self) -> float:
        return self.world.now + self.offset

    def pause(self, seconds: int) -> None:
        self.offset += seconds

    def send(self, method: str, url: str, body: Any = None, type: str = "application/json", accept: str = "") -> Any:
        sent = {"authorization": f"Bearer {self.token}", "content-type": type, "accept": accept, "user-agent": "test"}
        headers = [(name.encode(), value.encode()) for name, value in sent.items()]
        path, query = (part.encode() for part in urlsplit(f"/clusters/{self.world.cluster.name}{url}")[2:4])
        data = b"" if body is None else orjson.dumps(body)
        return self.application.router.answer(Incoming(method, path, query, headers, data))

    def ok(self, *args: Any, **options: Any) -> Any:
        response = self.send(*args, **options)
        assert response.code in (200, 201), response.body
        assert b"selfLink" not in response.body
        return orjson.loads(response.body)

    def get(self, url: str, accept: str = "") -> Any:
        return self.ok("GET", url, accept=accept)

    def apply(self, url: str, body: Any, manager: str = "one") -> Any:
        return self.send("PATCH", f"{url}?fieldManager={manager}", body, PatchType.APPLY)

    @property
    def revision(self) -> int:
        return Cluster.read(self.world.cluster.pk).revision


@pytest.fixture
def api(offset) -> Api:
    return Api(running_pod(), offset)


def times_in(value: Any) -> list[float]:
    """Every timestamp, found without the schema."""
    if isinstance(value, dict | list):
        return [time for child in (value.values() if isinstance(value, dict) else value) for time in times_in(child)]
    return [parse_timestamp(value)] if isinstance(value, str) and is_timestamp(value) else []


def lease(renewed: str) -> dict[str, Any]:
    spec = {"holderIdentity": "outside", "renewTime": renewed}
    return {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "l"}, "spec": spec}


def test_every_timestamp_of_every_resource_moves_with_the_offset():
    api = Api(running_pod(), 0)
    api.world.run(30)
    urls = [f"{NODE}/proxy/stats/summary", POD, f"{POD}/status"] + [
        f"/{'apis' if row.group else 'api'}/{row.api_version}/{row.plural}"
        for row in REGISTRY.values()
        if "list" in row.verbs
    ]
    stored = [times_in(api.get(url)) for url in urls]
    assert sum(map(len, stored)) > 100
    api.pause(MONTH)
    assert [[time - MONTH for time in times_in(api.get(url))] for url in urls] == stored
    api.pause(-MONTH)
    assert [times_in(api.get(url)) for url in urls] == stored


@offsets
def test_tables_agree_with_the_objects_that_they_include(api):
    for include in ("Object", "Metadata"):
        (row,) = api.get(f"{PODS}?includeObject={include}", TABLE)["rows"]
        assert row["cells"][4] == "40s"
        assert row["object"]["metadata"]["creationTimestamp"] == timestamp(api.now - 40)
    (row,) = api.get("/apis/rbac.authorization.k8s.io/v1/clusterroles/admin", TABLE)["rows"]
    assert row["cells"][1] == timestamp(api.now - 40)


@offsets
def test_a_deletion_is_dated_on_the_clients_clock(api):
    assert api.ok("DELETE", POD)["metadata"]["deletionTimestamp"] == timestamp(api.now + 30)


@offsets
def test_logs_are_selected_and_dated_on_the_clients_clock(api):
    log = api.send("GET", f"{POD}/log?timestamps=true&sinceTime={timestamp(api.now - 20)}").body.decode()
    ((stamp, line),) = map(str.split, log.splitlines())
    assert (line, round(api.now - parse_timestamp(stamp))) == ("b", 10)


@pytest.mark.soak
@offsets
@pytest.mark.parametrize("url", [POD, f"{POD}/status", NODE])
def test_replacing_what_was_read_writes_nothing_even_after_a_pause_and_a_restart(api, url):
    read, revision = api.get(url), api.revision
    api = Api(api.world, api.offset + 77)
    api.ok("PUT", url, read)
    assert api.revision == revision


@offsets
def test_an_update_after_a_pause_changes_only_what_the_client_changed(api):
    before, pod = api.world.get("pods", "default", "web")["status"], api.get(POD)
    api.pause(77)
    gate = {"type": "example.com/gate", "status": "True", "lastTransitionTime": timestamp(api.now)}
    pod["status"]["conditions"].append(gate)
    api.ok("PUT", f"{POD}/status", pod)
    *others, stored = api.world.get("pods", "default", "web")["status"]["conditions"]
    assert (others, stored["lastTransitionTime"]) == (before["conditions"], timestamp(api.world.now))
    api.pause(5)
    assert api.get(POD)["status"]["conditions"][-1]["lastTransitionTime"] == gate["lastTransitionTime"]


@offsets
@pytest.mark.parametrize("source", [POD, PODS, "/api/v1/pods"])
def test_patches_that_repeat_timestamps_from_before_a_pause_write_nothing(api, source):
    read, revision = api.get(source), api.revision
    pod = read["items"][0] if "items" in read else read
    status, first = pod["status"], pod["status"]["conditions"][0]
    tests = [
        {"op": "test", "path": "/metadata/creationTimestamp", "value": pod["metadata"]["creationTimestamp"]},
        {"op": "test", "path": "/metadata", "value": pod["metadata"]},
        {"op": "move", "from": "/status/conditions/0", "path": "/status/conditions/1"},
        {"op": "test", "path": "/status/conditions/1/lastTransitionTime", "value": first["lastTransitionTime"]},
        {"op": "test", "path": "/status/conditions/1", "value": first},
        {"op": "replace", "path": "/status", "value": status},
    ]
    for type, patch in (
        (PatchType.JSON, tests),
        (PatchType.MERGE, {"status": status}),
        (PatchType.STRATEGIC, {"status": status}),
    ):
        api.pause(13)
        api.ok("PATCH", f"{POD}/status", patch, type)
        assert api.revision == revision


@offsets
def test_a_json_patch_test_fails_for_a_time_that_was_never_served(api):
    started = parse_timestamp(api.get(POD)["status"]["startTime"])
    api.pause(10)
    wrong = [{"op": "test", "path": "/status/startTime", "value": timestamp(started + 5)}]
    assert api.send("PATCH", POD, wrong, PatchType.JSON).code == 422


@offsets
def test_a_dry_run_differs_from_the_read_before_it_only_by_the_change(api):
    read = api.get(POD)
    api.world.clock.time += 60  # One wall second at speed 60.
    api.pause(-59)
    tried = api.ok("PATCH", f"{POD}?dryRun=All", {"metadata": {"labels": {"a": "b"}}}, PatchType.MERGE)
    assert (tried["status"], tried["metadata"]["creationTimestamp"]) == (
        read["status"],
        read["metadata"]["creationTimestamp"],
    )


@offsets
def test_applying_the_same_timestamp_again_is_no_change_and_no_conflict_even_in_an_imported_copy(api):
    manifest = lease(micro_timestamp(api.now - 3.25))
    assert [api.apply(f"{LEASES}/l", manifest, manager).code for manager in ("one", "two")] == [201, 200]
    Cluster.objects.filter(pk=api.world.cluster.pk).update(clock_base=api.world.now, paused=True)
    api.world.cluster.refresh_from_db()
    api.world.cluster = forks.unpack(BytesIO(forks.pack(api.world.cluster)), "copy")
    api = Api(api.world, api.offset + 1000)
    revision = api.revision
    assert [api.apply(f"{LEASES}/l", manifest, manager).code for manager in ("one", "two")] == [200, 200]
    assert (api.revision, api.get(f"{LEASES}/l")["spec"]) == (revision, manifest["spec"])
    # This later time means the same cluster time, and is still a change.
    assert api.apply(f"{LEASES}/l", lease(micro_timestamp(api.now - 3.25))).code == 409


@offsets
def test_a_lease_changes_exactly_when_its_outside_holder_renews_it(api):
    held = api.ok("POST", LEASES, lease(micro_timestamp(api.now)))
    for _ in range(3):
        api.pause(2)
        assert api.get(f"{LEASES}/l")["spec"] == api.get(LEASES)["items"][0]["spec"] == held["spec"]
        renewed = api.ok("PUT", f"{LEASES}/l", held | {"spec": lease(micro_timestamp(api.now))["spec"]})
        assert renewed["spec"]["renewTime"] == micro_timestamp(api.now)
        assert renewed["metadata"]["resourceVersion"] != held["metadata"]["resourceVersion"]
        held = renewed
    stored = api.world.get("leases.coordination.k8s.io", "default", "l")
    assert parse_timestamp(stored["spec"]["renewTime"]) == api.world.now


@offsets
def test_an_event_keeps_its_time_in_both_apis(api):
    written = "2026-03-01T12:00:00+02:00"
    event = {"metadata": {"name": "e"}, "involvedObject": {"namespace": "default"}, "lastTimestamp": written}
    api.ok("POST", "/api/v1/namespaces/default/events", event)
    api.pause(9)
    assert api.get("/apis/events.k8s.io/v1/namespaces/default/events/e")["deprecatedLastTimestamp"] == written


@offsets
def test_a_component_that_overwrites_a_clients_timestamp_puts_it_back_on_the_clusters_clock(api):
    api.ok("POST", LEASES, lease(micro_timestamp(api.now - 5)))
    api.world.patch("leases.coordination.k8s.io", "default", "l", lease(micro_timestamp(api.world.now)))
    api.pause(9)
    assert api.get(f"{LEASES}/l")["spec"]["renewTime"] == micro_timestamp(api.now)


@offsets
def test_a_client_can_neither_read_nor_write_the_time_record(api):
    taint = {"key": "x", "effect": "NoExecute"}
    node = api.ok("PATCH", NODE, {"spec": {"taints": [taint]}}, PatchType.MERGE)
    assert node["spec"]["taints"] == [taint]
    revision = api.revision
    api.ok("PATCH", NODE, {"metadata": {"selfLink": "{}"}}, PatchType.MERGE)
    assert api.revision == revision
    copy = [{"op": "copy", "from": "/metadata/selfLink", "path": "/metadata/annotations/a"}]
    assert api.send("PATCH", NODE, copy, PatchType.JSON).code == 422


def test_a_token_is_dated_on_the_clients_clock_and_expires_on_the_clusters():
    api = Api(running_pod(), MONTH)
    account = "/api/v1/namespaces/default/serviceaccounts/default/token"
    status = api.ok("POST", account, {"spec": {"expirationSeconds": 600}})["status"]
    claims = jwt.decode(status["token"], options={"verify_signature": False})
    assert claims["exp"] == claims["iat"] + 600 == parse_timestamp(status["expirationTimestamp"]) == api.now + 600
    review = {"spec": {"token": status["token"]}}
    for passed, is_valid in ((599, True), (1, False)):
        api.world.clock.time += passed
        answer = api.ok("POST", "/apis/authentication.k8s.io/v1/tokenreviews", review)
        assert answer["status"].get("authenticated", False) is is_valid


@pytest.mark.parametrize(
    ("type", "body"),
    [
        (PatchType.MERGE, {"status": {"startTime": "2026-13-01T00:00:00Z"}}),
        (PatchType.MERGE, {"status": {"conditions": ["2026-01-01T00:00:00Z"], "startTime": {"a": 1}}}),
        (PatchType.MERGE, ["2026-01-01T00:00:00Z"]),
        (PatchType.JSON, {"op": "2026-01-01T00:00:00Z"}),
        (PatchType.JSON, ["2026-01-01T00:00:00Z"]),
        (PatchType.JSON, [{"op": "add", "path": 1, "value": "2026-01-01T00:00:00Z"}]),
        (PatchType.JSON, [{"op": "add", "path": "/status/conditions/99/a", "value": "2026-01-01T00:00:00Z"}]),
        (PatchType.JSON, [{"op": "add", "path": "/status/startTime/a", "value": "2026-01-01T00:00:00Z"}]),
    ],
)
def test_a_malformed_patch_with_a_timestamp_is_refused(type, body):
    assert Api(running_pod(), MONTH).send("PATCH", f"{POD}/status", body, type).code in (400, 422)


def test_a_change_is_never_dated_in_the_future_by_an_outdated_clock():
    assert ClockReading(1000, 50).not_before(1030) == (1030, 20)
    assert ClockReading(1000, 50).not_before(990) == (1000, 50)


def test_timestamps_in_templates_and_text_are_left_alone():
    stamp = {"creationTimestamp": timestamp(0), "annotations": {"at": timestamp(0)}}
    claim = {"metadata": stamp, "status": {"conditions": [{"lastProbeTime": timestamp(0)}]}}
    obj = {"metadata": stamp, "spec": {"template": {"metadata": stamp}, "volumeClaimTemplates": [claim]}}
    found = timestamps_in(obj, time_fields("apps/v1", "StatefulSet"))
    assert [field.path for field in found] == ["metadata.creationTimestamp"]


@pytest.mark.django_db(transaction=True)
def test_an_open_watch_follows_the_offset(threads):
    api = Api(running_pod(), MONTH, threads)

    def pause_and_change() -> None:
        api.pause(100)
        api.world.patch("pods", "default", "web", {"metadata": {"labels": {"a": "b"}}})

    client = Client(api.application, "/clusters/test", api.token)
    url = f"{PODS}?watch=true&timeoutSeconds=3&includeObject=Object"
    events = client.request("GET", url, headers={"accept": TABLE}, meanwhile=pause_and_change).lines
    rows = [event["object"]["rows"][0] for event in events]
    assert [row["cells"][4] for row in rows] == ["40s", "40s"]
    created = [row["object"]["metadata"]["creationTimestamp"] for row in rows]
    assert created == [timestamp(api.now - 140), timestamp(api.now - 40)]
