"""The placeholders of an exercise, whose start and steps are captured at different times and from different clusters.

So a placeholder cannot be a running number. It is a keyed hash of its value, and only the server has the key.
"""

import hmac
import re
from base64 import b64encode
from collections.abc import Iterable
from dataclasses import dataclass

from core.lib.confidential import Value
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj
from core.teaching.placeholders import NO_CONTENT, NO_UNREADABLE, Placeholders

FORM = "redacted{}"  # also valid as Base64, in a name and in a label
DIGITS = 8
PLACEHOLDER = re.compile(FORM.format(f"[0-9a-f]{{{DIGITS}}}"))


@dataclass(frozen=True, slots=True)
class SecretFilter:
    """What a job needs to replace the confidential `values` of a cluster.

    names     the words that anyone can see in the cluster
    authored  the text of the exercise. Its values stay, because the earlier steps and the manifests have them.
    """

    key: bytes
    values: frozenset[Value] = frozenset()
    names: frozenset[str] = frozenset()
    authored: str = ""


class ExercisePlaceholders(Placeholders):
    """Gives a value the same placeholder in every job, and leaves placeholders as they are."""

    def __init__(self, secrets: SecretFilter, objects: Iterable[Obj], values: Iterable[Value] = ()) -> None:
        self._secrets = secrets
        super().__init__(FORM, objects, [*secrets.values, *values], secrets.names)

    def _stays(self, value: Value) -> bool:
        return super()._stays(value) or self._is_in_exercise(value.text)

    def _is_in_exercise(self, text: str) -> bool:
        if PLACEHOLDER.fullmatch(text):
            return True
        is_replaced_earlier = self._is_authored(self._new_placeholder(text))
        return self._is_authored(text) and not is_replaced_earlier

    def _is_authored(self, text: str) -> bool:
        encoded = b64encode(text.encode(errors="surrogateescape")).decode()
        authored = self._secrets.authored
        forms = (form for form in (text, encoded) if form in authored)
        return any(re.search(rf"(?<!\w){re.escape(form)}(?!\w)", authored) for form in forms)

    def _new_placeholder(self, value: str) -> str:
        digest = hmac.digest(self._secrets.key, value.encode(errors="surrogateescape"), "sha256")
        return FORM.format(digest.hex()[:DIGITS])


def with_placeholders(objects: list[Obj], placeholders: Placeholders) -> tuple[list[Obj], list[str]]:
    """Return the objects with placeholders, and what they lack, for `translate_noted`."""
    shown, notes = list[Obj](), list[str]()
    for obj in objects:
        name = unreadable.name_of(obj)
        if replaced := placeholders.object(obj):
            shown.append(replaced)
            notes += (NO_CONTENT.format(key=key, name=name) for key in placeholders.lost_keys(obj))
        else:
            notes.append(NO_UNREADABLE.format(name=name))
    return shown, notes
