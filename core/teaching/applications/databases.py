"""Supplies a database that the configuration names and that the input has no trace of, as when another chart installs it."""

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from core.analysis.references.hosts import service_key
from core.analysis.references.inference.application import Application, Variable, Workload
from core.analysis.references.inference.named_calls import named_calls
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.manifests import Document
from core.kubernetes.runtime.images import PullError, resolve
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, Obj
from core.lib.language import noted

SERVICE_NAME = re.compile(r"[a-z](?:[a-z0-9-]{0,61}[a-z0-9])?")
DATABASES_MAX = 8

SUPPLIED = noted("Service {name} is not in the input. The simulator runs {image} behind it.")


class Database(NamedTuple):
    """`words` are in the names of its images. `variable` lets it start without a password."""

    image: str
    words: str
    variable: tuple[str, str] | None = None


BY_PORT = {
    5432: Database("postgres:17", "postg|pg|timescale", ("POSTGRES_HOST_AUTH_METHOD", "trust")),
    3306: Database("mysql:8", "mysql|maria|percona", ("MYSQL_ALLOW_EMPTY_PASSWORD", "yes")),
    27017: Database("mongo:7", "mongo"),
    6379: Database("redis:7", "redis|valkey|keydb"),
}


class Call(NamedTuple):
    """A call to a Service that is missing. `login` has the server's variables for the account that the caller uses."""

    caller: Document
    service: Key
    port: int
    login: dict[str, str]


class _WithSecretHosts(Application):
    """Reads a host in a Secret like any other. Its placeholder has a domain only if the host is outside the cluster."""

    def variables(self, workload: Workload, container: Obj) -> dict[str, Variable]:
        variables = super().variables(workload, container)
        return {name: each._replace(is_secret=False) for name, each in variables.items()}


def add_databases(plan: Plan) -> None:
    """An invalid object can be the database or its Service, so an input that has one gets none."""
    if plan.invalid:
        return
    application = _WithSecretHosts([each.obj for each in plan.documents])
    images = " ".join(image for each in application.workloads if each.is_store for image in each.images)
    missing = {
        call.service: call
        for call in _missing_services(plan, application)
        if call.port in BY_PORT and not re.search(BY_PORT[call.port].words, images)
    }
    for caller, key, port, login in list(missing.values())[:DATABASES_MAX]:
        database = BY_PORT[port]
        cause = plan.assume(caller, "", SUPPLIED, name=key.name, image=database.image)
        metadata, labels = {"name": key.name, "namespace": key.namespace}, {"cluster-viz.dev/database": key.name}
        template = {"metadata": {"labels": labels}, "spec": {"containers": [_container(database, port, login)]}}
        deployment = {"selector": {"matchLabels": dict(labels)}, "template": template}
        plan.add(cause, "apps/v1", "Deployment", metadata, spec=deployment)
        spec = {"selector": dict(labels), "ports": [{"port": port}]}
        plan.documents.append(Document({"apiVersion": "v1", "kind": "Service", "metadata": {**metadata}, "spec": spec}))


def _missing_services(plan: Plan, application: Application) -> Iterator[Call]:
    """Yield each call of a stand-in to a name that resembles no Service, and that no workload has."""
    documents = {id(each.obj): each for each in plan.documents}
    callers = {id(each.obj): each for each in application.workloads if each.can_call}
    taken = {Key(each.namespace, each.name) for each in application.workloads}

    def missing_for(obj: Obj) -> Iterator[Call]:
        caller = callers[id(obj)]
        for container in caller.stand_ins:
            env = {name: each.value for name, each in application.variables(caller, container).items()}
            for edge in named_calls(application, caller, container):
                if edge.service is None and (address := edge.call.address(env)):
                    key = service_key(caller.namespace, address.host)
                    is_service = address.host.partition(".")[0] == key.name and all(map(SERVICE_NAME.fullmatch, key))
                    if is_service and key not in taken:
                        login = _login(container, env, edge.call.source)
                        yield Call(documents[id(obj)], key, address.port, login)

    yield from unreadable.chain_each(missing_for, [each.obj for each in callers.values()])


def _login(container: Obj, env: Mapping[str, str], host_variable: str) -> dict[str, str]:
    """Most stand-ins only connect. One that logs in to MySQL, as that of WordPress does, needs its account and database."""
    try:
        application = resolve(container["image"]).application
    except PullError:
        return {}
    variables = application.get("database", {})
    if variables.get("host") != host_variable:
        return {}
    user, password = env.get(variables["user"], ""), env.get(variables["password"], "")
    is_root = user in ("", "root")
    login = {"MYSQL_ROOT_PASSWORD": password} if is_root else {"MYSQL_USER": user, "MYSQL_PASSWORD": password}
    if name := application.get("database_name"):
        login["MYSQL_DATABASE"] = env.get(name["variable"]) or name["default"]
    return login


def _container(database: Database, port: int, login: Mapping[str, str]) -> Obj:
    variables = [database.variable] if database.variable else []
    env = [{"name": name, "value": value} for name, value in (*variables, *login.items())]
    return {"name": "database", "image": database.image, "ports": [{"containerPort": port}], "env": env}
