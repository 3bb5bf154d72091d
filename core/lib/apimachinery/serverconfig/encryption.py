"""The EncryptionConfiguration of `--encryption-provider-config`.

The simulator stores every object in plain text, with the *key ID* that it would be encrypted with:
`PROVIDER:v1:NAME:DIGEST`, or an empty string for the provider `identity`.
"""

import hashlib
from base64 import b64decode
from collections.abc import Iterator, Sequence

from core.lib.apimachinery.causes import Cause, aggregate, invalid_value, required
from core.lib.apimachinery.serverconfig.decoding import TYPE_META, ConfigError, check_kind, decode_strictly
from core.lib.kube.objects import Obj
from core.lib.kube.resources import Resource

IDENTITY = ""
KEY_SIZES = {"aescbc": (16, 24, 32), "aesgcm": (16, 24, 32), "secretbox": (32,)}
WRONG_KEY = {
    "aescbc": "invalid padding on input",
    "aesgcm": "cipher: message authentication failed",
    "secretbox": "output array was not large enough for encryption",
}
NO_PROVIDER = "provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity"
SEVERAL_PROVIDERS = "more than one provider specified in a single element, should split into different list elements"
BLOCK = 16

KEYS = {"keys": [{"name": str, "secret": str}]}
PROVIDER = {**dict.fromkeys(KEY_SIZES, KEYS), "identity": {}, "kms": dict}
CONFIGURATION = {**TYPE_META, "resources": [{"resources": [str], "providers": [PROVIDER]}]}
RULE = {"resource": str, "keys": [str]}


def parse(document: Obj) -> list[Obj]:
    """Return a RULE for each resource or wildcard, with its key IDs in order. Raises ConfigError."""
    if (document.get("kind"), document.get("apiVersion")) != ("EncryptionConfig", "v1"):  # the name before 1.13
        check_kind(document, "EncryptionConfiguration", ["apiserver.config.k8s.io/v1"])
    entries = decode_strictly(document, CONFIGURATION).get("resources", [])
    if causes := list(_validate(entries)):
        raise ConfigError(aggregate(causes))
    keys: dict[str, list[str]] = {}
    for entry in entries:
        for resource in entry["resources"]:
            keys.setdefault(resource, []).extend(key for provider in entry["providers"] for key in _key_ids(provider))
    return [{"resource": resource, "keys": ids} for resource, ids in keys.items()]


def keys_for(rules: Sequence[Obj], row: Resource) -> Sequence[str]:
    """Return the key IDs that can read a resource. The first one writes it. Empty if no rule names the resource."""
    names = (row.name, f"*.{row.group}", "*.*")
    return next((rule.get("keys", ()) for rule in rules if rule.get("resource") in names), ())


def read_error(keys: Sequence[str], key: str) -> str:
    """Return why an API server with `keys` cannot read a value that was written with `key`, or an empty string."""
    if key in (keys or [IDENTITY]):
        return ""
    if not keys:
        return "identity transformer tried to read encrypted data"
    provider = key.partition(":")[0]
    if provider not in WRONG_KEY or not any(each.startswith(f"{provider}:") for each in keys):
        return "no matching prefix found"
    if prefix_of(key) in map(prefix_of, keys):
        return WRONG_KEY[provider]
    return f"no matching key was found for the provided {'Secretbox' if provider == 'secretbox' else 'AES'} transformer"


def prefix_of(key: str) -> str:
    """Return the readable start of an encrypted value."""
    return f"k8s:enc:{key.rpartition(':')[0]}:"


def simulated_ciphertext(key: str, value: bytes) -> bytes:
    """Return the real prefix, followed by as many pseudorandom bytes as an IV and the padded value take."""
    size = (len(value) // BLOCK + 2) * BLOCK
    return prefix_of(key).encode() + hashlib.shake_128(key.encode() + value).digest(size)


def _key_ids(provider: Obj) -> list[str]:
    ((kind, settings),) = provider.items()
    if kind == "kms":
        raise ConfigError("cluster-viz: the provider kms is not simulated; use aescbc, aesgcm or secretbox")
    if kind == "identity":
        return [IDENTITY]
    return [f"{kind}:v1:{key['name']}:{hashlib.sha256(_secret(key)).hexdigest()[:16]}" for key in settings["keys"]]


def _secret(key: Obj) -> bytes:
    return b64decode(key["secret"].replace("\n", "").replace("\r", ""), validate=True)


def _validate(entries: list[Obj]) -> Iterator[Cause]:
    if not entries:
        yield required("resources", "at least one resources is required")
    for index, entry in enumerate(entries):
        path = f"resources[{index}]"
        for field in ("resources", "providers"):
            if not entry.get(field):
                yield required(f"{path}.{field}", f"at least one {path}.{field} is required")
        for position, name in enumerate(entry.get("resources", ())):
            if problem := _resource_problem(name):
                yield invalid_value(f"{path}.resources[{position}]", name, problem)
        for position, provider in enumerate(entry.get("providers", ())):
            yield from _validate_provider(provider, f"{path}.providers[{position}]")


def _resource_problem(name: str) -> str:
    if name != name.lower():
        return "resource name should not contain capital letters"
    if name == "*":
        return "use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources"
    return "encrypting the same resource across groups is not supported" if name[-2:] == ".*" and name != "*.*" else ""


def _validate_provider(provider: Obj, path: str) -> Iterator[Cause]:
    if len(provider) != 1:
        yield invalid_value(path, sorted(provider), SEVERAL_PROVIDERS if provider else NO_PROVIDER)
    for kind in filter(provider.__contains__, KEY_SIZES):
        if not (keys := provider[kind].get("keys", ())):
            yield required(f"{path}.{kind}.keys", "at least one keys is required")
        for index, key in enumerate(keys):
            yield from _validate_key(key, KEY_SIZES[kind], f"{path}.{kind}.keys[{index}]")


def _validate_key(key: Obj, sizes: Sequence[int], path: str) -> Iterator[Cause]:
    for field in ("name", "secret"):
        if not key.get(field):
            yield required(f"{path}.{field}", f"{field} is a mandatory field for a key")
    try:
        size = len(_secret(key)) if key.get("secret") else sizes[0]
    except ValueError:
        yield invalid_value(f"{path}.secret", "REDACTED", "secrets must be base64 encoded")
        return
    if size not in sizes:
        detail = f"secret is not of the expected length, got {size}, expected one of [{' '.join(map(str, sizes))}]"
        yield invalid_value(f"{path}.secret", "REDACTED", detail)
