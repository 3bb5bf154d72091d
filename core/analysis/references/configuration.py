"""References from variables and mounted files to the keys of ConfigMaps and Secrets.

The value that a container has comes from its node. For the past, it comes from the versions of the ConfigMap or Secret.
"""

from collections.abc import Iterator, Mapping
from itertools import islice
from posixpath import normpath
from typing import Any, NamedTuple

from core.analysis.references.inputs import Inputs, PodSource, started_at
from core.analysis.references.model import Address, Field, Kind, Path, Reference, State
from core.analysis.references.names import FIELDS, SECRETS
from core.analysis.references.ports import NOT_RUNNING
from core.kubernetes.kubelet.environment import source_values
from core.kubernetes.kubelet.inspection import mounted_files
from core.kubernetes.kubelet.pod.projected import TOKEN, data_of, projected_volumes, sources_of
from core.kubernetes.kubelet.redaction import secret_variables
from core.lib.kube.objects import Obj
from core.lib.kube.pods import container_statuses, is_ready, node_of
from core.lib.language import phrase
from core.linux.kernel.encoding import to_text

ANY_KEY = "*"  # stands for the keys of an object that is missing, empty or too large
NOT_KNOWN = phrase("The value in the container is not known here.")
VALUE_MAX = 1000  # characters that a reference keeps of a value
KEYS_MAX, KEYS_MIN = 2000, 10  # that are compared one by one: shared among all Pods, and at least for each
READ_SECONDS = {Kind.VARIABLE: 5, Kind.MOUNT: 90}
"""How old a value can be when a container gets it: the time to create a container, and the kubelet's sync period."""


class Use(NamedTuple):
    """A variable or file that comes from a key. `is_synced`: the kubelet updates it while the container runs."""

    kind: Kind
    source: Field
    target: Address
    key: str
    is_optional: bool
    is_synced: bool = False
    is_unlisted: bool = False  # a `subPath` that is not among the files of its volume


def variables(inputs: Inputs) -> Iterator[Reference]:
    """Yield each variable from a ConfigMap or Secret, unless a later entry overrides it."""
    for pod in inputs.pods_and_templates:
        for path, container in pod.containers():
            yield from _variables(inputs, pod, path, container)


def mounts(inputs: Inputs) -> Iterator[Reference]:
    """Yield each mounted file from a ConfigMap or Secret."""
    for pod in inputs.pods_and_templates:
        volumes = {volume["name"]: volume for volume in projected_volumes(pod.pod)}
        for path, container in pod.containers() if volumes else ():
            for index, mount in enumerate(container.get("volumeMounts") or ()):
                if mount["name"] not in volumes:
                    continue
                source = pod.field((*path, "volumeMounts", index), normpath("/" + mount["mountPath"].lstrip("/")))
                uses = list(_file_uses(inputs, source, mount, volumes[mount["name"]]))
                files = _files(inputs, pod.pod, container["name"], source.value) if uses else None
                origins = sources_of(volumes[mount["name"]])
                secrets = [each for each in origins if each.resource == SECRETS or each.kind == TOKEN]
                has_unlisted_secret = any(not each.asked.get("items") for each in secrets)
                secret_files = {use.source.value for use in uses if use.target[0] == SECRETS}
                for use in _effective(inputs, uses):
                    is_secret = has_unlisted_secret or use.source.value in secret_files
                    yield _reference(inputs, use, pod, container["name"], files, may_be_secret=is_secret)


def pull_secrets(inputs: Inputs) -> Iterator[Reference]:
    """Yield the `imagePullSecrets`, without which the kubelet still tries to pull."""
    for pod in inputs.pods_and_templates:
        for index, entry in enumerate(pod.pod["spec"].get("imagePullSecrets") or ()):
            if name := entry.get("name"):
                source = pod.field(("spec", "imagePullSecrets", index), name)
                yield inputs.by_name(Kind.PULL_SECRET, source, (SECRETS, source.namespace, name), is_optional=True)


def _variables(inputs: Inputs, pod: PodSource, path: Path, container: Obj) -> Iterator[Reference]:
    namespace, uses, prefixes = pod.root.namespace, list[Use](), list[tuple[str, Use]]()
    for index, entry in enumerate(container.get("envFrom") or ()):
        for field in entry.keys() & FIELDS:
            use = _variable(pod.field((*path, "envFrom", index)), field, entry[field])
            prefixes.append((entry.get("prefix", ""), use))
    declared = {prefix + key for prefix, use in prefixes for key in _current(inputs, use)}
    for prefix, use in prefixes:
        data = _current(inputs, use) if len(declared) <= _keys_max(inputs) else {}
        uses += [_for_key(use, key, prefix + key) for key in data or [ANY_KEY]]
    for index, entry in enumerate(container.get("env") or ()):
        name, origin = entry["name"], entry.get("valueFrom") or {}
        if fields := origin.keys() & FIELDS:
            for field in fields:
                use = _variable(pod.field((*path, "env", index), name), field, origin[field])
                keeps_default = use.is_optional and name in declared and use.key not in _current(inputs, use)
                if not keeps_default:
                    uses.append(use)
        elif name in declared:
            uses = [use for use in uses if use.source.value != name or use.key not in _current(inputs, use)]
        declared.add(name)
    values, secrets = None, set[str]()
    if uses and (record := inputs.running(pod.pod, container["name"])):
        values = record.config.env
        secrets = secret_variables(record.config, container, lambda kind, name: inputs.get(kind, namespace, name))
        removed = sorted(values.keys() - declared)  # since the container started
        for name in removed[: _keys_max(inputs)]:
            origins = [_for_key(use, name[len(prefix) :], name) for prefix, use in prefixes if name.startswith(prefix)]
            if len(origins) == 1:
                uses.append(origins[0]._replace(is_optional=True))
    for use in _effective(inputs, uses):
        yield _reference(inputs, use, pod, container["name"], values, may_be_secret=use.source.value in secrets)


def _variable(source: Field, field: str, entry: Mapping[str, Any]) -> Use:
    target = FIELDS[field], source.namespace, entry.get("name", "")
    return Use(Kind.VARIABLE, source, target, entry.get("key", ANY_KEY), bool(entry.get("optional")))


def _file_uses(inputs: Inputs, source: Field, mount: Obj, volume: Obj) -> Iterator[Use]:
    folder, uses, is_found = normpath("/" + (mount.get("subPath") or "")).rstrip("/"), [], False
    origins = list(sources_of(volume))
    for origin in (each for each in origins if each.resource):
        target = origin.resource, source.namespace, origin.name
        use = Use(Kind.MOUNT, source, target, ANY_KEY, bool(origin.asked.get("optional")), is_synced=not folder)
        data = _current(inputs, use)
        items = {normpath(each["path"]): each["key"] for each in origin.asked.get("items") or ()}
        is_too_large = not (folder or items) and len(data) > _keys_max(inputs)
        if mount.get("subPathExpr") or is_too_large or not (items or data):  # an expanded path can contain a Secret
            yield use
            continue
        uses.append(use)
        for file, key in (items or {key: key for key in data}).items():
            if f"/{file}/".startswith(f"{folder}/"):
                is_found = True
                yield _for_key(use, key, normpath(source.value.rstrip("/") + f"/{file}".removeprefix(folder)))
            elif key not in data and not use.is_optional:  # it keeps the whole volume from being mounted
                yield use._replace(key=key)
    if len(uses) == len(origins) and not is_found:
        yield from (use._replace(key=mount["subPath"], is_unlisted=True) for use in uses)


def _keys_max(inputs: Inputs) -> int:
    return max(KEYS_MIN, KEYS_MAX // len(inputs.pods_and_templates))


def _for_key(use: Use, key: str, name: str) -> Use:
    return use._replace(key=key, source=use.source._replace(value=name))


def _effective(inputs: Inputs, uses: list[Use]) -> list[Use]:
    """Drop the uses that another overrides. A missing key overrides nothing, but a required one always matters."""
    present = dict.fromkeys(use for use in uses if use.key in _current(inputs, use))
    last = {use.source.value: use for use in present}
    return [use for use in uses if last.get(use.source.value, use) is use or not (use in present or use.is_optional)]


def _files(inputs: Inputs, pod: Obj, container: str, path: str) -> dict[str, str] | None:
    if record := inputs.running(pod, container):
        for index, mount in enumerate(record.config.volume_mounts):
            if mount.path == path:
                files = mounted_files(record, index, inputs.volumes(node_of(pod)))
                return {normpath(f"{path.rstrip('/')}/{to_text(name)}"): each.data for name, each in files.items()}
    return None


def _reference(
    inputs: Inputs, use: Use, pod: PodSource, container: str, values: Mapping[str, str] | None, *, may_be_secret: bool
) -> Reference:
    """`values` has the container's variables or files, or is None if they cannot be read."""
    reference = inputs.by_name(use.kind, use.source, use.target, is_optional=use.is_optional)
    if use.key == ANY_KEY:
        return reference.unmet(NOT_KNOWN, State.UNKNOWN) if _current(inputs, use) else reference
    data, start = _current(inputs, use), started_at(pod.pod, container)
    current = None if use.is_unlisted else data.get(use.key)
    possible = _past_values(inputs, use, pod.pod, start) if values is None else {values.get(use.source.value)}
    actual = next(iter(possible)) if len(possible) == 1 else None
    is_hidden = use.target[0] == SECRETS or (may_be_secret and actual != current)
    shown = None if actual is None or is_hidden else _shown(use, actual)
    reference = reference._replace(desired=use.key, actual=shown, is_confidential=True)
    if reference.missing:
        return reference
    if current is None and not (use.is_optional and actual is not None):
        keys = tuple(_key_field(inputs, use, key) for key in islice(data, _keys_max(inputs)))
        reason = phrase("{name} has no key or file {key}.", name=use.target[2], key=use.key)
        return reference._replace(found=keys or reference.found).unmet(reason)
    if current is not None:
        reference = reference._replace(found=(_key_field(inputs, use, use.key),))
    if not start:
        has_ended = "terminated" in (container_statuses(pod.pod).get(container, {}).get("state") or {})
        return reference if has_ended or pod.root.path else reference.unmet(NOT_RUNNING, State.WAITING)
    if possible == {current}:
        return reference
    if not possible or current in possible:
        return reference.unmet(NOT_KNOWN, State.UNKNOWN)
    if use.is_synced:
        return reference.unmet(phrase("The kubelet has not updated this file yet."), State.STALE)
    return reference.unmet(phrase("The key has changed since the container started."), State.STALE)


def _past_values(inputs: Inputs, use: Use, pod: Obj, start: str) -> set[str | None]:
    """Return each value that the key had while the kubelet can have read it, or nothing if that is not recorded."""
    view = inputs.view
    if not view.is_past or not inputs.reads_nodes or (started := view.age(start)) is None:
        return set()
    newest = 0 if use.is_synced else started - 1  # these are ages, and a timestamp is rounded down to the second
    oldest = (0 if use.is_synced and is_ready(pod) else started) + READ_SECONDS[use.kind]
    oldest = min(oldest, view.age(pod["metadata"].get("creationTimestamp")) or 0)
    values, versions = set[str | None](), inputs.versions(*use.target)
    for version in versions:
        if version.age >= newest:
            values.add(_data(use, version.obj).get(use.key))
        if version.age > oldest:
            return values
    if not versions or versions[-1].version != 1:
        return set()
    return values | {None} if use.is_optional else values


def _current(inputs: Inputs, use: Use) -> dict[str, str]:
    if (key := (use.kind, use.target)) not in inputs.decoded:
        inputs.decoded[key] = _data(use, inputs.get(*use.target))
    return inputs.decoded[key]


def _data(use: Use, obj: Obj | None) -> dict[str, str]:
    if use.kind == Kind.MOUNT:
        return data_of(use.target[0], obj or {})
    return source_values(use.target[0], {"optional": True}, lambda resource, name: obj) or {}


def _key_field(inputs: Inputs, use: Use, key: str) -> Field:
    is_binary = key in ((inputs.get(*use.target) or {}).get("binaryData") or ())
    value = "" if use.target[0] == SECRETS else _shown(use, _current(inputs, use)[key])
    return Field(*use.target, ("binaryData" if is_binary else "data", key), value)


def _shown(use: Use, value: str) -> str:
    return to_text(value[:VALUE_MAX]) if use.kind == Kind.MOUNT else value[:VALUE_MAX]
