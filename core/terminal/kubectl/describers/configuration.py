"""The describers of ConfigMaps and Secrets."""

from base64 import b64decode

from core.lib.kube.objects import Obj
from core.terminal.kubectl.describers.common import Context, Lines, identity, metadata


def describe_config_map(context: Context, obj: Obj) -> Lines:
    """Describe a ConfigMap with its values."""
    yield from identity(obj)
    yield from metadata(obj)
    yield "\nData\n===="
    yield from (f"{key}:\n----\n{value}\n" for key, value in sorted((obj.get("data") or {}).items()))
    yield "\nBinaryData\n===="
    yield from (f"{key}: {len(b64decode(value))} bytes" for key, value in sorted((obj.get("binaryData") or {}).items()))
    yield ""
    yield from context.events(obj)


def describe_secret(context: Context, obj: Obj) -> Lines:
    """Describe a Secret with the sizes of its values."""
    yield from identity(obj)
    yield from metadata(obj)
    yield f"\nType:\t{obj.get('type', '')}"
    yield "\nData\n===="
    yield from (f"{key}:\t{len(b64decode(value))} bytes" for key, value in sorted((obj.get("data") or {}).items()))
