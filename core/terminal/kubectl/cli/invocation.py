"""The input of a built-in verb, and the kinds of output that it can yield."""

import re
from collections.abc import Awaitable, Callable, Generator, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from core.lib.apimachinery.templates.govalues import quote
from core.lib.kube.errors import ApiError, BadRequest, Forbidden, Invalid, NotConnected, NotFound
from core.lib.kube.go.duration import parse_duration
from core.lib.kube.missing_kinds import notice_for_name
from core.lib.kube.objects import Obj
from core.lib.kube.registry import Registry
from core.lib.kube.resources import Resource
from core.lib.kube.streams import Open
from core.lib.language import marked, tr, translate_noted
from core.terminal.kubectl.cli.grammar import Command
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.manifest.decoding import decode_file
from core.terminal.kubectl.manifest.documents import Document, Parsed
from core.terminal.kubectl.manifest.kind_hints import hint_for
from core.terminal.kubectl.object_actions import place
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.target import Target

Step = Callable[[Process, Open], Awaitable[None]]
"""Work that needs the workstation's streams, files or ports. What it raises is raised inside the verb."""
Output = Generator[str | Step | None]
"""A verb yields text to print, a Step to run, or None to wait for a change in the cluster."""
Verb = Callable[["Invocation"], Output]

NO_KIND = 'error: the server doesn\'t have a resource type "{word}"'
NO_NAME = "error: resource(s) were provided, but no name was specified"
NAME_AND_SELECTOR = "error: name cannot be provided when a selector is specified"
NAME_EVERYWHERE = "error: a resource cannot be retrieved by name across all namespaces"
MIXED_FORMS = (
    "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name "
    "form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
)
FILES_AND_NAMES = (
    "error: when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well"
)
OTHER_NAMESPACE = (
    'error: the namespace from the provided object "{own}" does not match the namespace "{given}". You must pass '
    "'--namespace={own}' to perform this operation."
)
BAD_VALUE = 'error: invalid argument "{value}" for "--{flag}" flag: {why}'
BAD_SELECTOR = (
    'Unable to find "{row.group}/{row.version}, Resource={row.plural}" that match label selector {labels}, '
    "field selector {fields}: {why}"
)
NO_MAPPING = (
    'error: resource mapping not found for name: "{name}" namespace: "{namespace}" from "{path}": {why}\n'
    "ensure CRDs are installed first"
)
NEEDS_KIND = marked("error: you must specify a resource: kubectl {verb} TYPE NAME, or TYPE/NAME")
NO_MANIFEST = "error: must specify one of -f and -k"
SEE_HELP = "\nSee 'kubectl {name} -h' for help and examples"
TIMED_OUT = "error: timed out waiting for the condition"
VALIDATING = ("apply", "create", "replace")
INTEGER = re.compile(r"[-+]?[0-9]{1,18}")


class Failed(Exception):
    """The command ends with this text on standard error, as kubectl prints it, and with this exit status."""

    def __init__(self, message: str, status: int = 1) -> None:
        super().__init__(message)
        self.status = status


class TemplateFailed(Failed):
    """A JSONPath or a Go template could not be parsed or executed."""


class UsageError(Failed):
    """A wrong combination of arguments. kubectl adds a pointer to the help of the command `name`."""

    def __init__(self, name: str, message: str) -> None:
        super().__init__(message + SEE_HELP.format(name=name))


class Notice(str):
    """A piece of output for standard error, such as a warning."""

    __slots__ = ()


class ErrorNotice(Notice):
    """An error after which the command continues, and then exits with status 1."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Invocation:
    """One run of a built-in verb. `client` sends requests as the terminal's user."""

    client: Client
    command: Command

    @property
    def namespace(self) -> str:
        """The namespace of the command, or an empty string for all namespaces."""
        if self.command.has("all-namespaces"):
            return ""
        return self.command.value("namespace") or self.command.default_namespace

    @property
    def selection(self) -> dict[str, str]:
        """The options of a list request."""
        options = {
            "labelSelector": self.command.value("selector"),
            "fieldSelector": self.command.value("field-selector"),
        }
        return {name: value for name, value in options.items() if value}

    @property
    def nothing_found(self) -> Notice:
        """What kubectl reports for an empty list."""
        scope = f" in {self.namespace} namespace." if self.namespace else ""
        return Notice(f"No resources found{scope}\n")

    def with_names(self, names: Iterable[str]) -> Invocation:
        """Return a copy with other positional arguments."""
        return Invocation(self.client, replace(self.command, names=tuple(names)))

    def with_flag(self, flag: str, value: str) -> Invocation:
        """Return a copy in which a flag has the value."""
        return Invocation(self.client, replace(self.command, flags={**self.command.flags, flag: (value,)}))

    def values(self, flag: str) -> list[str]:
        """Return the values of a flag that can be repeated and can hold a comma-separated list."""
        return [value for given in self.command.flags.get(flag, ()) for value in given.split(",") if value]

    def integer(self, flag: str, default: int) -> int:
        """Return the value of a numeric flag. Raises Failed."""
        value = self.command.value(flag, str(default))
        if not INTEGER.fullmatch(value):
            why = f'strconv.ParseInt: parsing "{value}": invalid syntax'
            raise Failed(BAD_VALUE.format(value=value, flag=flag, why=why))
        return int(value)

    def seconds(self, flag: str, default: str = "0") -> float:
        """Return the value of a duration flag. Raises Failed."""
        value = self.command.value(flag, default)
        try:
            return parse_duration(value)
        except ValueError as error:
            raise Failed(BAD_VALUE.format(value=value, flag=flag, why=error)) from None

    def timer(self, seconds: float) -> Callable[[], bool]:
        """Return a function that reports whether the time has passed on the cluster's clock."""
        end = self.client.with_current_clock().clock.cluster_time + seconds
        return lambda: self.client.with_current_clock().clock.cluster_time >= end

    def namespace_of(self, row: Resource) -> str:
        """Return the namespace in which the command looks for objects of a kind."""
        return self.namespace if row.namespaced else ""

    def rows(self) -> list[tuple[Resource, tuple[str, ...]]]:
        """Parse `pods`, `pods web-1 web-2`, `pod/web-1 svc/web`, `deploy,svc` or `all`. Raises Failed."""
        words = self.command.names
        if not words:
            raise Failed(tr(NEEDS_KIND, verb=self.command.verb))
        registry = self.client.registry
        rows: list[tuple[Resource, tuple[str, ...]]]
        if any("/" in word for word in words):
            if not all("/" in word for word in words):
                raise Failed(MIXED_FORMS)
            rows = [(kind_of(kind, registry), (name,)) for kind, _, name in (word.partition("/") for word in words)]
        else:
            rows = [(row, words[1:]) for kind in words[0].split(",") for row in kinds_of(kind, registry)]
        if rows[0][1] and (self.selection or self.command.has("all")):
            raise Failed(NAME_AND_SELECTOR)
        if any(row.namespaced and names and not self.namespace for row, names in rows):
            raise Failed(NAME_EVERYWHERE)
        return rows

    def targets(self) -> list[Target]:
        """Return the objects that the command names, selects or has in its manifests. Raises Failed, ApiError."""
        if "filename" in self.command.flags:
            return [self.target_of(document) for _, document in self.documents()]
        found: list[Target] = []
        for row, names in self.rows():
            if names:
                found += (Target(row, self.namespace_of(row), name) for name in names)
            elif self.selection or self.command.has("all"):
                found += (Target.of(row, obj) for obj in self.listed(row))
            else:
                raise Failed(NO_NAME)
        return found

    def documents(self) -> list[tuple[str, Document]]:
        """Return the objects of `-f`, each with the name of its file. Raises Failed."""
        found, errors = self.mapped_documents()
        raise_all(errors)
        return found

    def mapped_documents(self) -> tuple[list[tuple[str, Document]], list[Exception]]:
        """Return the objects of `-f` whose kinds the cluster serves, and an error for each of the others. Raises Failed.

        Like kubectl, it looks up all kinds first, so a definition does not count for the objects of the same command.
        Without `apiVersion`, it looks in the core group.
        """
        command = self.command
        if "filename" not in command.flags or command.text is None:
            raise Failed(NO_MANIFEST)
        if command.names:
            raise Failed(FILES_AND_NAMES)
        registry = self.client.registry
        found: list[tuple[str, Document]] = []
        errors: list[Exception] = []
        validates = command.verb in VALIDATING and command.value("validate") not in ("false", "ignore")
        for name, text in command.manifests or (("-", command.text),):
            path = "STDIN" if name == "-" else name
            for each in decode_file(path, text, validates=validates):
                if isinstance(each, str):
                    errors.append(Failed(each))
                elif row := registry.find_by_kind(each.kind[0] or "v1", each.kind[1]):
                    found.append((path, Document(each.obj | {"apiVersion": row.api_version}, row, each.spot)))
                else:
                    errors.append(_unmapped(path, each))
        return found, errors

    def target_of(self, document: Document) -> Target:
        """Return where an object of a manifest belongs. Raises Failed if it contradicts `--namespace`."""
        own, name = _namespace_and_name(document.obj)
        given = self.command.value("namespace")
        if document.row.namespaced and own and given and own != given:
            raise Failed(OTHER_NAMESPACE.format(own=own, given=given))
        return Target(document.row, own or self.namespace if document.row.namespaced else "", name)

    def listed(self, row: Resource) -> list[Obj]:
        """Return the selected objects of one kind. Raises ApiError."""
        try:
            items = self.client.ask("list", row, self.namespace_of(row), options=self.selection)["items"]
        except BadRequest as error:
            labels, fields = (quote(self.command.value(flag)) for flag in ("selector", "field-selector"))
            raise BadRequest(BAD_SELECTOR.format(row=row, labels=labels, fields=fields, why=error.message)) from None
        return [{"apiVersion": row.api_version, "kind": row.kind, **item} for item in items]

    def get(self, target: Target) -> Obj:
        """Return an object, or the part of it that `--subresource` names. Do not change it. Raises ApiError."""
        try:
            found = self.client.ask("get", *place(target), subresource=self.command.value("subresource"))
        except NotFound:
            if target.namespace not in ("", "default"):  # kubectl reports a missing namespace instead
                with suppress(Forbidden):
                    self.client.ask("get", "namespaces", "", target.namespace)
            raise
        return {"apiVersion": target.row.api_version, "kind": target.row.kind, **found}

    def for_each(self, action: Callable[[Invocation, Target], Output]) -> Output:
        """Run an action on each target, and report all failures at the end. Raises Failed, ApiError."""
        errors: list[Exception] = []
        for target in self.targets():
            try:
                yield from action(self, target)
            except (Failed, ApiError) as error:
                errors.append(error)
        raise_all(errors)


def _namespace_and_name(obj: Obj) -> list[str]:
    meta = obj.get("metadata")
    return [str(meta.get(key) or "") if isinstance(meta, dict) else "" for key in ("namespace", "name")]


def _unmapped(path: str, parsed: Parsed) -> Failed:
    namespace, name = _namespace_and_name(parsed.obj)
    message = NO_MAPPING.format(name=name, namespace=namespace, path=path, why=parsed.unknown_kind.message)
    hint = hint_for(*parsed.kind)
    return Failed(f"{message}\ncluster-viz: {translate_noted(hint)}" if hint else message)


def kinds_of(word: str, registry: Registry) -> list[Resource]:
    """Return the kinds of a category such as `all`, or else the one with that name. Raises Failed."""
    rows = {row.title: row for row in reversed(registry.served) if word in row.categories and not row.stored_as}
    return list(reversed(rows.values())) or [kind_of(word, registry)]


def kind_of(word: str, registry: Registry) -> Resource:
    """Look up `po`, `pod`, `Pods`, `deployments.apps` or `deployments.v1.apps`. Raises Failed."""
    name, _, tail = word.lower().partition(".")
    for row in registry.served:
        is_named = name in (row.plural, row.singular, row.kind.lower(), *row.short_names)
        if is_named and tail in ("", row.group, row.group.partition(".")[0], f"{row.version}.{row.group}"):
            return row
    message, notice = NO_KIND.format(word=word), notice_for_name(word)
    raise Failed(f"{message}\ncluster-viz: {translate_noted(notice)}" if notice else message)


def raise_all(errors: Sequence[Exception]) -> None:
    """Raise the only error, or one Failed with a line for each."""
    if len(errors) == 1:
        raise errors[0]
    if errors:
        lines = (_from_server(error) if isinstance(error, ApiError) else str(error) for error in errors)
        raise Failed("\n".join(line.removeprefix("error: ") for line in lines))


def error_text(error: Exception) -> str:
    """Format a failure as kubectl prints it."""
    match error:
        case Invalid(details={"causes": [_, *more] as causes} as details):
            lines = dict.fromkeys(f"{cause.get('field', '')}: {cause['message']}" for cause in causes)
            reasons = "".join(f"\n* {line}" for line in lines) if more else next(iter(lines))
            if not details.get("kind") and not details.get("name"):
                return f"The request is invalid: {reasons}"
            return f'The {details.get("kind", "")} "{details.get("name", "")}" is invalid: {reasons}'
        case Invalid():
            return f"The request is invalid: {error.message}"
        case ApiError():
            return _from_server(error)
        case Refused():
            return f"error: {error}"
    return str(error)


def _from_server(error: ApiError) -> str:
    if isinstance(error, NotConnected):
        return error.symptom
    return f"Error from server{f' ({error.reason})' if error.reason else ''}: {error.message}"
