"""Numbers that a client may store, through a whole life: created, changed, deleted, and an hour of the cluster's time."""

from itertools import count
from typing import Any

import pytest

from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType
from tests.support.hostile.fields import fields, placed
from tests.support.hostile.lives import EXTREMES, Failed, ask, batches, create_all, delete_all, listening, start
from tests.support.hostile.samples import CONTAINER, NAMESPACE, POD, STORED, sample
from tests.support.soak import sweep
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

MOST, NINES = 2**63 - 1, "9" * 4301
MARK = "cluster-viz.dev/"


def pod(**spec: Any) -> Obj:
    return sample("pods") | {"spec": POD | spec}


def running(*command: str) -> Obj:
    return pod(containers=[CONTAINER | {"command": list(command)}])


def annotated(**settings: str) -> Obj:
    made = sample("pods")
    made["metadata"]["annotations"] = {MARK + name.replace("_", "-"): text for name, text in settings.items()}
    return made


PODS = {
    "grace as long as an int64": pod(terminationGracePeriodSeconds=MOST),
    "deadline as long as an int64": pod(activeDeadlineSeconds=2**31 - 1),
    "preStop as long as an int64": pod(
        terminationGracePeriodSeconds=MOST,
        containers=[CONTAINER | {"lifecycle": {"preStop": {"sleep": {"seconds": MOST}}}}],
    ),
    "tolerated as long as an int64": pod(
        tolerations=[{"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": MOST}]
    ),
    "ends before it begins": annotated(exit_after="-inf", exit_code="inf"),
    "code is no number": annotated(exit_after="5", exit_code="nan"),
    "code is another digit": annotated(exit_after="5", exit_code="²"),
    "all settings are too long": annotated(
        exit_after=NINES, exit_code=NINES, start_seconds="1e999", unhealthy_after=NINES, memory_growth="1e999"
    ),
    "sleeps less than nothing": running("sleep", "-1e400"),
    "sleeps for ever": running("sleep", "1e400"),
    "sleeps no number": running("sleep", "nan"),
    "exits with too many digits": running("sh", "-c", f"exit {NINES}"),
    "stresses memory": running("stress", "--vm", NINES, "--vm-bytes", f"{NINES}G"),
    "stresses cpus": running("stress", "--cpu", NINES),
    "counts too far": running("sh", "-c", f"echo $(({NINES} * {NINES})); seq {NINES}"),
    **{
        f"asks for {amount}": pod(
            containers=[CONTAINER | {"resources": {"requests": {"cpu": amount, "memory": amount}}}]
        )
        for amount in ("1k", "1Pi", "2E", "100u", "1e999")
    },
}


@pytest.fixture
def world() -> World:
    return start("hostile")


def live(world: World, resource: str, *objects: Obj, seconds: float = 1.0) -> None:
    """Create the objects, report their status, change them and delete them; raise Failed if the API or a loop fails."""
    with listening() as errors:
        for batch in batches(resource, [(obj, obj.pop("status", {})) for obj in objects]):
            if places := create_all(world, resource, batch):
                world.run(seconds)
                for place in places:
                    ask(world, "patch", *place, {"metadata": {"labels": {"x": "y"}}}, patch_type=PatchType.MERGE)
                delete_all(world, places, seconds)
    if errors:
        raise Failed(errors[0])


@pytest.mark.soak
def test_pods_of_strange_numbers_live_and_die(world: World) -> None:
    names = [f"a{number}" for number in range(len(PODS))]
    with listening() as errors:
        for name, obj in zip(names, PODS.values(), strict=True):
            obj["metadata"]["name"] = name
            world.create("pods", obj)
        world.run(15)
        for grace, seconds in ((None, 15), (5, 15), (0, 3600)):
            options = {} if grace is None else {"gracePeriodSeconds": grace}
            for name in names:
                ask(world, "delete", "pods", NAMESPACE, name, options=options)
            world.run(seconds)
    assert errors == []
    assert world.all("pods", NAMESPACE) == []


def test_grace_that_no_time_can_say_is_kept_as_it_was_given(world: World) -> None:
    world.create("pods", PODS["grace as long as an int64"] | {"metadata": {"name": "a", "namespace": NAMESPACE}})
    world.run(20)
    meta = world.api("delete", "pods", NAMESPACE, "a")["metadata"]
    assert (meta["deletionGracePeriodSeconds"], meta["deletionTimestamp"]) == (MOST, "9999-12-31T23:59:59Z")
    before = world.now
    meta = world.api("delete", "pods", NAMESPACE, "a", options={"gracePeriodSeconds": 5})["metadata"]
    assert meta["deletionGracePeriodSeconds"] == 5
    assert meta["deletionTimestamp"].startswith("2026-01-01T00:0")
    world.run(20)
    assert world.now == before + 20
    assert world.all("pods", NAMESPACE) == []


def test_owners_with_counters_at_their_ends_go_on(world: World) -> None:
    for number, (resource, status) in enumerate(
        [
            (kind, {"collisionCount": collisions})
            for kind in ("deployments.apps", "daemonsets.apps")
            for collisions in (-1, 2**31 - 1)
        ]
    ):
        live(world, resource, sample(resource, f"a{number}") | {"status": status}, seconds=5)
    odd = sample("deployments.apps", "odd")
    odd["metadata"]["annotations"] = {"deployment.kubernetes.io/revision": "²"}
    live(world, "deployments.apps", odd, seconds=5)
    for every in ("@every 99999999999999999999999h", "@every 2562047h", "@every 0.1ns"):
        timer = sample("cronjobs.batch", "timer")
        timer["spec"] = timer["spec"] | {"schedule": every}
        live(world, "cronjobs.batch", timer, seconds=5)


NUMERIC = ("integer", "number", "quantity", "integer or text", "time")


def is_in_template(path: tuple[str, ...]) -> bool:
    """Whether it is a field of a pod's spec within another object, which pods of their own try."""
    return "template" in path and "spec" in path[path.index("template") :]


GROUPS = 5  # the resources of a group share a cluster, and the idle hour at the end


@pytest.mark.parametrize("group", sweep(range(GROUPS), [2]))
def test_every_numeric_field_may_hold_its_extremes(world: World, group: int) -> None:
    names = (f"a{number}" for number in count())
    for resource, row in list(STORED.items())[group::GROUPS]:
        for path, kind in fields(row):
            if kind not in NUMERIC or path[0] == "metadata" or (resource != "pods" and is_in_template(path)):
                continue
            objects = [placed(row, sample(resource, next(names)), path, value) for value in EXTREMES[kind]]
            try:
                live(world, resource, *objects)
            except Exception as error:
                raise Failed(f"{resource}: {'.'.join(path)}: {error}") from error
    with listening() as errors:
        world.run(3600)
    assert errors == []
