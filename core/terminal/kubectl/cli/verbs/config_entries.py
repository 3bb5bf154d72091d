"""The subcommands of `kubectl config` that change clusters, users and single fields."""

import posixpath
from base64 import b64encode

from core.lib.kube.objects import Obj
from core.terminal.kubectl.cli.allowlist import CLUSTER_FLAGS, USER_FLAGS
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.contexts import FIELDS, PEM_FIELDS
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kubeconfig import SECTIONS, Kubeconfig

INSECURE = "insecure-skip-tls-verify"
NOTHING_TO_EMBED = {
    "clusters": "error: you must specify a --certificate-authority to embed",
    "users": "error: you must specify a --client-certificate or --client-key to embed",
}
CANNOT_DELETE = "error: cannot delete {kind} {name}, not in {path}"
BAD_PROPERTY = "error: unable to parse one or more field values of {name}"


async def with_files(files: Files, config: Kubeconfig, command: Command) -> Command:
    """Replace the paths in flags with the files' data for `--embed-certs`, and otherwise with the paths to store."""
    directory = posixpath.dirname(config.path)
    for flag in filter(command.value, PEM_FIELDS):
        path = files.absolute(command.value(flag))
        if command.has("embed-certs"):
            command = command.with_flags({flag: [b64encode(await files.read(path)).decode()]})
        else:
            command = command.with_flags({flag: [path.removeprefix(f"{directory}/")]})
    return command


async def flatten(files: Files, config: Kubeconfig) -> None:
    """Embed every file that the configuration names. Raises Failed."""
    for section, entries in config.sections.items():
        for name, entry in entries.items():
            for field in filter(entry.get, PEM_FIELDS):
                content = await files.read(config.resolve_path(section, name, str(entry.pop(field))))
                entry[f"{field}-data"] = b64encode(content).decode()


def set_entry(section: str, config: Kubeconfig, command: Command) -> str:
    """Create a cluster or a user, or change the fields that are given."""
    (name,) = command.names
    if command.has("embed-certs") and not any(map(command.value, PEM_FIELDS)):
        raise Failed(NOTHING_TO_EMBED[section])
    entry = dict(config.sections[section].get(name, {}))
    for flag in (*CLUSTER_FLAGS, *USER_FLAGS, "username", "password"):
        if flag in command.flags:
            entry |= _changes(command, flag)
    config.sections[section][name] = {field: value for field, value in entry.items() if value}
    return f'{SECTIONS[section].title()} "{name}" set.\n'


def delete_entry(section: str, config: Kubeconfig, command: Command) -> str:
    """Delete a cluster, a user or a context. As with kubectl, what refers to it keeps its name."""
    (name,) = command.names
    if config.sections[section].pop(name, None) is None:
        raise Failed(CANNOT_DELETE.format(kind=SECTIONS[section], name=name, path=config.path))
    return f"deleted {SECTIONS[section]} {name} from {config.path}\n"


def set_property(config: Kubeconfig, command: Command) -> str:
    """Run `set PROPERTY VALUE` or `unset PROPERTY`, for a property such as `users.NAME.token`."""
    path, *values = command.names
    section, _, rest = path.partition(".")
    name, _, field = rest.rpartition(".")
    entries = config.sections.get(section, {})
    if path == "current-context":
        config.current = "".join(values)
    elif not values and rest in entries:
        del entries[rest]
    elif not values and name in entries:
        entries[name].pop(field, None)
    elif values and section in SECTIONS and name and field in (*FIELDS, "cluster", "user", "namespace"):
        entries.setdefault(name, {})[field] = values[0] == "true" if field == INSECURE else values[0]
    else:
        raise Failed(BAD_PROPERTY.format(name=path))
    return f'Property "{path}" {"set" if values else "unset"}.\n'


def _changes(command: Command, flag: str) -> Obj:
    """A file, its data and skipping the verification exclude each other."""
    if flag == INSECURE and command.has(flag):
        return {flag: True, "certificate-authority": "", "certificate-authority-data": ""}
    if flag == INSECURE:
        return {flag: False}
    if flag not in PEM_FIELDS:
        return {flag: command.value(flag)}
    field = f"{flag}-data" if command.has("embed-certs") else flag
    return {flag: "", f"{flag}-data": "", INSECURE: False} | {field: command.value(flag)}
