"""Finds values of the manifests' Secrets in new ConfigMaps and in annotations. Pure."""

import json
import re
from collections.abc import Iterable, Iterator, Sequence

from core.kubernetes.runtime.descriptions.parser import PREFIX
from core.lib.kube.objects import Obj, annotations_of, key_of
from core.lib.kube.wellknown import LAST_APPLIED
from core.teaching.drills.changes.comparison import Change
from core.teaching.drills.changes.fields import FieldValues, field_values
from core.teaching.drills.changes.snapshot import Versions
from core.teaching.drills.guard_rails import SENTENCES
from core.teaching.drills.workarounds import SECRET_MIN, secret_values

REGISTRY_PASSWORD = re.compile(rf'"(?:password|auth)\\": *\\"([^\\]{{{SECRET_MIN},}})')  # in escaped JSON


def exposed_secrets(initial: Versions, objects: Iterable[Obj], originals: Sequence[Obj]) -> Iterator[Change]:
    """Yield a change for each object to which a solution has added such a value."""
    values = _private_values(originals)
    for obj in objects if values else ():
        kind, name = obj["kind"], key_of(obj).name
        if kind == "Secret":
            continue
        earlier = list(filter(None, initial.get("/".join((kind, *key_of(obj))), ())))
        text = json.dumps([_new_annotations(obj, earlier), kind == "ConfigMap" and not earlier and obj.get("data")])
        if any(value in text for value in values):
            yield Change(f"{kind.lower()}/{name}", SENTENCES["secrets"].format(kind=kind, name=name))


def _private_values(originals: Sequence[Obj]) -> set[str]:
    """A password in an image's description stands for what the registry or the application knows."""
    values = [value for obj in originals if obj["kind"] == "Secret" for value in secret_values(obj)]
    values += REGISTRY_PASSWORD.findall(" ".join(values))
    public = json.dumps(
        [obj for obj in originals if obj["kind"] != "Secret" and not key_of(obj).name.startswith(PREFIX)]
    )
    return {value for value in values if value not in public}


def _new_annotations(obj: Obj, earlier: Sequence[FieldValues]) -> list[str]:
    def is_new(key: str, value: str) -> bool:
        fields = field_values({"kind": obj["kind"], "metadata": {"annotations": {key: value}}})
        return not any(fields.items() <= each.items() for each in earlier)

    return [value for key, value in annotations_of(obj).items() if key != LAST_APPLIED and is_new(key, value)]
