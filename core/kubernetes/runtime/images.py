"""What registries have: from a reference to an image with its layers, its config and what its server does.

The catalog (`catalogue.toml`) holds the well-known images, and the names of all others that Docker Hub calls official, so a
typo in a short name fails. Other images are described (`descriptions/`), or contain a stand-in (`unknown_images.py`).
Simplified: there is one platform (linux/amd64), the tags of these images never move, and a pinned digest is not checked.
"""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cache
from typing import NamedTuple

from core.kubernetes.runtime.base_layers import MB, base_digest, base_size
from core.kubernetes.runtime.built.manifest import SCRATCH, Manifest, digest_of
from core.kubernetes.runtime.catalog import Entry, catalog_entry, entry_named, read_catalog, repository_of
from core.kubernetes.runtime.descriptions.configmaps import (
    CLASS,
    LAB,
    SHARED_NAMESPACE,
    SOURCES,
    Find,
    description_in,
    exact_description,
    nothing_found,
)
from core.kubernetes.runtime.descriptions.library import shipped_descriptions
from core.kubernetes.runtime.descriptions.parser import KEY, configmap_name, entry_of
from core.kubernetes.runtime.layers import description_of, filled, release_of
from core.kubernetes.runtime.references import DOCKER_HUB, REFERENCE_MAX, BadReference, Reference, parse_reference
from core.kubernetes.runtime.unknown_images import UNKNOWN_BASE, assumed_entry, is_private, may_exist, may_have_tag
from core.lib.kube.objects import Obj
from core.lib.kube.remembering import remembered
from core.linux.kernel.errors import Signal
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.programs.assumptions import is_misspelled

VERSION = re.compile(r"v?([0-9]+(?:\.[0-9]+)*)")
OS_RELEASE = re.compile(
    r"(?:(?<=alpine)3\.(?:1?\d|2[0-3])|-(?:stretch|buster|bullseye|bookworm|trixie|bionic|focal|jammy|noble))(?=-|$)"
)

INVALID_IMAGE_NAME, ERR_IMAGE_PULL = "InvalidImageName", "ErrImagePull"
DENIED = (
    'failed to pull and unpack image "{0}": failed to resolve reference "{0}": pull access denied, repository does not '
    "exist or may require authorization: server message: insufficient_scope: authorization failed"
)
UNAUTHORIZED = (
    'failed to pull and unpack image "{0}": failed to resolve reference "{0}": unexpected status from HEAD request to '
    "https://{0.registry}/v2/{0.repository}/manifests/{1}: 401 Unauthorized"
)
NO_SUCH_TAG = (
    'rpc error: code = NotFound desc = failed to pull and unpack image "{0}": '
    'failed to resolve reference "{0}": {0}: not found'
)
NO_SUCH_HOST = (
    'failed to pull and unpack image "{0}": failed to resolve reference "{0}": failed to do request: '
    'Head "https://{0.registry}/v2/{0.repository}/manifests/{1}": dial tcp: lookup {2}: no such host'
)
ASSUMED = " (cluster-viz assumes this from the image's name)"
ONLY_KNOWN = " (cluster-viz: in this cluster, only known and described images exist)"
INVALID_NAME = 'Failed to apply default image tag "{0}": couldn\'t parse image name "{0}": invalid reference format'


class PullError(Exception):
    """The pull fails. `reason` is the one a container waits with: ErrImagePull, InvalidImageName."""

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(message)
        self.reason = reason
        self.message = message


class Layer(NamedTuple):
    """A layer blob: its digest and compressed size in bytes."""

    digest: str
    size: int


@dataclass(frozen=True, slots=True, eq=False)
class Image:
    """An image of a registry: the parts of its manifest and config that the node needs.

    known          the catalog describes it; otherwise it contains a stand-in
    base, release  what it is built on;  family  whose tools it has
    program        the file name of its own server
    volumes        paths that stay writable on a read-only root file system
    application    its table in the catalog, which its programs read
    manifest       only a built image has one (`built/`)
    """

    name: str
    known: bool
    base: str
    release: str
    family: str
    digest: str
    layers: tuple[Layer, ...]
    entrypoint: tuple[str, ...]
    cmd: tuple[str, ...]
    env: tuple[tuple[str, str], ...]
    user: str
    working_dir: str
    stop_signal: int
    volumes: tuple[str, ...]
    program: str
    application: Entry
    manifest: Manifest | None = None

    @property
    def id(self) -> str:
        """As a container status names it: `docker.io/library/nginx@sha256:…`."""
        return f"{self.name.rpartition('@')[0] or _without_tag(self.name)}@{self.digest}"

    @property
    def size(self) -> int:
        """Bytes of all layers; on a disk that has some of them already it takes less."""
        return sum(layer.size for layer in self.layers)


def image_of(reference: str, description: str) -> Image:
    """Return the image that a teacher's description gives, or without one what `resolve` does. Raises PullError."""
    return _described(reference, description) if description else resolve(reference)


@remembered(128, REFERENCE_MAX)
def _described(reference: str, description: str) -> Image:
    parsed = _parse(reference)
    try:
        entry = entry_of(description, parsed.tag)
    except ValueError as error:
        name = configmap_name(parsed.repository)
        raise PullError(ERR_IMAGE_PULL, f"cluster-viz: {KEY} in the ConfigMap {name} is invalid: {error}") from None
    return _aliased(parsed, entry) if "behaves_as" in entry else _build(parsed, entry, known=True)


def _aliased(reference: Reference, given: Entry) -> Image:
    """The image of a controller is a stand-in, so that it accepts the vendor's command and options."""
    target = given["behaves_as"]
    original = entry_named(target)
    entry = _for_tag(original, reference.tag) if original else assumed_entry(reference)
    software = [target.rpartition("/")[2], *reference.repository.split("/")]
    defaults = {"software": software, "has_applets": original is not None}
    tables = {key: {**entry.get(key, {}), **given.get(key, {})} for key in ("env", "files")}
    return _build(reference, {**defaults, **entry, **given, **tables}, known=original is not None)


@remembered(2048, REFERENCE_MAX)
def resolve(reference: str) -> Image:
    """Return the image that `reference` names, whether or not its registry still has it. Raises PullError for a bad name."""
    parsed = _parse(reference)
    entry = catalog_entry(repository_of(parsed))
    found = _for_tag(entry, parsed.tag) if entry else assumed_entry(parsed)
    defaults = {"software": [parsed.repository.rpartition("/")[2]], "has_applets": entry is not None}
    return _build(parsed, {**defaults, **found}, known=entry is not None)


@cache
def empty_image() -> Image:
    """Return the image that `FROM scratch` starts with."""
    return _build(_parse(SCRATCH), {"base": SCRATCH, "size": 0, "layers": 0, "has": [], "ports": []}, known=True)


def find_description(reference: str, find: Find, find_shared: Find = nothing_found) -> str:
    """Return the description in the Pod's namespace, or else the cluster's, or else the shipped one. Raises PullError.

    An image of the catalog has none, unless one is shipped for it, or it is a stand-in that a kit names in full.
    """
    repository = repository_of(_parse(reference))
    if shipped := shipped_descriptions().get(repository):
        # A class's own "cart" must not replace the one that a drill runs.
        return description_in(find, find_shared, repository, (LAB,)) or shipped
    if is_simulated(reference):
        return ""
    exact = exact_description(find_shared, repository)
    if resolve(reference).known:
        return exact
    return description_in(find, find_shared, repository, (LAB, CLASS) if exact else SOURCES) or exact


def description_for(reference: str, namespace: str, get: Callable[[str, str, str], Obj | None]) -> str:
    """Return the description that applies to an image in `namespace`, or "" if it has none or cannot be pulled.

    `get` looks up an object by its resource, namespace and name.
    """
    try:
        return find_description(
            reference,
            lambda resource, name: get(resource, namespace, name),
            lambda resource, name: get(resource, SHARED_NAMESPACE, name),
        )
    except PullError:
        return ""


def is_simulated(reference: str) -> bool:
    """Return whether cluster-viz comes with more than a stand-in for an image. Raises PullError."""
    image = resolve(reference)
    return (image.known and not is_stand_in(image)) or repository_of(_parse(reference)) in shipped_descriptions()


def pull(reference: str, description: str = "", logins: Iterable[str] = ()) -> Image:
    """Return the image as its registry answers. Raises PullError if it lacks the image, or accepts none of `logins`."""
    parsed = _parse(reference)
    repository = repository_of(parsed)
    if description:
        described = image_of(reference, description).application
        if "logins" in described and set(described["logins"]).isdisjoint(logins):
            raise PullError(ERR_IMAGE_PULL, UNAUTHORIZED.format(parsed, parsed.digest or parsed.tag))
        if parsed.tag and parsed.tag not in described.get("tags", [parsed.tag]):
            raise PullError(ERR_IMAGE_PULL, NO_SUCH_TAG.format(parsed))
        if description == shipped_descriptions().get(repository):
            _refuse_what_cannot_exist(parsed, logins)
        if "behaves_as" in described and "tags" not in described and not may_have_tag(parsed.tag):
            raise PullError(ERR_IMAGE_PULL, NO_SUCH_TAG.format(parsed) + ASSUMED)
    elif repository not in read_catalog()["images"]:
        _refuse_what_is_not_official(parsed)
        _refuse_what_cannot_exist(parsed, logins)
    elif parsed.tag and not parsed.digest and not _has_tag(repository, parsed.tag):
        raise PullError(ERR_IMAGE_PULL, NO_SUCH_TAG.format(parsed))
    return image_of(reference, description)


def is_misspelled_official(reference: Reference) -> bool:
    """Return whether a short name looks like a typo in that of an official image."""
    name = reference.repository.partition("/")[2]
    simulated = (each.removeprefix(f"{DOCKER_HUB}/library/") for each in read_catalog()["images"])
    names = {*simulated, *read_catalog()["official"]["names"]}
    return reference.is_official and name not in names and is_misspelled(name, names)


def is_stand_in(image: Image) -> bool:
    """Return whether the image has a program of its own, of which the simulator knows only the name."""
    return bool(image.program) and not image.application.keys() & {"has", "adds", "executables", "responses", "is_base"}


def is_stand_in_server(image: Image) -> bool:
    """Return whether a stand-in replaces the image's server. An image without ports, such as perl, has no server."""
    return is_stand_in(image) and image.application.get("ports") != []


def require_known(reference: str, description: str) -> None:
    """Raises PullError for an image that is neither in the catalog nor described."""
    if not description and not resolve(reference).known:
        raise PullError(ERR_IMAGE_PULL, NO_SUCH_TAG.format(_parse(reference)) + ONLY_KNOWN)


def full_name(reference: str) -> str:
    """The reference in full, the name under which a node's image store keeps it. Raises PullError."""
    return str(_parse(reference))


def _parse(reference: str) -> Reference:
    try:
        return parse_reference(reference)
    except BadReference as error:
        raise PullError(INVALID_IMAGE_NAME, INVALID_NAME.format(reference) + error.detail) from None


def _for_tag(entry: Entry, tag: str) -> Entry:
    found = {**entry, "base": "alpine" if "alpine" in tag else entry["base"]}
    for changes in entry.get("by_tag", ()):
        if re.fullmatch(changes["tag"], tag):
            found |= changes
    return found


def _refuse_what_is_not_official(reference: Reference) -> None:
    """Raises PullError for a name under `library/` that Docker Hub does not have, and for a tag that is never made."""
    if not reference.is_official:
        return
    official, name = read_catalog()["official"], reference.repository.partition("/")[2]
    if name not in official["names"]:
        raise PullError(ERR_IMAGE_PULL, DENIED.format(reference))
    if reference.tag == "latest" and name in official["without_latest"]:
        raise PullError(ERR_IMAGE_PULL, NO_SUCH_TAG.format(reference))


def _refuse_what_cannot_exist(reference: Reference, logins: Iterable[str]) -> None:
    """Raises PullError for an unknown image whose name is visibly wrong, or private without a login."""
    host, version = reference.registry.partition(":")[0], reference.digest or reference.tag
    repository = repository_of(reference)
    if host.endswith(".invalid"):  # reserved by RFC 2606
        raise PullError(ERR_IMAGE_PULL, NO_SUCH_HOST.format(reference, version, host))
    if not reference.is_official and not may_exist(repository, [*read_catalog()["images"], *shipped_descriptions()]):
        message = DENIED if reference.registry == DOCKER_HUB else NO_SUCH_TAG
        raise PullError(ERR_IMAGE_PULL, message.format(reference) + ASSUMED)
    if is_private(repository) and not any(logins):
        raise PullError(ERR_IMAGE_PULL, UNAUTHORIZED.format(reference, version) + ASSUMED)
    if not reference.digest and not may_have_tag(reference.tag):
        raise PullError(ERR_IMAGE_PULL, NO_SUCH_TAG.format(reference) + ASSUMED)


def _has_tag(repository: str, tag: str) -> bool:
    """An official image of a program also has each variant by itself, and its tags can name a release of its base."""
    entry, pattern = catalog_entry(repository) or {}, _tag_pattern(repository)
    has_releases = repository.startswith(f"{DOCKER_HUB}/library/") and not entry.get("is_base")
    plain = OS_RELEASE.sub("", tag, count=1) if has_releases else tag
    is_variant = has_releases and plain in entry.get("variants", ())
    return bool(is_variant or pattern.fullmatch(tag) or pattern.fullmatch(plain)) and may_have_tag(tag)


@cache
def _tag_pattern(repository: str) -> re.Pattern[str]:
    entry = catalog_entry(repository) or {}
    heads = [re.escape(name) for name in entry.get("names", ())]
    if "versions" in entry:
        heads.append(entry["versions"])
    variants = "|".join(re.escape(name) for name in entry.get("variants", ()))
    return re.compile(f"(?:{'|'.join(heads)})" + (f"(?:-(?:{variants}))?" if variants else ""))


def _layers(entry: Entry, of_version: str, tag: str) -> tuple[Layer, ...]:
    layers, base = [], entry["base"]
    if size := base_size(base):
        layers.append(Layer(base_digest(base, _release(entry, base, tag)), size))
    # Most of an image's bytes are in one layer (the program), the others add little.
    count = entry["layers"]
    weights = [8 if number == 0 else 1 for number in range(count)]
    for number, weight in enumerate(weights):
        size = int(entry["size"] * MB * weight / sum(weights))
        layers.append(Layer(digest_of(f"{of_version}#{number}"), size))
    return tuple(layers)


def _version(entry: Entry, tag: str) -> str:
    """Return the full version of the image's program."""
    newest: str = entry.get("version", "1.0.0")
    found = VERSION.match(tag)
    if found is None or newest.startswith(f"{found[1]}."):
        return newest
    return found[1] + ".0" * (newest.count(".") - found[1].count("."))


def _release(entry: Entry, base: str, tag: str) -> str:
    words = (word.removeprefix("alpine") for word in tag.split("-") if entry.get("is_base") or word[:1].isalpha())
    return release_of(base, [entry["release"]] if "release" in entry else words)


def _build(reference: Reference, entry: Entry, *, known: bool) -> Image:
    of_version = f"{reference.repository_name}:{reference.digest or reference.tag}"
    base, version = entry["base"] if known else UNKNOWN_BASE, _version(entry, reference.tag)
    words = {"version": version, "major": version.partition(".")[0], "path": DEFAULT_PATH}
    return Image(
        name=str(reference),
        known=known,
        base=base,
        release=_release(entry, base, reference.tag),
        family=description_of(base)["family"],
        digest=reference.digest or digest_of(of_version),
        layers=_layers(entry, of_version, reference.tag),
        entrypoint=tuple(entry.get("entrypoint", ())),
        cmd=tuple(entry.get("cmd", ())),
        env=tuple((name, filled(value, words)) for name, value in entry.get("env", {}).items()),
        user=entry.get("user", ""),
        working_dir=entry.get("workdir", "/"),
        stop_signal=int(Signal[entry.get("stop_signal", "TERM")]),
        volumes=tuple(entry.get("volumes", ())),
        program=entry.get("program", ""),
        application={**entry, **words, "known": known, "tag": reference.tag},
    )


def _without_tag(name: str) -> str:
    head, slash, last = name.rpartition("/")
    return f"{head}{slash}{last.partition(':')[0]}"
