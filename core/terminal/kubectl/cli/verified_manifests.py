"""Recognizes the manifests that the built-in kubectl parses and merges exactly as the real one does. No I/O."""

import re
from contextlib import suppress
from copy import deepcopy
from typing import Any

import yaml

from core.lib.apimachinery import plainyaml
from core.lib.apimachinery.decode import check, decode_body
from core.lib.apimachinery.patches.strategic import field_schema, merge_key_of, merges
from core.lib.apimachinery.schema import conform
from core.lib.apimachinery.yamlstream import pieces
from core.lib.kube.definitions import Definition, definition_of, resolve
from core.lib.kube.errors import ApiError
from core.lib.kube.nesting import DEPTH_MAX
from core.lib.kube.objects import Obj
from core.lib.kube.resources import Resource
from core.terminal.kubectl.errors import Unverified

METADATA = {"name", "namespace", "labels", "annotations", "creationTimestamp"}
DECIMAL = re.compile(r"\d{1,3}\.\d{0,2}[1-9]")  # Go formats other floats differently, such as 1.0 and 1e-05
RARE_SYNTAX = re.compile(r"^(---(?! *$| +#)|\.\.\.|%|\{)|^ *[^\S\n ]|\\/", re.MULTILINE)
RARE_CHARACTER = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufffe\uffff]")
RARE_SCALAR = re.compile(r"^:|\?|^[-+.\d].*_|^0[bB]|^\+?(\d{19}|0[xXoO]\w{16})")  # without quotes


def read_documents(text: str) -> list[Any]:
    """Return the documents of a file. Raises Unverified for a syntax error, a duplicate key or rare syntax."""
    documents = []
    with suppress(ApiError, yaml.YAMLError, ValueError):
        if text.lstrip().startswith("{"):  # kubectl then reads the whole file as JSON
            decoded = decode_body(text.encode(), "application/json", find_duplicates=True)
            documents = [] if decoded.warnings else [decoded.value]
        elif not (RARE_SYNTAX.search(text) or RARE_CHARACTER.search(text)):
            documents = [_read_yaml(piece) for _, piece in pieces(text)]
    if not documents:
        raise Unverified
    return documents


def _read_yaml(text: str) -> Any:
    document, duplicates = plainyaml.build(map(_check_event, yaml.parse(text, Loader=plainyaml.LOADER)), DEPTH_MAX)
    if duplicates or check(document):
        raise Unverified
    return document


def _check_event(event: yaml.Event) -> yaml.Event:
    if isinstance(event, yaml.ScalarEvent) and not event.style:
        is_rare_float = isinstance(plainyaml.resolve(event.value), float) and not DECIMAL.fullmatch(event.value)
        if event.tag or is_rare_float or RARE_SCALAR.search(event.value):
            raise Unverified
    return event


def is_verified_object(row: Resource, obj: Obj) -> bool:
    """Return whether an object fits its schema, and has only metadata that a person would write."""
    metadata = obj.get("metadata")
    if not isinstance(metadata, dict) or metadata.keys() - METADATA or metadata.get("creationTimestamp"):
        return False
    if any(None in each.values() for each in metadata.values() if isinstance(each, dict)):
        return False
    with suppress(ApiError):
        return not conform(row, deepcopy(obj)) and is_mergeable(obj, definition_of(row))
    return False


def is_mergeable(value: Any, schema: Definition) -> bool:
    """Return whether each merged list has distinct keys, and no field is unknown or looks like a patch directive."""
    if isinstance(value, dict):
        properties = resolve(schema).get("properties", {})
        if any(name.startswith("$") or name == "null" or (properties and name not in properties) for name in value):
            return False
        return all(is_mergeable(child, field_schema(schema, properties, name)) for name, child in value.items())
    if isinstance(value, list):
        if None in value:
            return False
        key = merge_key_of(schema)
        if merges(schema) and not (key and len({item.get(key) for item in value} - {None}) == len(value)):
            return False
        return all(is_mergeable(item, schema.get("items", {})) for item in value)
    return not isinstance(value, float) or DECIMAL.fullmatch(str(value)) is not None
