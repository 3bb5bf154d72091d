"""The account or database that a refused login was meant for, and the variable that misses it."""

import re
from collections.abc import Iterator
from itertools import product

from core.analysis.why.answer import Clause
from core.analysis.why.calls.encodings import LINE_BREAK, badly_encoded
from core.analysis.why.corrections.derived import Derivation, Derived
from core.analysis.why.databases import Running, ignored_clause, running_containers
from core.analysis.why.mismatches import editable_field, field_text, with_correction, wrong_field
from core.analysis.why.request_paths import pods_of
from core.analysis.why.variables import misnamed_clause, misnamed_variables
from core.analysis.why.view import View
from core.lib.kube.failed_calls import Cause, FailedCall
from core.lib.kube.objects import Obj, key_of
from core.lib.language import marked, tr
from core.linux.network.dns_misses import service_key
from core.linux.programs.servers.logins import variable_for

PARTS: dict[str, str] = {
    Cause.NO_SUCH_USER: "USER",
    Cause.NO_SUCH_DATABASE: "DATABASE",
    Cause.WRONG_PASSWORD: "PASSWORD",
}
PASSWORD = re.compile(r"(PASSWORD|PASSWD|(?<![A-Z])(PASS|PWD?))$")
FOR_DATABASE = re.compile(r"^(PG|PASS)|(?<![A-Z])(DB|DATABASE|MYSQL|MARIADB|POSTGRES)")
NOT_CREATED = {
    "USER": marked("{server} does not set {name}, so it has created only the user root"),
    "DATABASE": marked("{server} does not set {name}, so it has created no database"),
    "PASSWORD": marked("{server} does not set {name}"),
}
CREATE = marked("Set {name} for {server}. The server reads it only while its data directory is empty.")
CREATE_USER = marked(
    "Set MYSQL_USER and MYSQL_PASSWORD for {server}, which reads them only while its data directory is empty, "
    "or log in as root."
)
LITERAL = marked("{server} has {name}={value}")
STORED = marked("{server} takes {name} from {source}")
WHITESPACE = marked("The two passwords differ only in a line break or a space at the end")
USE = marked("Give {variable} the same value as the server's {name}.")


def near_login(view: View, call: FailedCall, caller: Obj) -> Clause | None:
    """Compare the client's variable `call.verb` with the server's. A client without one, such as psql, has no values."""
    containers = (each for pod in _servers(view, call, caller) for each in running_containers(view, pod))
    server = next((each for each in containers if each.is_database), None)
    client = next(
        (each for each in running_containers(view, caller) if call.verb and "database" in each.application), None
    )
    if client:
        for variable, meant in misnamed_variables(client.environment, client.application):
            if meant == call.verb:
                return misnamed_clause(view, client.environment, variable, meant)
    if server is None:
        return None
    part = PARTS[call.cause]
    if client is None:
        changed = (name for name in server.ignored if name.endswith(part))
        return next((ignored_clause(view, server, name) for name in changed), None) or _of_plain_client(
            view, caller, server, part
        )
    if part == "PASSWORD" and client.values.get(client.application["database"]["user"], "root") == "root":
        part = "ROOT_PASSWORD"
    return _compared(view, client, call.verb, server, part)


def _of_plain_client(view: View, caller: Obj, server: Running, part: str) -> Clause | None:
    """A client such as psql can take its login from any variable. PostgreSQL reads only the first line of its own."""
    is_postgres = server.application["program"] == "postgres"
    names = [variable_for(server.values, each, is_postgres=is_postgres) for each in (part, f"ROOT_{part}")]
    for client, name in product(running_containers(view, caller), filter(server.values.get, names)):
        meant = server.values[name].partition("\n")[0] if is_postgres else server.values[name]
        if meant in client.values.values():
            continue
        for variable in client.environment.variables:
            if clause := _encoding_clause(view, client, variable.name, server, name, meant):
                return clause
    return _with_line_break(view, server) or (_only_password(view, caller, server) if part == "PASSWORD" else None)


def _only_password(view: View, caller: Obj, server: Running) -> Clause | None:
    """Compare the client's only password variable with the server's, if the server has only one too."""
    own, theirs = (
        [
            (one, name)
            for one in containers
            for name in one.values
            if PASSWORD.search(name) and one.environment.last(name)
        ]
        for containers in (list(running_containers(view, caller)), [server])
    )
    if len(own) != 1 or len(theirs) != 1 or own[0][0].is_database:
        return None
    ((client, variable),), ((_, name),) = own, theirs
    container = client.environment.container
    command = " ".join([*(container.get("command") or ()), *(container.get("args") or ())])
    if variable not in command and not FOR_DATABASE.search(variable):  # it can be for another server
        return None
    return _difference(view, client, variable, server, name, "PASSWORD")


def _encoding_clause(
    view: View, client: Running, variable: str, server: Running, name: str, meant: str
) -> Clause | None:
    own = badly_encoded(view, client, variable, meant)
    return own or badly_encoded(view, server, name, client.values.get(variable, ""))


def _with_line_break(view: View, server: Running) -> Clause | None:
    """PostgreSQL reads only the first line of its password."""
    for part in ("ROOT_PASSWORD", "PASSWORD") if server.application["program"] != "postgres" else ():
        variable = server.environment.last(variable_for(server.values, part))
        if variable and server.values.get(variable.name, "").endswith("\n"):
            text = tr(LINE_BREAK, server=server.name, name=variable.name)
            advice = tr("Encode the password with echo -n, and let the server initialize an empty data directory.")
            return wrong_field(view, text, advice, variable.key or variable.field, variable.field)
    return None


def _servers(view: View, call: FailedCall, caller: Obj) -> Iterator[Obj]:
    """A host is a Service, or `POD.SERVICE`."""
    for host in (call.target, call.target.partition(".")[2]):
        key = service_key(host, key_of(caller).namespace) if host else None
        if key and (service := view.objects.get("services", *key)):
            yield from pods_of(view, service)[:1]


def _compared(view: View, client: Running, variable: str, server: Running, part: str) -> Clause | None:
    name = variable_for(server.values, part)
    if name in server.ignored:
        return ignored_clause(view, server, name)
    if name not in server.values:
        return _not_created(view, client, variable, server, part)
    return _difference(view, client, variable, server, name, part)


def _difference(view: View, client: Running, variable: str, server: Running, name: str, part: str) -> Clause | None:
    own, theirs = client.environment.last(variable), server.environment.last(name)
    if theirs is None or client.values.get(variable) == server.values[name]:
        return None
    if encoding := _encoding_clause(view, client, variable, server, name, server.values[name]):
        return encoding
    if part == "USER" and _has_only_root_password(client, server):
        return _as_root(view, client, variable, server)
    names = {"server": server.name, "name": name, "variable": variable}
    is_password, literal = part.endswith("PASSWORD"), theirs.entry.get("value", "")
    field = (own.key if own else None) or client.environment.place_of(variable)
    others = theirs.field, *filter(None, [theirs.key])
    if is_password and client.values.get(variable, "").strip() == server.values[name].strip():
        advice = tr("Use exactly the same value. To encode it without a line break, run echo -n.")
        return wrong_field(view, tr(WHITESPACE), advice, field, *others)
    if literal and not is_password:
        text = tr(LITERAL, value=literal, **names)
    else:
        text = tr(STORED, source=field_text(view, theirs.key or editable_field(view, theirs.field)), **names)
    clause = wrong_field(view, text, tr(USE, **names), field._replace(value=variable), *others)
    is_neighbor = theirs.field.namespace == field.namespace  # another namespace may not be meant to have the password
    if is_password and is_neighbor and literal and "$(" not in literal and own and own.entry.get("value"):
        source = theirs.field._replace(path=(*theirs.field.path, "value"))
        target = own.field._replace(path=(*own.field.path, "value"))
        return with_correction(clause, target, Derived(source, Derivation.COPY))
    is_reachable = theirs.key.namespace == field.namespace if theirs.key else not is_password and "$(" not in literal
    has_other_source = own and own.key and not (theirs.key and theirs.key.address == own.key.address)
    if not is_reachable or (has_other_source and not is_password):  # the client's own key may be what is wrong
        return clause
    return with_correction(clause, client.environment.place_of(variable), theirs.entry | {"name": variable})


def _not_created(view: View, client: Running, variable: str, server: Running, part: str) -> Clause | None:
    name = variable_for(server.values, part)
    for written, meant in misnamed_variables(server.environment, server.application):
        if meant.partition("_")[2] == part:
            return misnamed_clause(view, server.environment, written, meant)
    if part not in NOT_CREATED:
        return None
    names, field = {"server": server.name, "name": name}, server.environment.place_of(name)
    advice = tr(CREATE_USER if part == "USER" else CREATE, **names)
    clause = wrong_field(view, tr(NOT_CREATED[part], **names), advice, field._replace(value=name))
    own, password = client.environment.last(variable), client.values.get(client.application["database"]["password"])
    has_same_password = password and password == server.values.get(variable_for(server.values, "PASSWORD"))
    if own is None and part == "DATABASE":
        return with_correction(clause, field, {"name": name, "value": client.application["database_name"]["default"]})
    if part == "USER" and _has_only_root_password(client, server):
        root = _as_root(view, client, variable, server)
        return root._replace(text=f"{clause.text} {root.text}")
    is_copyable = own and (own.key.namespace == field.namespace if own.key else part != "PASSWORD")
    if own and is_copyable and (part != "USER" or has_same_password):
        return with_correction(clause, field, own.entry | {"name": name})
    return clause


def _has_only_root_password(client: Running, server: Running) -> bool:
    password = client.values.get(client.application["database"]["password"])
    root, user = (server.values.get(variable_for(server.values, part)) for part in ("ROOT_PASSWORD", "PASSWORD"))
    return bool(password) and password == root != user


def _as_root(view: View, client: Running, variable: str, server: Running) -> Clause:
    field, own = client.environment.place_of(variable), client.environment.last(variable)
    text = tr("The password of {client} is that of the user root on {server}", client=client.name, server=server.name)
    clause = wrong_field(view, text, tr("Set {variable} to root.", variable=variable), field._replace(value=variable))
    return clause if own and own.key else with_correction(clause, field, {"name": variable, "value": "root"})
