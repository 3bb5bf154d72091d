"""The kinds of seed other than one change to a running application. Each returns its world and a description."""

from contextlib import suppress
from copy import copy
from functools import reduce
from operator import getitem
from random import Random

from core.analysis.incidents.grouping import incidents
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.requests import ADMIN, PatchType
from core.terminal.kubectl.manifest.resources import row_of
from tests.support.analysis.incidents.clients import are_served
from tests.support.analysis.incidents.decoys import (
    add_client,
    unrelated_changes,
    with_harmless_fields,
    with_unused_service,
)
from tests.support.analysis.incidents.generator import (
    CULPRIT,
    DEPLOYMENTS,
    NEW_FIELDS,
    Trial,
    blame,
    manifests,
    values_in,
    wrong_values,
)
from tests.support.analysis.incidents.manifests import client, create, fields, manifest, policy
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

SERVERS = ("web", "api")
OUTAGES = (
    ("services", "spec: {selector: {track: stable}}"),
    ("services", "spec: {ports: [{port: 80, targetPort: 8080}]}"),
    ("services", "spec: {ports: [{port: 8080, targetPort: 80}]}"),
    (DEPLOYMENTS, "spec: {replicas: 0}"),
)


def application() -> list[Obj]:
    """The notes application without its database. A client Pod replaces the users, so that failed lookups count too."""
    objects = [each | {"metadata": {"name": each["metadata"]["name"]}} for each in manifests("notes")]
    return [*(each for each in objects if each["metadata"]["name"] != "db"), client("web")]


@played_once
def _empty() -> World:
    world = World(members=1, workers=2, profile="classroom")
    world.run(20)
    return world


@played_once
def _running() -> World:
    world = _empty()
    for obj in with_unused_service(application()):
        create(world, obj)
    world.run(60)
    assert are_served(world)
    return world


def _after_decoys(random: Random) -> World:
    world = _running()
    unrelated_changes(world, copy(random), application())
    return world


def created(random: Random) -> tuple[World, str]:
    """One object of a new application is faulty."""
    world, objects = _empty(), application()
    original, faulty, description = faulty_object(world, random)
    for obj in objects:
        create(world, faulty if obj == original else obj, user=CULPRIT if obj == original else ADMIN)
    add_client(world, objects)
    return world, description


def recreated(random: Random) -> tuple[World, str]:
    """An object is deleted, and created again with a fault."""
    world = _after_decoys(random)
    original, faulty, description = faulty_object(world, random)
    world.api("delete", row_of(original).name, "default", original["metadata"]["name"], user=CULPRIT)
    world.run(random.uniform(0, 15))
    create(world, faulty, user=CULPRIT)
    return world, description


def delayed(random: Random) -> tuple[World, str]:
    """A change has no effect until someone else deletes the Pods."""
    world = _after_decoys(random)
    text = world.get("configmaps", "default", "proxy")["data"]["default.conf"]
    old, new = random.choice([("80;", "80"), ("80", "8080"), ("//api", "//apl"), ("proxy_pass", "proxypass")])
    verb, resource, name, body = random.choice(
        [
            *[("patch", "configmaps", "proxy", {"data": {"default.conf": text.replace(old, new)}})] * 3,
            ("patch", "secrets", "credentials", fields("data: {password: null, passphrase: eA==}")),
            ("delete", "configmaps", "proxy", None),
            ("delete", "secrets", "credentials", None),
            ("delete", "serviceaccounts", "notes", None),
            ("create", "resourcequotas", "", manifest("ResourceQuota", "strict", "spec: {hard: {memory: 1Gi}}")),
        ]
    )
    written = body and with_harmless_fields(body)
    world.api(verb, resource, "default", name, written, patch_type=PatchType.MERGE, user=CULPRIT)
    world.run(seconds := random.choice([20, 70, 70, 330]))
    for pod in world.all("pods", "default"):
        if key_of(pod).name.startswith(SERVERS):
            world.api("delete", "pods", *key_of(pod))
    return world, f"{verb} {resource} {name} {body or ''}, {seconds} s before the Pods are deleted"


def combined(random: Random) -> tuple[World, str]:
    """Two changes to different objects, each of which is an outage by itself."""
    world, descriptions = _after_decoys(random), []
    targets = [(resource, name) for resource in ("services", DEPLOYMENTS) for name in SERVERS]
    for resource, name in random.sample([*targets, ("", "web")], 2):
        if resource:
            patch = random.choice([text for each, text in OUTAGES if each == resource])
            body = with_harmless_fields(fields(patch))
            world.api("patch", resource, "default", name, body, patch_type=PatchType.MERGE, user=CULPRIT)
            descriptions.append(f"patch {resource} {name} with {patch}")
        else:
            create(world, policy("", name), user=CULPRIT)
            descriptions.append(f"isolate {name}")
        world.run(random.uniform(0, 20))
    return world, ", then ".join(descriptions)


def faulty_object(world: World, random: Random) -> tuple[Obj, Obj, str]:
    """Return an object, a faulty version that the API server accepts, and a description."""
    *servers, caller = application()
    places = [(obj, *each) for obj in servers for each in values_in(obj.get("spec", {}), ("spec",))]
    while True:
        original, path, old = random.choice(places)
        faulty, draw = with_harmless_fields(original), random.random()
        if draw < 0.08:
            host = random.choice(["wbe", "web-svc", "web.prod", "web:8080", "frontend"])
            return caller, client(host), f"the client calls {host}"
        if draw < 0.25 and original["kind"] == "Deployment":
            faulty["spec"]["template"]["spec"]["containers"][0] |= (field := random.choice(NEW_FIELDS))
            description = str(field)
        else:
            reduce(getitem, path[:-1], faulty)[path[-1]] = value = random.choice(wrong_values(old))
            description = f"{'.'.join(map(str, path))}={value!r}"
        with suppress(ApiError):
            create(world, faulty | {"metadata": {"name": "trial"}}, options={"dryRun": ["All"]})
            return original, faulty, f"{original['kind']} {original['metadata']['name']} with {description}"


MISTAKES = {each.__name__: each for each in (created, recreated, delayed, combined)}


def run_mistake(kind: str, seed: int) -> Trial:
    world, description = MISTAKES[kind](Random(f"{kind} {seed}"))
    world.run(delay := Random(seed).uniform(1, 10))
    world.patch("services", "default", SERVERS[seed % 2], {"metadata": {"labels": {"reviewed": "yes"}}})
    world.run(90 - delay)
    is_harmful, found = not are_served(world), incidents(view_of(world))
    verdict = blame(found) if found else "undetected" if is_harmful else "harmless"
    return Trial(world, description, verdict, found, is_harmful)
