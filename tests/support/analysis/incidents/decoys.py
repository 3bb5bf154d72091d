"""Harmless changes and fields around a fault. No incident may blame one, and no fix may revert one."""

from random import Random

from core.analysis.incidents.changes import fields_of
from core.lib.kube.objects import Obj, clone, key_of
from core.terminal.kubectl.manifest.resources import row_of
from tests.support.analysis.incidents.manifests import create, manifest
from tests.support.world import World

MARK = "harmless"
UNUSED_SERVICE = manifest("Service", "mysql", "spec: {type: ExternalName, externalName: db.example}")
MARKED_RESOURCES = ("deployments.apps", "statefulsets.apps", "services", "configmaps", "secrets")


def with_unused_service(objects: list[Obj]) -> list[Obj]:
    """Add a Service that nothing calls, and give each workload a variable whose value is its name."""
    return [*(_with_variable(each, "DB_TYPE", "mysql") for each in objects), UNUSED_SERVICE]


def with_harmless_fields(obj: Obj) -> Obj:
    """Return the body of a faulty write with a label and, for a workload, a variable that nothing reads."""
    obj = _with_variable(obj, "BUILD", MARK)
    obj.setdefault("metadata", {}).setdefault("labels", {})["build"] = MARK
    return obj


def _with_variable(obj: Obj, name: str, value: str) -> Obj:
    obj = clone(obj)
    if template := obj.get("spec", {}).get("template"):
        template["spec"]["containers"][0].setdefault("env", []).append({"name": name, "value": value})
    return obj


def unrelated_changes(world: World, random: Random, objects: list[Obj]) -> None:
    """Make two tempting changes, one to three seconds before a fault in one of these objects."""
    for change in random.sample([add_client, _delete_unused_service, _edit_each], 2):
        change(world, objects)
    world.run(random.uniform(1, 3))


def add_client(world: World, objects: list[Obj]) -> None:
    services = (each for each in objects if each["kind"] == "Service")
    service = next(each for each in services if each["metadata"]["name"] in ("web", "storefront", "frontend"))
    url = f"http://{service['metadata']['name']}:{service['spec']['ports'][0]['port']}/"
    call = (
        "nc -z -w 2 frontend 80" if "frontend" in url else f"wget -q -T 2 -O /dev/null {url}"
    )  # one application gets a client that only connects
    command = f"[sh, -c, 'while sleep 5; do {call}; done']"
    create(world, manifest("Pod", MARK, f"spec: {{containers: [{{name: main, image: busybox, command: {command}}}]}}"))


def _delete_unused_service(world: World, objects: list[Obj]) -> None:
    world.api("delete", "services", "default", "mysql")


def _edit_each(world: World, objects: list[Obj]) -> None:
    for obj in objects:
        patch = {"metadata": {"annotations": {"note": MARK}}}
        data = {"data": {"README": MARK}} if obj["kind"] == "ConfigMap" else {}
        world.patch(row_of(obj).name, "default", obj["metadata"]["name"], patch | data)


def decoys_in(world: World) -> set[str]:
    """Return the harmless changes that are in effect."""
    objects = [each for resource in (*MARKED_RESOURCES, "pods") for each in world.all(resource, "default")]
    found = {
        f"{obj['kind']} {key_of(obj).name} {path}"
        for obj in objects
        for path, value in fields_of(obj).items()
        if value == MARK and not obj["metadata"].get("ownerReferences")
    }
    return found if any(key_of(each).name == "mysql" for each in objects) else found | {"deletion of Service mysql"}
