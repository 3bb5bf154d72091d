"""Shell lines that stage a lookup which passes over a near candidate, and the edit that a clause names."""

import json
from contextlib import closing
from dataclasses import replace
from typing import Any

from core.analysis.incidents.fixes.applying import perform
from core.analysis.incidents.fixes.operations import operation_for
from core.analysis.incidents.fixes.proposals.model import Proposal, edit_of
from core.analysis.references.inputs import Inputs
from core.analysis.why.answer import Clause, Correction
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import ADMIN, Request
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.traffic.clusters import view_of
from tests.support.world import World, played_once

NETWORKING, RBAC, GATEWAY_API = "networking.k8s.io/v1", "rbac.authorization.k8s.io/v1", "gateway.networking.k8s.io/v1"
BACKEND = {"service": {"name": "web", "port": {"number": 80}}}
INSTALL_GATEWAYS = "k apply -f /usr/share/addons/gateway-api.yaml; sleep 2"


@played_once
def cluster() -> World:
    """Return a cluster with the Service `web`, and the Pod `client`."""
    world = World("demo", members=1, workers=1)
    web = "k create deploy web --image=nginx:1.27; k expose deploy web --port 80"
    return staged(world, web, "k run client --image=curlimages/curl --command -- sleep 1d")


def run(world: World, line: str) -> Any:
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        return shell.run(f'k() {{ kubectl "$@"; }}; {line}')


def staged(world: World, *lines: str, seconds: int = 10) -> World:
    result = run(world, "; ".join(["set -e", *lines, f"sleep {seconds}"]))
    assert result.status == 0, result.output
    return world


def create(version: str, kind: str, name: str, namespace: str = "default", **fields: Any) -> str:
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}
    return f"echo '{json.dumps(manifest)}' | k create -n {namespace} -f -"


def deployment(name: str, image: str, pod: Any = None, kind: str = "Deployment", **container: Any) -> str:
    labels, spec = {"app": name}, {"containers": [{"name": name, "image": image, **container}], **(pod or {})}
    template = {"metadata": {"labels": labels}, "spec": spec}
    return create("apps/v1", kind, name, spec={"selector": {"matchLabels": labels}, "template": template})


def env(**values: str) -> list[Any]:
    """Return entries of `env`. A value `NAME/KEY` comes from a Secret."""
    entries: list[Any] = []
    for name, value in values.items():
        secret, slash, key = value.partition("/")
        source = {"valueFrom": {"secretKeyRef": {"name": secret, "key": key}}} if slash else {"value": value}
        entries.append({"name": name, **source})
    return entries


def paths(path: str = "/", kind: str = "Prefix") -> Any:
    return {"http": {"paths": [{"path": path, "pathType": kind, "backend": BACKEND}]}}


def ingress(*rules: Any, name: str = "x", **spec: Any) -> str:
    return create(NETWORKING, "Ingress", name, spec={"rules": rules, **spec})


def gateway(namespace: str = "default", **listener: Any) -> str:
    spec = {"gatewayClassName": "simulated", "listeners": [{"name": "a", "port": 80, "protocol": "HTTP", **listener}]}
    return f"{INSTALL_GATEWAYS}; {create(GATEWAY_API, 'Gateway', 'x', namespace, spec=spec)}"


def route(*rules: Any, **spec: Any) -> str:
    rules = rules or ({"backendRefs": [{"name": "web", "port": 80}]},)
    return create(GATEWAY_API, "HTTPRoute", "x", spec={"parentRefs": [{"name": "x"}], "rules": rules} | spec)


def policy(name: str = "x", app: str = "web", **spec: Any) -> str:
    return create(NETWORKING, "NetworkPolicy", name, spec={"podSelector": {"matchLabels": {"app": app}}, **spec})


def role(resources: str, group: str = "", verbs: str = "get list", kind: str = "Role") -> str:
    return create(
        RBAC, kind, "r", rules=[{"apiGroups": [group], "resources": resources.split(), "verbs": verbs.split()}]
    )


def binding(subject: str = "--serviceaccount default:app") -> str:
    return f"k create rolebinding b --role r {subject}"


def registry_secret(server: str, options: str = "") -> str:
    login = "--docker-username ann --docker-password hunter2"
    return f"k create secret docker-registry regcred --docker-server {server} {login} {options}"


def text_of(*clauses: Clause) -> str:
    return " ".join(f"{each.text} {each.mismatch.advice if each.mismatch else ''}" for each in clauses)


def corrections_of(*clauses: Clause) -> list[Correction]:
    return [each.mismatch.correction for each in clauses if each.mismatch and each.mismatch.correction]


def correct(world: World, correction: Correction) -> None:
    """Make the edit as the search for a fix does."""
    inputs = Inputs(view_of(world), None, reads_nodes=False)
    edit = edit_of(inputs, Proposal(correction.address, dict(correction.values)))
    assert edit is not None

    def execute(request: Request) -> Any:
        (response,) = world.host.transport.execute([replace(request, user=ADMIN)])
        if isinstance(response, ApiError):
            raise response
        return response

    perform(operation_for(edit, execute), execute)
