"""Notices about variables that a container does not get, or that its server does not read."""

import re
from collections import Counter
from collections.abc import Iterator

from core.analysis.references.inputs import PODS
from core.analysis.references.model import Field
from core.analysis.references.names import CONFIGMAPS, used_by
from core.analysis.why.answer import Clause
from core.analysis.why.databases import SERVERS, ignored_clause, running_containers
from core.analysis.why.mismatches import editable_field, field_text, path_text, with_correction, wrong_field
from core.analysis.why.notices.model import Notice, NoticeKind
from core.analysis.why.notices.templates import Server, Template, contains, servers_of, templates_of
from core.analysis.why.variables import Environment, Variable, environment_of, misnamed_clause, misnamed_variables
from core.analysis.why.view import View
from core.kubernetes.kubelet.environment import REFERENCE
from core.lib.kube.objects import Obj
from core.lib.kube.pods import is_ready
from core.lib.language import marked, tr
from core.linux.programs.servers.databases import INIT_SCRIPTS

OVERRIDDEN = marked("The container {container} does not get {name} from {source}, because {later} sets it again")
UNEXPANDED = marked(
    "In the container {container}, {name} keeps the text $({other}), because {other} is defined only after it"
)


def unread_variables(view: View) -> Iterator[Notice]:
    """Yield the entries of `env` that misname a variable of their image. Other programs can share an `envFrom`."""
    for template in templates_of(view):
        for server in template.servers():
            environment = _environment(view, server)
            for variable, meant in misnamed_variables(environment, server.image.application):
                if variable.is_in_env and not _may_be_read(server, variable):
                    clause = misnamed_clause(view, environment, variable, meant)
                    yield Notice(NoticeKind.UNREAD_VARIABLE, template.panel, clause)


def _environment(view: View, server: Server) -> Environment:
    return environment_of(view, server.template.source, ("spec", "containers", server.position), server.container)


def _may_be_read(server: Server, variable: Variable) -> bool:
    """A probe, an argument, another variable or a mounted script can use any name."""
    has_scripts = any(contains(INIT_SCRIPTS, each["mountPath"]) for each in server.mounts)
    return has_scripts or bool(re.search(rf"\$[({{]?{re.escape(variable.name)}\b", str(server.container)))


def late_variables(view: View) -> Iterator[Notice]:
    """Yield the variables that an SQL server has got only after it initialized its data directory.

    A server reads its accounts when it starts, so they change only together with the status of its Pod.
    """
    for server in (each for each in servers_of(view) if each.image.program in SERVERS):
        pod = _ready_pod(view, server.template)
        for running in running_containers(view, pod) if pod else ():
            is_own = running.is_database and running.environment.container["name"] == server.container["name"]
            for name in running.ignored if is_own else ():
                yield Notice(NoticeKind.LATE_VARIABLE, server.template.panel, ignored_clause(view, running, name))


def _ready_pod(view: View, template: Template) -> Obj | None:
    root = template.source.root
    pods = filter(is_ready, template.labeled_pods(view))
    return next((pod for pod in pods if editable_field(view, Field.of(PODS, pod)).address == root.address), None)


def overridden_variables(view: View) -> Iterator[Notice]:
    """Yield the entries of `env` that a later one overrides, and such keys of an object that nothing else uses.

    In a chart, a later entry is the usual way to replace a default.
    """
    templates = templates_of(view)
    uses = Counter(
        (each.source.root.namespace, name.rstrip("?")) for each in templates for name in used_by(each.source.pod)
    )
    for template, environment in _environments(view, [each for each in templates if not each.is_from_chart]):
        last = {each.name: each for each in environment.variables}
        for variable in (each for each in environment.variables if last[each.name] is not each):
            key, later = variable.key, last[variable.name]
            is_only_user = key and uses[key.namespace, f"{key.resource}/{key.name}"] == 1
            is_private = variable.is_in_env or (is_only_user and len(list(template.source.containers())) == 1)
            if is_private and _is_lost(view, environment, variable, later):
                yield Notice(
                    NoticeKind.OVERRIDDEN_VARIABLE, template.panel, _overridden(view, environment, variable, later)
                )


def _is_lost(view: View, environment: Environment, variable: Variable, later: Variable) -> bool:
    """An optional entry leaves the earlier value as a default, and `$(NAME)` passes it on."""
    is_optional = any(each.get("optional") for each in (later.entry.get("valueFrom") or {}).values())
    between = environment.variables[environment.variables.index(variable) + 1 : environment.variables.index(later) + 1]
    is_passed_on = any(f"$({variable.name})" in each.entry.get("value", "") for each in between)
    return not (is_optional or is_passed_on) and _public_value(view, variable) != _public_value(view, later)


def _public_value(view: View, variable: Variable) -> object:
    """Return a variable's value, or where it comes from if that is no ConfigMap."""
    key = variable.key
    if key and key.resource == CONFIGMAPS:
        return ((view.objects.get(*key.address) or {}).get("data") or {}).get(key.path[-1])
    return key or variable.entry.get("valueFrom") or variable.entry.get("value", "")


def _overridden(view: View, environment: Environment, variable: Variable, later: Variable) -> Clause:
    source, winner = (path_text(each.field.path[-2:]) for each in (variable, later))
    if variable.key:
        source = field_text(view, variable.key._replace(path=()))
    text = tr(OVERRIDDEN, container=environment.container["name"], name=variable.name, source=source, later=winner)
    advice = tr("Remove the one that you do not want. The last entry wins, and env overrides envFrom.")
    return wrong_field(view, text, advice, later.field, variable.field, *filter(None, [variable.key]))


def unexpanded_variables(view: View) -> Iterator[Notice]:
    """Yield the values with `$(NAME)` for a variable that only a later entry defines."""
    for template, environment in _environments(view, templates_of(view)):
        first = {each.name: number for number, each in reversed(list(enumerate(environment.variables)))}
        for number, variable in enumerate(environment.variables):
            later = [name for name in REFERENCE.findall(variable.entry.get("value", "")) if first.get(name, 0) > number]
            if later:
                other = environment.variables[max(map(first.__getitem__, later))]
                yield Notice(
                    NoticeKind.UNEXPANDED_VARIABLE, template.panel, _unexpanded(view, environment, variable, other)
                )


def _unexpanded(view: View, environment: Environment, variable: Variable, other: Variable) -> Clause:
    names = {"container": environment.container["name"], "name": variable.name, "other": other.name}
    clause = wrong_field(view, tr(UNEXPANDED, **names), tr("Move {name} below {other}.", **names), variable.field)
    entries = list(environment.container["env"])
    entries.insert(int(other.field.path[-1]), entries.pop(int(variable.field.path[-1])))
    return with_correction(clause, variable.field._replace(path=variable.field.path[:-1]), entries)


def _environments(view: View, templates: list[Template]) -> Iterator[tuple[Template, Environment]]:
    for template in templates:
        for path, container in template.source.containers():
            yield template, environment_of(view, template.source, path, container)
