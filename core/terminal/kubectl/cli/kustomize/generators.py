"""`configMapGenerator` and `secretGenerator`, and the hash that Kustomize appends to the generated names."""

import hashlib
import json
import re
from base64 import b64encode
from collections.abc import Iterator

from core.lib.kube.objects import Obj
from core.terminal.kubectl.cli.inputs import env_lines
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.items import Item, item_of

HASH_LETTERS = str.maketrans("013ae", "ghkmt")  # so that a suffix cannot spell a word
GO_ESCAPES = re.compile("[<>&\u2028\u2029]")

BAD_LITERAL = "error: invalid literal source {literal}, expected key=value"
KEY_TWICE = "error: configmap {name} illegally repeats the key `{key}`"
NOT_THERE = "error: id {item} does not exist; cannot merge or replace"
THERE = "error: id {item} exists; behavior must be merge or replace"


def generate(items: list[Item], kind: str, generator: Obj, defaults: Obj) -> None:
    """Add a ConfigMap or Secret, or merge it into one from a base. `defaults` is `generatorOptions`. Raises Failed."""
    new = generated(kind, generator, defaults)
    old = next((item for item in items if item.is_same(new)), None)
    behavior = generator.get("behavior")
    if (old is None) == (behavior in ("merge", "replace")):
        raise Failed((THERE if old else NOT_THERE).format(item=new))
    if old is None:
        items.append(new)
        return
    merge_maps(old.obj["metadata"], new.obj["metadata"], ("labels", "annotations"))
    if behavior == "merge":
        merge_maps(old.obj, new.obj, ("data", "binaryData"))
    new.obj["metadata"] |= {name: value for name, value in old.obj["metadata"].items() if name in ("name", "namespace")}
    old.obj, old.needs_hash = new.obj, old.needs_hash and new.needs_hash


def merge_maps(old: Obj, new: Obj, names: tuple[str, ...]) -> None:
    """Give the named maps of `new` the entries that only those of `old` have."""
    for name in names:
        if isinstance(old.get(name), dict):
            new[name] = old[name] | new.get(name, {})


def generated(kind: str, generator: Obj, defaults: Obj) -> Item:
    """Return the object of one generator."""
    options = generator.get("options", {})
    maps = {name: defaults.get(name, {}) | options.get(name, {}) for name in ("labels", "annotations")}
    meta = {"name": generator.get("name"), "namespace": generator.get("namespace"), **maps}
    obj: Obj = {"apiVersion": "v1", "kind": kind, "metadata": {name: value for name, value in meta.items() if value}}
    if kind == "Secret":
        obj |= {"type": generator.get("type", "Opaque"), "data": {}}
    if options.get("immutable") or defaults.get("immutable"):
        obj["immutable"] = True
    for key, content in entries(generator):
        if key in obj.get("data", ()) or key in obj.get("binaryData", ()):
            raise Failed(KEY_TWICE.format(name=meta["name"], key=key))
        is_text = content.decode(errors="ignore").encode() == content
        field = "data" if is_text or kind == "Secret" else "binaryData"
        obj.setdefault(field, {})[key] = (content if is_text and kind != "Secret" else b64encode(content)).decode()
    item = item_of(kind, obj)
    item.needs_hash = not (options.get("disableNameSuffixHash") or defaults.get("disableNameSuffixHash"))
    return item


def entries(generator: Obj) -> Iterator[tuple[str, bytes]]:
    """Yield the keys and values of env files, literals and files."""
    for line in (line for source in generator["envs"] for line in env_lines(source.content.decode())):
        key, _, value = line.partition("=")
        yield key, value.encode()
    for literal in generator.get("literals", ()):
        key, has_value, value = literal.partition("=")
        if not key or not has_value:
            raise Failed(BAD_LITERAL.format(literal=literal))
        is_quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "'\""
        yield key, (value[1:-1] if is_quoted else value).encode()
    yield from ((source.key, source.content) for source in generator["files"])


def content_hash(obj: Obj) -> str:
    """Return the suffix that Kustomize computes for the same content."""
    hashed = {"kind": obj["kind"], "name": "", "data": obj.get("data", "")}
    hashed |= {name: obj[name] for name in ("type", "binaryData", "stringData") if name in obj}
    text = json.dumps(hashed, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    text = GO_ESCAPES.sub(lambda found: f"\\u{ord(found[0]):04x}", text)
    return hashlib.sha256(text.encode()).hexdigest()[:10].translate(HASH_LETTERS)
