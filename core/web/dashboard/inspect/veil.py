"""What a Secret keeps is shown only to who asks for it: its keys are shown, its values are not. Who only looks on never sees
them, wherever they would come out."""

from base64 import b64decode, b64encode
from typing import Any

from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import LAST_APPLIED
from core.lib.language import marked, tr

KIND, SECRETS = "Secret", "secrets"
HIDDEN = marked("hidden: {size} bytes")
REPEATED = marked("hidden: contains the secret values")
STAR = b"*"


def veiled(obj: Obj) -> Obj:
    """The object without its secrets; any other kind as it is."""
    if not is_secret(obj):
        return obj
    return with_data(obj, {name: tr(HIDDEN, size=size) for name, size in sizes(obj).items()})


def starred(obj: Obj) -> Obj:
    """The same, with as many stars for its values: what is made of them can still be made."""
    return with_data(obj, {name: b64encode(STAR * size).decode() for name, size in sizes(obj).items()})


def sizes(secret: Obj) -> dict[str, int]:
    """How many bytes each key has."""
    return {name: len(b64decode(value)) for name, value in (secret.get("data") or {}).items()}


def with_data(secret: Obj, data: dict[str, Any]) -> Obj:
    """The Secret with these values, and nowhere else its own."""
    meta = secret.get("metadata") or {}
    if LAST_APPLIED in (meta.get("annotations") or {}):
        meta = {**meta, "annotations": {**meta["annotations"], LAST_APPLIED: tr(REPEATED)}}
    return {**secret, "metadata": meta, **({"data": data} if data else {})}


def is_veiled(obj: Obj) -> bool:
    """Whether something of it was left out."""
    return bool(is_secret(obj) and obj.get("data"))


def is_secret(obj: Obj) -> bool:
    """Return whether an object is a Secret. A custom resource can have the same kind."""
    return obj.get("kind") == KIND and "/" not in obj.get("apiVersion", "")
