"""Replaces the values of Secrets in manifests, so that the application still works. Pure.

`core.teaching.placeholders` keeps equal values equal. This module adds what an import needs: addresses stay,
certificates stay usable, and a Secret that the API server would reject stays invalid without its values.
"""

import re
from base64 import b64decode, b64encode
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from core.analysis.resilience.manifests import Document, Manifests
from core.analysis.resilience.results import Assumption
from core.lib.confidential import Value, names_in_object, values_in_object
from core.lib.confidential.secrets import WORD
from core.lib.confidential.words import PASSWORD_KEY
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import LAST_APPLIED
from core.lib.kubeadm import pki
from core.lib.language import noted, noted_n
from core.teaching.placeholders import ADDRESS, NO_UNREADABLE, URL, Placeholders
from core.terminal.kubectl.manifest.positions import Position

PLACEHOLDER = "secret{:04}"  # also valid as a name, an SQL identifier, and a password of at least 8 characters
HELM_RELEASE = "helm.sh/release.v1"
SECRET_FIELDS = ("apiVersion", "kind", "metadata", "type", "immutable")  # beside its values
NOT_BASE64 = "not Base64"
CERTIFICATE, PRIVATE_KEY = "-----BEGIN CERTIFICATE-----", "PRIVATE KEY-----"
CERTIFICATE_NAME = "replaced.example"
HOST_KEY = re.compile(r"(?i)(?:host|hostname|server|addr|address|endpoint)s?$")
SEVERAL_HOSTS = re.compile(
    r"[a-z][a-z0-9+]*://(?:(?P<user>[^\s:/@]*)(?::(?P<password>[^\s/]*))?@)?"
    r"[\w.:-]+(?:,[\w.:-]+)+(?:/(?P<database>[^\s?]*))?(?:\?(?P<query>\S*))?"
)
GO_DSN = re.compile(
    r"(?P<user>[^\s:@]+)(?::(?P<password>\S*))?@tcp\([\w.:-]+\)/(?P<database>[^\s?]*)(?:\?(?P<query>\S*))?"
)
SETTINGS = {
    "\n": re.compile(r"(?:export )?([A-Za-z_][\w.-]*) ?= ?(.*)"),  # an env or properties file
    ";": re.compile(r" ?([A-Za-z][A-Za-z ]*)=(.*)"),  # ADO.NET
    " ": re.compile(r"([a-z_]+)=(.*)"),  # libpq
}
"""By their separator, the forms of a list of settings."""

RELEASE = noted("{object} is Helm's record of a release. It contains the chart's values, so it is skipped.")
CHAOS = noted("{object} is a chaos experiment, so it is skipped. To run it, apply it to the cluster.")
LOST_FILE = noted("The file {key} of {object} has a placeholder in place of its content.")


class AddressKeepingPlaceholders(Placeholders):
    """Keeps what says where a connection goes: the hosts of URLs, and the addresses of the `services`."""

    def __init__(self, secrets: Sequence[Obj], values: set[Value], names: set[str], services: set[str]) -> None:
        self._services = services
        self._hosts = {found["host"] for value in values if (found := URL.fullmatch(value.text))}
        self._host_values = {value.text for value in values if HOST_KEY.search(value.key)}
        super().__init__(PLACEHOLDER, secrets, values, names)

    def _stays(self, value: Value) -> bool:
        is_address = value.text in self._hosts or self._names_service(value.text)
        return super()._stays(value) or (is_address and not PASSWORD_KEY.search(value.key))

    def _names_service(self, text: str) -> bool:
        address = ADDRESS.fullmatch(text)
        labels = address[1].split(".") if address else []
        return not self._services.isdisjoint(labels[:2]) and self._names.issuperset(labels[1:])

    def _part(self, value: Value) -> str:
        if value.key == "host" and value.text in self._hosts:  # a Service that is named like a password gets renamed
            return self._filter.replace(value.text, self._placeholder)
        return super()._part(value)

    def _placeholder(self, value: str) -> str:
        for structure in (SEVERAL_HOSTS, GO_DSN):
            if found := structure.fullmatch(value):
                return self._with_parts_replaced(found)
        if value in self._host_values and (address := ADDRESS.fullmatch(value)):
            return self._other_host(address)
        return self._with_settings_replaced(value) or super()._placeholder(value)

    def _other_host(self, address: re.Match[str]) -> str:
        """A host outside the cluster must not become a name that looks like a misspelled Service."""
        host, rest = address[1], address.string[address.end(1) :]
        is_outside = "." in host and not rest.startswith(".svc")
        return super()._placeholder(host) + (".example.com" if is_outside else "") + rest

    def _with_settings_replaced(self, text: str) -> str:
        """A list of settings that names a Service keeps the names of its settings. Return nothing for another text."""
        for separator, setting in SETTINGS.items():
            parts = [part for part in text.split(separator) if part.strip() and not part.startswith("#")]
            pairs = [(found[1], found[2].strip().strip("\"'")) for found in map(setting.fullmatch, parts) if found]
            is_list = len(pairs) == len(parts) > 1
            if is_list and any(self._services.intersection(WORD.findall(value)) for _, value in pairs):
                filled = (pair for pair in pairs if pair[1].strip("="))  # a line of Base64 looks like an empty setting
                return separator.join(f"{name}={self._part(Value(value, name))}" for name, value in filled)
        return ""


def without_secret_values(manifests: Manifests, now: float) -> Manifests:
    """Return the manifests with placeholders, and without the bytes of their files. New certificates begin at `now`."""
    releases = list(filter(_is_release, manifests.documents))
    documents = [_without_last_applied(each) for each in manifests.documents if not _is_release(each)]
    placeholders = _placeholders_for(documents)
    kept: list[Document] = []
    notes, invalid = list(manifests.assumptions), list(manifests.invalid)
    for document in documents:
        obj = placeholders.object(_readable(document) if _is_secret(document) else document.obj)
        if obj is None:
            invalid.append(document.note(NO_UNREADABLE.format(name=document.title)))
        elif _is_secret(document):
            kept.append(_secret(document, obj, now))
            notes += _lost_files(document, placeholders)
        else:
            kept.append(replace(document, obj=obj, position=_only_with(set(_words_in(obj)), document.position)))
    skipped = [*manifests.skipped, *(each.note(RELEASE.format(object=each.title)) for each in releases)]
    skipped += [each.note(CHAOS.format(object=each.title)) for each in manifests.chaos]
    notice = list(_notice(sum(map(_is_secret, kept))))
    notes = [each for each in notes if each not in notice]  # the stored input of a report has it already

    def replaced(messages: Iterable[Assumption]) -> tuple[Assumption, ...]:
        return tuple(replace(each, text=placeholders.note(each.text)) for each in dict.fromkeys(messages))

    return Manifests(
        documents=tuple(kept),
        images={name: placeholders.text(text) for name, text in manifests.images.items()},
        assumptions=(*replaced(notes), *notice),
        untested=replaced(manifests.untested),
        skipped=replaced(skipped),
        invalid=replaced(invalid),
    )


def _notice(count: int) -> Iterator[Assumption]:
    if count:
        yield Assumption(
            noted_n(
                "The values of {count} Secret are replaced with placeholders.",
                "The values of {count} Secrets are replaced with placeholders.",
                count,
            )
        )


def new_certificate(name: str, seed: str, now: float) -> pki.Pair:
    """Return a self-signed certificate with its key. A common name has at most 64 ASCII characters."""
    is_valid = name.isascii() and 0 < len(name) <= 64
    return pki.new_authority(name if is_valid else CERTIFICATE_NAME, seed, now)


def _is_secret(document: Document) -> bool:
    """A misspelled kind or API version makes a Secret invalid, but no less confidential."""
    return document.kind.lower() in ("secret", "secrets")


def _is_release(document: Document) -> bool:
    return _is_secret(document) and document.obj.get("type") == HELM_RELEASE


def _without_last_applied(document: Document) -> Document:
    """The annotation can have values that the object no longer has."""
    metadata = document.obj["metadata"]
    annotations = metadata.get("annotations")
    if not isinstance(annotations, dict) or LAST_APPLIED not in annotations:
        return document
    others = {name: value for name, value in annotations.items() if name != LAST_APPLIED}
    return replace(document, obj=document.obj | {"metadata": metadata | {"annotations": others}})


def _words_in(value: Any) -> Iterator[str]:
    """Yield the keys and the scalars of an object."""
    if isinstance(value, dict | list):
        for part in [*value, *value.values()] if isinstance(value, dict) else value:
            yield from _words_in(part)
    else:
        yield str(value)


def _only_with(words: set[str], position: Position) -> Position:
    """A position has the original text of each key and value. Keep only those that the object still has."""
    return Position(
        position.line,
        position.text if position.text in words else "",
        {name: _only_with(words, each) for name, each in position.fields.items() if name in words},
        [_only_with(words, each) for each in position.items],
    )


def _placeholders_for(documents: Sequence[Document]) -> Placeholders:
    secrets = list(filter(_is_secret, documents))
    values = {value for each in secrets for value in values_in_object(each.obj | {"kind": "Secret"})}
    names = {name for each in documents for name in names_in_object(each.obj)}
    services = {each.name for each in documents if each.kind == "Service"}
    return AddressKeepingPlaceholders(list(map(_readable, secrets)), values, names, services)


def _entries(document: Document, field: str) -> dict[str, Any]:
    entries = document.obj.get(field)
    return entries if isinstance(entries, dict) else {}


def _decoded(stored: Any) -> str | None:
    """Like the API server, this ignores line breaks."""
    if isinstance(stored, str):
        with suppress(ValueError):
            return b64decode(re.sub("[\r\n]", "", stored), validate=True).decode(errors="surrogateescape")
    return "" if stored is None else None


def _encoded(text: str) -> str:
    return b64encode(text.encode(errors="surrogateescape")).decode()


def _texts(document: Document) -> dict[str, str]:
    """Return the valid entries of a Secret."""
    decoded = {key: _decoded(stored) for key, stored in _entries(document, "data").items()}
    plain = {key: "" if text is None else text for key, text in _entries(document, "stringData").items()}
    return {key: text for key, text in (decoded | plain).items() if isinstance(text, str)}


def _readable(document: Document) -> Obj:
    """Return the valid part of a Secret, in the form that the API server stores."""
    fields = {name: value for name, value in document.obj.items() if name in SECRET_FIELDS}
    metadata = document.obj["metadata"] | {"name": document.name}
    data = {key: _encoded(text) for key, text in _texts(document).items()}
    return fields | {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data}


def _secret(original: Document, obj: Obj, now: float) -> Document:
    """The positions of its fields are left out, because even a key of a malformed Secret can be a value."""
    obj |= {"apiVersion": original.api_version, "kind": original.kind}
    obj["data"] |= _new_certificates(_texts(original), obj["data"], now)
    if _is_malformed(original):
        obj["data"] = {"invalid": NOT_BASE64}
    return replace(original, obj=obj, position=Position(original.line))


def _is_malformed(document: Document) -> bool:
    obj = document.obj
    has_other_fields = bool(obj.keys() - {*SECRET_FIELDS, "data", "stringData", "status"})
    has_maps = all(isinstance(obj.get(field) or {}, dict) for field in ("data", "stringData"))
    is_base64 = all(_decoded(stored) is not None for stored in _entries(document, "data").values())
    is_text = all(isinstance(text, str | None) for text in _entries(document, "stringData").values())
    return (has_other_fields and not document.is_from_helm) or not (has_maps and is_base64 and is_text)


def _is_pem(text: str) -> bool:
    return CERTIFICATE in text or PRIVATE_KEY in text


def _new_certificates(texts: dict[str, str], placeholders: dict[str, str], now: float) -> dict[str, str]:
    """Servers refuse to start without PEM, so the certificates and keys of a Secret become one new pair."""
    files = {key: text for key, text in texts.items() if _is_pem(text) and key in placeholders}
    if not files:
        return {}
    name = CERTIFICATE_NAME
    with suppress(pki.PkiError):
        profile = pki.parse(files.get("tls.crt") or "".join(files.values())).profile
        name = next(iter(profile.hosts), profile.common_name)
    pair = new_certificate(name, " ".join(sorted(placeholders[key] for key in files)), now)
    return {
        key: _encoded(pair.certificate * (CERTIFICATE in text) + pair.key * (PRIVATE_KEY in text))
        for key, text in files.items()
    }


def _lost_files(document: Document, placeholders: Placeholders) -> list[Assumption]:
    texts = _texts(document)
    lost = placeholders.lost_keys(_readable(document))
    files = [key for key in lost if "\n" in texts[key].strip() and not _is_pem(texts[key])]
    return [document.note(LOST_FILE.format(key=key, object=document.title)) for key in files]
