"""Decodes, prunes and defaults custom objects by their schema. `validation/customobjects.py` validates them."""

from weakref import WeakKeyDictionary

from core.lib.apimachinery.mismatch import CANNOT_HANDLE, Mismatch
from core.lib.apimachinery.structural import defaulting, extensions, ownership, pruning
from core.lib.apimachinery.structural.nodes import Node
from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import Definition
from core.lib.kube.errors import BadRequest, TooLarge
from core.lib.kube.objects import Obj

TOO_MANY_DEFAULTS = f"the defaults of the schema may not add more than {defaulting.DEFAULTS_MAX} bytes to an object"

_nodes: WeakKeyDictionary[CustomResource, Node] = WeakKeyDictionary()
_definitions: WeakKeyDictionary[CustomResource, Definition] = WeakKeyDictionary()


def compiled(row: CustomResource) -> Node:
    """Return the compiled schema of a version."""
    if row not in _nodes:
        _nodes[row] = Node(row.schema)
    return _nodes[row]


def conform(row: CustomResource, obj: Obj) -> list[str]:
    """Decode the metadata of a request's object and prune the rest, in place. Return the paths of the unknown fields."""
    try:
        return extensions.decode_metadata(obj) + prune(row, obj) + extensions.decode_embedded(obj, compiled(row))
    except Mismatch as error:
        raise BadRequest(CANNOT_HANDLE.format(kind=row.kind, version=row.version, why=error.why)) from None


def prune(row: CustomResource, obj: Obj) -> list[str]:
    """Remove the fields that the schema does not have, in place, and return their paths. The metadata is left alone."""
    return pruning.prune(obj, compiled(row), is_resource=True)


def default(row: CustomResource, obj: Obj) -> None:
    """Fill in the schema's defaults, in place. Raises TooLarge, and leaves `obj` partly defaulted."""
    try:
        defaulting.default(obj, compiled(row))
    except defaulting.TooManyDefaults:
        raise TooLarge(TOO_MANY_DEFAULTS) from None


def definition_of(row: CustomResource) -> Definition:
    """Return the schema along which field ownership is tracked."""
    if row not in _definitions:
        _definitions[row] = ownership.definition_of(compiled(row), is_resource=True)
    return _definitions[row]
