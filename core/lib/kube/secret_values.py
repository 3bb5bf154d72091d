"""Hides the host names, ports and paths that a Pod's processes can have taken from its Secrets."""

import re
from base64 import b64decode
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import containers_of

MASK = "•••"
EMBEDDED_MIN = 6  # characters of a word that is also masked within other words
WORD = re.compile(r"[\w-]+(?:\.[\w-]+)*")


class SecretValues:
    """`versions` is that of a cluster's view. Earlier versions count, because a container keeps the values that it read."""

    def __init__(self, versions: Callable[[str, str, str], Sequence[Any]]) -> None:
        self._versions = versions
        self._words: dict[tuple[str, str], set[str]] = {}

    def masked(self, pod: Obj, value: object) -> str:
        """Return a value as text, with a mask for each word that a Secret of the Pod has."""
        secrets = self._words_by_secret(pod)

        def shown(word: re.Match[str]) -> str:
            parts = {word[0].lower(), *word[0].lower().split(".")}
            return word[0] if all(map(parts.isdisjoint, secrets)) else MASK

        return WORD.sub(shown, str(value))

    def masked_output(self, pod: Obj, text: str) -> str:
        """Mask a program's output, in which a value can also be part of a longer word, as in `-pPASSWORD`."""
        words = {word for words in self._words_by_secret(pod) for word in words if len(word) >= EMBEDDED_MIN}
        for word in sorted(words, key=lambda word: (-len(word), word)):
            if word in text.lower():
                text = re.sub(re.escape(word), MASK, text, flags=re.IGNORECASE)
        return self.masked(pod, text)

    def _words_by_secret(self, pod: Obj) -> list[set[str]]:
        entries = (
            each.get(key) for each in config_sources(pod["spec"]) for key in ("secret", "secretRef", "secretKeyRef")
        )
        names = {entry.get("name") or entry.get("secretName", "") for entry in entries if entry}
        return [self._words_of(key_of(pod).namespace, name) for name in names]

    def _words_of(self, namespace: str, name: str) -> set[str]:
        if (namespace, name) not in self._words:
            secrets = (version.obj or {} for version in self._versions("secrets", namespace, name))
            values = {value for secret in secrets for value in (secret.get("data") or {}).values()}
            text = b" ".join(map(b64decode, filter(None, values))).decode(errors="replace")
            self._words[namespace, name] = set(WORD.findall(text.lower()))
        return self._words[namespace, name]


def config_sources(spec: Obj) -> Iterator[Obj]:
    """Yield the volumes, projections and sources of variables, which can name a ConfigMap or Secret."""
    for volume in spec.get("volumes") or ():
        yield volume
        yield from (volume.get("projected") or {}).get("sources") or ()
    for container in containers_of(spec):
        yield from container.get("envFrom") or ()
        yield from (variable.get("valueFrom") or {} for variable in container.get("env") or ())
