"""Small applications whose server fails a request, written as objects that a test can correct and apply again."""

import json
from collections.abc import Sequence
from contextlib import closing
from copy import deepcopy
from typing import Any

from core.analysis.incidents.fixes.proposals.model import value_at
from core.analysis.incidents.typed_call import explain_failure, last_failure
from core.analysis.references.model import Address
from core.analysis.why.answer import Chain, Correction
from core.analysis.why.corrections.derived import Derived, derive
from core.lib.kube.objects import Obj
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

NGINX, ROOT = "nginx:1.27", "/usr/share/nginx/html"
CURL = "kubectl exec client -- curl -sS -m20 -o /dev/null -w '%{http_code}'"


def run(world: World, line: str) -> str:
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        return shell.run(line).output


@played_once
def with_client() -> World:
    world = World(members=1, workers=1)
    run(world, "kubectl run client --image=nicolaka/netshoot --command -- sleep 1d; sleep 40")
    return world


def started(objects: Sequence[Obj], seconds: int = 15) -> World:
    return applied(with_client(), objects, seconds)


def applied(world: World, objects: Sequence[Obj], seconds: int = 15) -> World:
    """Create the objects, in place of any that have their names."""
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})
    pods = " ".join(each["metadata"]["name"] for each in objects if each["kind"] == "Pod")
    removal = f"kubectl delete pod {pods} --ignore-not-found --now" if pods else ""
    output = run(world, f"{removal}\nkubectl apply -f - <<'END'\n{text}\nEND\nsleep {seconds}")
    assert "rror" not in output, output
    return world


def _object_at(objects: Sequence[Obj], address: Address) -> Obj:
    resource, _, name = address
    (obj,) = (
        each for each in objects if resource.startswith(each["kind"].lower()) and each["metadata"]["name"] == name
    )
    return obj


def corrected(objects: Sequence[Obj], correction: Correction) -> list[Obj]:
    objects = deepcopy(list(objects))
    obj = _object_at(objects, correction.address)
    for path, written in correction.values:
        value = written
        if isinstance(written, Derived):
            source = _object_at(objects, written.source.address)
            value = derive(value_at(source, written.source.path), written.derivation)
        parent: Any = obj
        for key in path[:-1]:
            parent = parent[key] if isinstance(key, int) else parent.setdefault(key, {})
        if value is None:
            del parent[path[-1]]
        elif isinstance(path[-1], int):
            parent[path[-1] : path[-1] + 1] = [value]
        else:
            parent[path[-1]] = value
    return objects


def typed_failure(world: World, command: str) -> Chain:
    output = run(world, f"{command}; sleep 1")
    failure = last_failure(view := view_of(world))
    assert failure, output
    return explain_failure(view, failure)


def text_of(chain: Chain) -> str:
    return " ".join([*(each.text for each in chain.clauses), chain.advice])


def corrections_of(chain: Chain) -> list[Correction]:
    return [each.mismatch.correction for each in chain.clauses if each.mismatch and each.mismatch.correction]


def manifest(kind: str, name: str, version: str = "v1", **fields: Any) -> Obj:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


def container(name: str, image: str, *mounts: Obj, env: dict[str, str] | None = None, **fields: Any) -> Obj:
    variables = [{"name": key, "value": value} for key, value in (env or {}).items()]
    return {"name": name, "image": image, "volumeMounts": list(mounts), "env": variables, **fields}


def script(name: str, line: str, *mounts: Obj) -> Obj:
    return container(name, "busybox", *mounts, command=["sh", "-c", line])


def mount(path: str, name: str = "v", **fields: Any) -> Obj:
    return {"name": name, "mountPath": path, **fields}


def app(*containers: Obj, name: str = "web", port: int = 80, target: int = 0, **spec: Any) -> list[Obj]:
    """Return a Service and its Pod."""
    pod = manifest("Pod", name, spec={"containers": list(containers), **spec})
    pod["metadata"]["labels"] = {"app": name}
    ports = [{"port": port, "targetPort": target or port}]
    return [manifest("Service", name, spec={"selector": {"app": name}, "ports": ports}), pod]


def config_map(name: str = "v", **data: str) -> Obj:
    return manifest("ConfigMap", name, data=data)


def from_map(name: str = "v", **fields: Any) -> Obj:
    return {"name": name, "configMap": {"name": name, **fields}}


def pages(data: dict[str, str], *mounts: Obj, image: str = NGINX, **fields: Any) -> list[Obj]:
    """Return a server with files from a ConfigMap."""
    return [config_map(**data), *app(container("web", image, *mounts), volumes=[from_map(**fields)])]


def nginx(server: str, *others: Obj, name: str = "web", files: dict[str, str] | None = None) -> list[Obj]:
    """Return nginx with one server block, and with `files` in /data."""
    conf = config_map(name, **{"default.conf": f"server {{\nlisten 80;\n{server}\n}}"})
    data = config_map(f"{name}-data", **files or {})
    own = container(name, NGINX, mount("/etc/nginx/conf.d", name), mount("/data", f"{name}-data"))
    return [conf, data, *app(own, *others, name=name, volumes=[from_map(name), from_map(f"{name}-data")])]


def shared(*writers: Obj, init: Sequence[Obj] = (), at: str = ROOT, **fields: Any) -> list[Obj]:
    """Return nginx with an emptyDir at its document root."""
    volumes = [
        {"name": name, "emptyDir": {}}
        for name in sorted({"v", *(one["name"] for each in (*writers, *init) for one in each["volumeMounts"])})
    ]
    return app(container("web", NGINX, mount(at), **fields), *writers, initContainers=list(init), volumes=volumes)


def described(description: str, name: str = "web", **fields: Any) -> list[Obj]:
    """Return a server of an image that a ConfigMap describes."""
    image = manifest("ConfigMap", f"image.{name}", data={"image.toml": f"ports = [80]\n{description}"})
    return [image, *app(container(name, f"acme.example/{name}:1", **fields), name=name)]


def ingress(path: str, **annotations: str) -> Obj:
    rule = {"path": path, "pathType": "Prefix", "backend": {"service": {"name": "web", "port": {"number": 80}}}}
    obj = manifest("Ingress", "site", "networking.k8s.io/v1", spec={"rules": [{"http": {"paths": [rule]}}]})
    obj["metadata"]["annotations"] = {
        f"nginx.ingress.kubernetes.io/{k.replace('_', '-')}": v for k, v in annotations.items()
    }
    return obj


def wordpress(host: str, password: str = "open-sesame") -> list[Obj]:
    account = {"MYSQL_USER": "wp", "MYSQL_PASSWORD": "open-sesame", "MYSQL_DATABASE": "wordpress"}
    database = app(container("db", "mysql:8.4", env={"MYSQL_ROOT_PASSWORD": "x", **account}), name="db", port=3306)
    env = {"WORDPRESS_DB_HOST": host, "WORDPRESS_DB_USER": "wp", "WORDPRESS_DB_PASSWORD": password}
    return [*database, *app(container("web", "wordpress:6", env=env))]
