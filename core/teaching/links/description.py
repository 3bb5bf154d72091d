"""Parses a cluster description: an optional YAML document of settings, followed by manifests.

    workers: 2
    view: application
    script: |
      > kill node/worker-1
    ---
    apiVersion: apps/v1
    kind: Deployment
    ...

The script has the language of set-ups (`core.teaching.scripts.script`).
"""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from core.lib.apimachinery.pasting import yaml_mistake
from core.lib.apimachinery.yamlstream import pieces
from core.lib.kube.cluster_options import OPTION_HELP, BadCluster, parse_options
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.simulator.engine.creation.beginning import Beginning
from core.simulator.engine.files import normalize_text
from core.simulator.engine.lifecycle.shape import check_shape
from core.teaching.links.limits import check_size, check_workers
from core.teaching.parsing.problems import BadLab
from core.teaching.scripts.script import Script, read_script
from core.terminal.kubectl.manifest.documents import Document, InvalidManifest, decode_document, read, syntax_error
from core.terminal.kubectl.manifest.positions import Position, positions_of

FILE = "cluster.yaml"  # the name of the text, in errors and as a download
COMMANDS_MAX = 200
VIEWS = ("overview", "components", "internals", "application", "traffic", "connections", "permissions", "text")
BUILT_IN_NAMESPACES = ("default", "kube-system", "kube-public", "kube-node-lease")
DEFAULTS: dict[str, Any] = {
    "members": 3,
    "workers": 3,
    "profile": "classroom",
    "layout": "managed",
    "seed": 1,
    "without": [],
    "view": "",
    "placement": {},
    "script": "",
}
"""Each setting has the type of its default."""

DISCARDED_SETTING = "leniencies"  # in links of 0.6.0, which are stored data

UNKNOWN_SETTING = noted("unknown setting {name!r}; remove it, or use a version that has it. Choose from: {names}")
WRONG_TYPE = {
    int: noted("the setting {name!r} must be an integer, without quotation marks"),
    str: noted("the setting {name!r} must be a string"),
    list: noted("the setting {name!r} must be a list of strings"),
    dict: noted("the setting {name!r} must map names to lists of strings"),
}
UNKNOWN_VIEW = noted("unknown view {name!r}; choose from: {names}")
TOO_MANY_COMMANDS = noted("the script has too many commands: the limit is {most}", most=COMMANDS_MAX)
NO_METADATA = noted("each object needs metadata with a name")

Placement = dict[str, list[str]]


@dataclass(frozen=True, slots=True)
class Description:
    """`placement` has the nodes that Pods start on (`core.kubernetes.scheduler.placement`)."""

    beginning: Beginning
    script: Script
    seed: int = 1
    view: str = ""
    placement: Placement = field(default_factory=dict)


def parse_description(text: str) -> Description:
    """Raises BadCluster."""
    given, positions, manifests = _split(normalize_text(text))
    _check_settings({name: value for name, value in given.items() if name != DISCARDED_SETTING}, positions)
    options = parse_options(given)
    values: dict[str, Any] = DEFAULTS | {"workers": options.default_workers()} | given
    check_workers(values["workers"])
    check_shape(values["members"], values["workers"], values["profile"], values["seed"], values["layout"])
    has_manifests = not given or any(pieces(manifests))
    beginning = Beginning(
        members=values["members"],
        workers=values["workers"],
        profile=values["profile"],
        objects=_read_objects(manifests) if has_manifests else (),
        layout=values["layout"],
        options=options,
        without=tuple(values["without"]),
    )
    check_size(beginning)
    script = _read_script(values["script"], positions.line_of("script") + 1)
    return Description(beginning, script, values["seed"], values["view"], values["placement"])


def _split(text: str) -> tuple[dict[str, Any], Position, str]:
    """Return the settings, their lines, and the manifests. Blank lines keep the manifests' numbers."""
    before, piece = next(pieces(text), (0, ""))
    try:
        first = decode_document(piece) if not piece.lstrip().startswith("{") else None
    except ApiError as error:
        raise _parsing_error(text, *syntax_error(before, piece, error.message)) from None
    if not isinstance(first, dict) or "kind" in first or "apiVersion" in first:
        return {}, Position(0), text
    length = before + piece.count("\n") + 1
    manifests = "\n" * length + "\n".join(text.split("\n")[length:])
    settings = {name: value for name, value in first.items() if value is not None}
    return settings, positions_of(piece, before), manifests


def _check_settings(given: dict[str, Any], positions: Position) -> None:
    for name, value in given.items():
        if name in OPTION_HELP:
            continue
        if name not in DEFAULTS:
            names = ", ".join([*DEFAULTS, *OPTION_HELP])
            raise _error_at(positions.line_of(name), UNKNOWN_SETTING.format(name=name[:40], names=names))
        lists = value.values() if isinstance(value, dict) else [value] if isinstance(value, list) else []
        if type(value) is not type(DEFAULTS[name]) or not all(map(_is_list_of_text, lists)):
            raise _error_at(positions.line_of(name), WRONG_TYPE[type(DEFAULTS[name])].format(name=name))
    if (view := given.get("view")) and view not in VIEWS:
        raise BadCluster(UNKNOWN_VIEW.format(name=view[:40], names=", ".join(VIEWS)))


def _is_list_of_text(value: object) -> bool:
    return isinstance(value, list) and all(isinstance(each, str) for each in value)


def _read_script(text: str, line: int) -> Script:
    try:
        script = read_script(FILE, text, line)
    except BadLab as error:
        raise BadCluster(str(error)) from None
    if len(script.commands) > COMMANDS_MAX:
        raise BadCluster(TOO_MANY_COMMANDS)
    return script


def _read_objects(manifests: str) -> tuple[Obj, ...]:
    """Return the objects, starting with their Namespaces. A Namespace that the manifests lack is added."""
    try:
        documents = read(manifests)
    except InvalidManifest as error:
        raise _parsing_error(manifests, *error.faults[0]) from None
    for document in documents:
        metadata = document.obj.get("metadata")
        if not isinstance(metadata, dict) or not isinstance(metadata.get("namespace", ""), str):
            raise _error_at(document.spot.line, NO_METADATA)
    objects = [*_missing_namespaces(documents), *(document.obj for document in documents)]
    return tuple(sorted(objects, key=lambda obj: obj["kind"] != "Namespace"))


def _missing_namespaces(documents: list[Document]) -> Iterable[Obj]:
    defined = [each.obj["metadata"].get("name") for each in documents if each.row.name == "namespaces"]
    used = dict.fromkeys(each.obj["metadata"].get("namespace") for each in documents if each.row.namespaced)
    missing = (name for name in used if name and name not in (*defined, *BUILT_IN_NAMESPACES))
    return ({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}} for name in missing)


def _parsing_error(text: str, line: int, message: str) -> BadCluster:
    return _error_at(*(yaml_mistake(text, line) or (line, message)))


def _error_at(line: int, message: str) -> BadCluster:
    return BadCluster(noted("line {line}: {message}", line=line, message=message))
