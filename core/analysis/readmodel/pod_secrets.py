"""Keeps the values of a Pod's Secrets out of what an explanation quotes, because it is often on a projector."""

from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import Any

from core.lib.confidential import MASK, ConfidentialValues, Value, values_in_object
from core.lib.confidential.secrets import WORD
from core.lib.confidential.words import DISTINCTIVE_MIN
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.secret_uses import secret_names


class _Secret:
    def __init__(self, values: frozenset[Value]) -> None:
        words = {word for value in values for word in WORD.findall(value.text)}
        self._words = {word.lower() for word in words}
        self.values = ConfidentialValues([*values, *(word for word in words if len(word) >= DISTINCTIVE_MIN)])

    def has(self, word: str) -> bool:
        return not self._words.isdisjoint((word.lower(), *word.lower().split(".")))


_secret_with = lru_cache(64)(_Secret)


class SecretValues:
    """`versions` is that of a cluster's view. Earlier versions count, because a container keeps the values that it read."""

    def __init__(self, versions: Callable[[str, str, str], Sequence[Any]], *, is_filtered: bool = False) -> None:
        self._is_filtered = is_filtered
        self._versions = versions
        self._secrets: dict[tuple[str, str], _Secret] = {}

    def masked(self, pod: Obj, value: object) -> str:
        """Return a host name, port or path as text, with a mask for each word that a Secret of the Pod has."""
        text = str(value)
        secrets = self._secrets_of(pod)
        return WORD.sub(lambda word: MASK if any(each.has(word[0]) for each in secrets) else word[0], text)

    def masked_output(self, pod: Obj, text: str) -> str:
        """Mask a program's output, in which a value can also be encoded, or be part of a longer word."""
        if self._is_filtered:  # the text is a notice, and a mask in it would reveal a word of the Secret
            return text
        for secret in self._secrets_of(pod):
            text = secret.values.mask(text)
        return self.masked(pod, text)

    def _secrets_of(self, pod: Obj) -> list[_Secret]:
        keys = [(key_of(pod).namespace, name) for name in sorted(secret_names(pod))]
        for key in set(keys) - self._secrets.keys():
            versions = self._versions("secrets", *key)
            self._secrets[key] = _secret_with(frozenset().union(*(values_in_object(each.obj) for each in versions)))
        return [self._secrets[key] for key in keys]
