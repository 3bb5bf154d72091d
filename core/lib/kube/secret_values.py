"""Finds the Secrets that a Pod uses, and keeps their values out of what an explanation quotes."""

import re
from collections.abc import Callable, Iterator, Sequence
from functools import cached_property
from typing import Any

from core.lib.kube.masking import DISTINCTIVE_MIN, LENGTH_MIN, forms_of, masked, values_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import containers_of

WORD = re.compile(r"[\w-]+(?:\.[\w-]+)*")


class _Secret:
    def __init__(self, values: set[str]) -> None:
        self._values = values
        self._words = set(WORD.findall(" ".join(values).lower()))

    def has(self, word: str) -> bool:
        return not self._words.isdisjoint((word.lower(), *word.lower().split(".")))

    @cached_property
    def forms(self) -> set[str]:
        words = {word for value in self._values for word in WORD.findall(value) if len(word) >= DISTINCTIVE_MIN}
        return words | {form for value in self._values for form in forms_of(value) if len(form) >= LENGTH_MIN}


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
        return masked(text, {word for word in WORD.findall(text) if any(each.has(word) for each in secrets)})

    def masked_output(self, pod: Obj, text: str) -> str:
        """Mask a program's output, in which a value can also be encoded, or be part of a longer word."""
        if self._is_filtered:  # the text is a notice, and a mask in it would reveal a word of the Secret
            return text
        return self.masked(pod, masked(text, (form for each in self._secrets_of(pod) for form in each.forms)))

    def _secrets_of(self, pod: Obj) -> list[_Secret]:
        keys = [(key_of(pod).namespace, name) for name in secret_names(pod)]
        for key in set(keys) - self._secrets.keys():
            versions = self._versions("secrets", *key)
            self._secrets[key] = _Secret({value for each in versions for value in values_of(each.obj or {})})
        return [self._secrets[key] for key in keys]


def secret_names(pod: Obj) -> set[str]:
    """Return the Secrets that a Pod's volumes and variables name. Its containers cannot read a pull Secret."""
    entries = (each.get(key) for each in config_sources(pod["spec"]) for key in ("secret", "secretRef", "secretKeyRef"))
    return {entry.get("name") or entry.get("secretName", "") for entry in entries if entry}


def all_containers(spec: Obj) -> list[Obj]:
    """Return a Pod's init, regular and ephemeral containers."""
    return [*containers_of(spec), *(spec.get("ephemeralContainers") or ())]


def config_sources(spec: Obj) -> Iterator[Obj]:
    """Yield the volumes, projections and sources of variables, which can name a ConfigMap or Secret."""
    for volume in spec.get("volumes") or ():
        yield volume
        yield from (volume.get("projected") or {}).get("sources") or ()
    for container in all_containers(spec):
        yield from container.get("envFrom") or ()
        yield from (variable.get("valueFrom") or {} for variable in container.get("env") or ())
