"""The table of references finds each mistake, finds none in a healthy application, and agrees with the components."""

from contextlib import closing
from dataclasses import replace
from random import Random

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references import inputs
from core.analysis.references.model import Kind, State
from core.analysis.references.table import TABLE, references_of
from core.lib.kube.objects import key_of
from core.lib.kube.pods import node_of
from core.lib.language import speaking
from core.linux.network.objects import SLICES
from core.terminal.workstation.virtual_shell import VirtualShell
from core.web.dashboard import gallery
from core.web.dashboard.inspect.disclosure import disclosed_references
from tests.support.analysis.references.generator import MISTAKES, application, edited, references
from tests.support.builders import make_node, make_pod, make_service
from tests.support.hostile.generators import stored_objects
from tests.support.hostile.lives import batches, create_all, delete_all, start
from tests.support.hostile.samples import STORED
from tests.support.soak import cases, in_soak, sweep
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.web.dashboard.scene import scene
from tests.support.world import World

pytestmark = pytest.mark.django_db
NEVER_BROKEN = {Kind.WORKLOAD_SELECTOR, Kind.CLAIM_REF, Kind.OWNER, Kind.DEFINITION, Kind.HOST}
FIRST_OF_EACH_KIND = {mark["kind"]: name for name, mark in reversed(MISTAKES.items())}


def values(view):
    return {each.source.value: (each.state, each.actual) for each in references_of(view, Kind.VARIABLE, Kind.MOUNT)}


@pytest.mark.quick
def test_the_generator_covers_every_kind():
    found = references(application())
    assert [each for each in found if each.state != State.MET] == []
    assert {each.kind for each in found} == TABLE.keys() - {Kind.CLAIM_REF, Kind.HOST}
    assert {mark["kind"] for mark in MISTAKES.values()} == TABLE.keys() - NEVER_BROKEN


@pytest.mark.parametrize("mistake", sweep(MISTAKES, checked=FIRST_OF_EACH_KIND.values()))
def test_a_mistake_breaks_its_kind_and_shows_both_ends(mistake):
    kind, wrong = mistake.split()
    broken = [each for each in references(application(mistake)) if each.state == State.BROKEN]
    assert {each.kind for each in broken} == {kind} | ({Kind.VOLUME} if kind == Kind.STORAGE_CLASS else set())
    for each in broken:
        assert wrong in f"{each.desired} {each.message}"
        assert each.missing or each.found
        with speaking("de"):
            assert each.message != each.reason


@pytest.mark.parametrize(
    ("name", "layout"), [*((each.slug, "managed") for each in gallery.all_starts()), in_soak("guestbook", "kubeadm")]
)
def test_a_shipped_application_has_no_unmet_reference(name, layout):
    world = World(members=1, layout=layout)
    for obj in gallery.start_named(name).objects:
        row = world.host.server.cache.registry.find_by_kind(obj["apiVersion"], obj["kind"])
        world.api("create", row.name, "default" if row.namespaced else "", body=obj)
    world.run(40)
    assert [each for each in references(world, *TABLE) if each.state not in (State.MET, State.UNKNOWN)] == []


@pytest.mark.parametrize(
    ("image", "state", "value"), [("nginx:1.27", State.BROKEN, "80"), ("example.com/team/own:1", State.UNKNOWN, "")]
)
def test_a_closed_port_is_broken_only_for_a_known_image(image, state, value):
    reference, _ = references(application("target-port 8080", image), Kind.TARGET_PORT)
    assert (reference.state, [field.value for field in reference.found]) == (state, [value, value])


def test_values_are_those_of_printenv_and_cat():
    world = edited()
    found = values(view_of(world))
    assert found["GREETING"] == found["A_GREETING"] == found["/greeting"] == (State.STALE, "hello")
    assert found["/config/GREETING"] == found["/both/text/greeting"] == (State.MET, "<b>bonjour")
    assert (found["A_COLOR"], found["A_NEW"]) == ((State.STALE, "blue"), (State.STALE, None))
    assert "B_COLOR" not in found
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        for name, (_, actual) in found.items():
            if actual is not None:
                command = "cat" if name.startswith("/") else "printenv"
                assert shell.run(f"kubectl exec deploy/web -- {command} {name}").output.strip() == actual


def test_a_secret_is_stale_without_its_value_even_under_the_name_of_a_public_key():
    view = view_of(edited())
    assert values(view)["B_tls.key"] == values(view)["B_SHARED"] == (State.STALE, None)
    for each in (view, ClusterView.at(view.cluster, view.now - 1)):
        assert "hunter" not in repr(references_of(each))
        assert "aHVudGVy" not in repr(references_of(each))


def test_the_past_has_values_from_history_and_unknown_ports():
    view = view_of(edited())
    before, during, after = (ClusterView.at(view.cluster, view.now - age) for age in (101, 95, 1))
    assert values(before)["GREETING"] == (State.MET, "hello")
    assert values(during)["/config/GREETING"] == (State.UNKNOWN, None)
    assert all(values(after)[name] == values(view)[name] for name in ("GREETING", "/greeting", "/config/GREETING"))
    assert {each.state for each in references_of(after, Kind.TARGET_PORT, Kind.PROBE)} == {State.UNKNOWN}


def test_a_released_volume_names_its_deleted_claim():
    world = application("claim dtaa")
    kubectl(world, "delete pvc data --wait=false")
    world.run(20)
    (reference,) = references(world, Kind.CLAIM_REF)
    assert (reference.state, reference.source.name, reference.missing.name) == (State.STALE, "disk", "data")


def test_an_owner_with_another_uid_is_gone():
    child = make_pod("child").owned_by(make_pod("owner").uid("old").obj()).obj()
    (reference,) = references_of(scene(child, make_pod("owner").uid("new").obj()), Kind.OWNER)
    assert (reference.state, reference.found) == (State.STALE, ())


@pytest.mark.parametrize("seed", cases(1, 4))
def test_random_pods_agree_with_the_scheduler_and_endpoint_slices(seed):
    world, random, host = World(members=1), Random(seed), "kubernetes.io/hostname"
    kubectl(world, "taint node worker-1 team=a:NoSchedule")
    for number in range(16):
        app = random.choice("abc")
        pod = make_pod(f"pod-{number}").image("nginx:1.27").label("app", app).asks(cpu=random.choice(["10m", "1", "3"]))
        if random.random() < 0.4:
            pod.selects(**{host: f"worker-{random.randint(1, 4)}"})
        if random.random() < 0.4:
            pod.tolerates("team")
        if app != "c":
            (pod.apart if app == "a" else pod.near)(host, app="a")
        world.create("pods", pod.obj())
    for app in "abcd":
        world.create("services", make_service(app).selects(app=app).port(80).obj())
    world.run(20)
    pending = {key_of(pod).name for pod in world.all("pods") if not node_of(pod)}
    assert 0 < len(pending) < 16
    assert {each.source.name for each in references(world) if each.is_problem} == pending | {"d"}
    met = [each for each in references(world, Kind.SELECTOR) if each.state == State.MET]
    assert {(each.source.name, field.name) for each in met for field in each.found} == {
        (key_of(each).name[0], endpoint["targetRef"]["name"])
        for each in world.all(SLICES)
        for endpoint in each.get("endpoints") or ()
        if "targetRef" in endpoint
    }


def test_results_are_cached_until_something_changes():
    world = application()
    first = references(world, *TABLE)
    assert (
        references_of(replace(view_of(world), container_rows=lambda node: pytest.fail("read a disk")), *TABLE) == first
    )
    world.patch("services", "default", "web", {"spec": {"selector": {"app": "wbe"}}})
    (broken,) = [each for each in references(world) if each.is_problem]
    assert (broken.desired, {field.value for field in broken.found}) == ("app=wbe", {"app=web"})


def test_selectors_do_not_compare_each_service_with_each_of_1000_pods(monkeypatch):
    pods = [make_pod(f"pod-{each}").label("app", f"a{each % 200}").on("node-1").ip("10.0.0.1") for each in range(1000)]
    services = [make_service(f"a{each}").selects(app=f"a{each}").port(80) for each in range(200)]
    reads, labels_of = [], inputs.labels_of
    monkeypatch.setattr(inputs, "labels_of", lambda obj: reads.append(obj) or labels_of(obj))
    found = references_of(scene(*(each.obj() for each in (make_node(), *pods, *services))), *TABLE)
    assert sum(len(each.found) for each in found if each.kind == Kind.SELECTOR) == 1000
    assert len(reads) < 10_000


@pytest.mark.soak
def test_any_stored_object_has_references_with_a_reason():
    world = start("any")
    for resource in STORED:
        for batch in batches(resource, stored_objects(resource, 60 if resource == "pods" else 12, ("", "status"))):
            places = create_all(world, resource, batch)
            assert all(each.message for each in references(world) if each.state != State.MET)
            delete_all(world, places, 0)


def configured(data, sources, **container):
    """Return a world in which a Pod with these fields mounts a projected volume. The ConfigMap is named `own`."""
    world = World(members=1, workers=1)
    world.create("configmaps", {"metadata": {"name": "own", "namespace": "default"}, "data": data})
    container |= {"name": "web", "image": "nginx:1.27", "volumeMounts": [{"name": "all", "mountPath": "/all"}]}
    volume = {"name": "all", "projected": {"sources": [{"configMap": {"name": "own"}}, *sources]}}
    spec = {"containers": [container], "volumes": [volume]}
    world.create("pods", {"metadata": {"name": "web", "namespace": "default"}, "spec": spec})
    world.run(10)
    return world


def test_a_token_that_replaces_a_public_file_is_hidden():
    world = configured({"token": "none", "other": "1"}, [{"serviceAccountToken": {"path": "token"}}])
    assert {each.actual for each in references(world, Kind.MOUNT)} == {None, "1"}


def test_the_default_of_an_optional_key_is_not_stale():
    optional = {"configMapKeyRef": {"name": "own", "key": "absent", "optional": True}}
    world = configured({"a": "1"}, [], env=[{"name": "A", "value": "default"}, {"name": "A", "valueFrom": optional}])
    assert values(view_of(world)) == {"/all/a": (State.MET, "1")}


def test_references_do_not_grow_with_pods_times_keys():
    data = {f"key{each}": "1" for each in range(300)}
    typo = {"name": "A", "valueFrom": {"configMapKeyRef": {"name": "own", "key": "typo"}}}
    world = configured(data, [], envFrom=[{"configMapRef": {"name": "own"}}], env=[typo])
    (pod,) = world.all("pods", "default")
    pods = [pod | {"metadata": pod["metadata"] | {"name": f"web-{each}"}} for each in range(40)]
    view = scene(*world.all("configmaps", "default"), *pods)
    found = references_of(view, Kind.VARIABLE, Kind.MOUNT)
    assert sum(len(each.found) for each in found) < 3000
    assert {each.state for each in found} == {State.UNKNOWN, State.BROKEN}
    assert len(references_of(view, Kind.MOUNT, sources=[("pods", "default", "web-0")])) == len(data)


@pytest.mark.parametrize(("option", "is_problem"), [("--cluster-ip=None", False), ("", True)])
def test_only_a_headless_service_works_with_a_placeholder_port(option, is_problem):
    world = application("target-port 8080", "nginx:1.27")
    kubectl(world, f"expose deployment web --name=peers --port=1234 {option}")
    (reference,) = (each for each in references(world, Kind.TARGET_PORT) if each.source.name == "peers")
    assert reference.is_problem == is_problem


def test_an_unknown_image_is_assumed_to_call_the_services_that_it_names():
    world = World(members=1, workers=1)
    for name in ("app", "db", "queue", "cache", "redis", "orders", "private", "example"):
        world.create("services", make_service(name).selects(app=name).port(80).obj())
    kubectl(world, "create configmap own --from-literal=A=queue-0.queue.default.svc.cluster.local")
    kubectl(world, "create secret generic own --from-literal=B=private")
    pod = make_pod("app").image("example.com/team/own:1").label("app", "app")
    pod.container["args"] = ["--db=db.default:5432", "--self=app", "example.com", "absent"]
    pod.container["env"] = [{"name": "URL", "value": "redis://cache/orders"}]
    pod.container["envFrom"] = [{"configMapRef": {"name": "own"}}, {"secretRef": {"name": "own"}}]
    world.create("pods", pod.obj())
    world.run(10)
    found = {each.desired: each.state for each in references(world, Kind.HOST)}
    assert found == dict.fromkeys(("db", "queue", "cache"), State.UNKNOWN)
    assert not disclosed_references(view_of(world), Kind.HOST, is_recording=True)


def test_a_host_port_that_is_in_use_is_broken():
    world = World(members=1, workers=1)
    for name in ("first", "second"):
        pod = make_pod(name).image("nginx:1.27")
        pod.container["ports"] = [{"containerPort": 80, "hostPort": 8080}]
        world.create("pods", pod.obj())
        world.run(2)
    assert [(each.source.name, each.desired) for each in references(world) if each.is_problem] == [
        ("second", "8080/TCP")
    ]


def test_a_word_that_is_no_host_names_no_service():
    hosts = [
        "DB_HOST=db",
        "HOSTNAME=db",
        "DATABASE=db:5432",
        "DSN=user=a host=db",
        "FILE=a: b\nhost: db",
        "URL=db:$(P)",
    ]
    words = ["POSTGRES_USER=db", "DB_NAME=db", "URL=db+x://a", "CORS_ORIGIN=http://db", "FILE=# db:80\ndb: 10\nthe db"]
    world = World(members=1, workers=1)
    world.create("services", make_service("db").selects(app="db").port(80).obj())
    settings = {f"pod-{index}": text for index, text in enumerate(hosts + words)}
    for name, text in settings.items():
        pod = make_pod(name).image("example.com/team/own:1")
        pod.container["env"] = [dict(zip(("name", "value"), text.split("=", 1), strict=True))]
        world.create("pods", pod.obj())
    world.run(10)
    assert {settings[each.source.name] for each in references(world, Kind.HOST)} == set(hosts)


def test_an_address_in_a_setting_of_a_simulated_program_names_its_service():
    settings = {
        "joined": {"args": ["./podinfo", "--backend-url=http://backend:9898/echo"]},
        "separate": {"args": ["./podinfo", "--backend-url", "http://backend:9898"]},
        "command": {"command": ["./podinfo", "--cache-server=backend:6379"]},
        "variable": {"env": [{"name": "PODINFO_BACKEND_URL", "value": "http://backend"}]},
        "word": {"command": ["./podinfo", "--ui-message=backend"]},
    }
    world = World(members=1, workers=1)
    world.create("services", make_service("backend").selects(app="backend").port(80).obj())
    for name, setting in settings.items():
        pod = make_pod(name).image("ghcr.io/stefanprodan/podinfo:6.7.0")
        pod.container.update(setting)
        world.create("pods", pod.obj())
    world.run(10)
    assert {each.source.name for each in references(world, Kind.HOST)} == settings.keys() - {"word"}
