"""Lists the charts of the Helm repositories in a kit. A repository is a directory with charts or their archives."""

import posixpath
import tarfile
import zlib
from collections.abc import Iterable
from contextlib import suppress
from typing import Any, NamedTuple
from weakref import WeakKeyDictionary

import yaml

from core.lib.language import marked, tr
from core.simulator.engine.files import decode_yaml
from core.simulator.engine.tar_archives import tar_members
from core.terminal.kits.addresses import address_of
from core.terminal.kits.folders import ARCHIVES, parents_of
from core.terminal.kits.kit import Kit
from core.terminal.kits.versions import satisfies, sort_key

METADATA = "Chart.yaml"
METADATA_MAX, UNPACKED_MAX = 64 << 10, 8 << 20  # bytes
LISTING_MAX = 1 << 20  # bytes of metadata that are parsed for one kit
UNPACKING_RATIO = 256  # unpacked bytes that count as one of those
TOO_MANY = marked("The kit has too many charts, so its Helm repositories lack those from {path} on.")


class ChartVersion(NamedTuple):
    """`path` is the chart's directory or archive in the kit."""

    name: str
    version: str
    app_version: str
    description: str
    path: str


class _Listing(NamedTuple):
    charts: list[ChartVersion]
    first_unread: str = ""


_listings: WeakKeyDictionary[Kit, _Listing] = WeakKeyDictionary()


def all_charts(kit: Kit) -> list[ChartVersion]:
    """Return the kit's charts without their subcharts, newest version first."""
    return _listing(kit).charts


def listing_notice(kit: Kit | None) -> str:
    """Return the message about the charts that the kit's repositories lack, or nothing."""
    path = _listing(kit).first_unread if kit and kit.config.helm else ""
    return path and tr(TOO_MANY, path=path)


def _listing(kit: Kit) -> _Listing:
    if kit not in _listings:
        listing = _read_charts(kit)
        listing.charts.sort(key=lambda chart: sort_key(chart.version), reverse=True)
        _listings[kit] = listing
    return _listings[kit]


def repository_charts(kit: Kit | None, url: str) -> list[ChartVersion] | None:
    """Return the charts of a repository, or None if the kit does not list it."""
    if kit is None or (directory := kit.config.helm.get(address_of(url))) is None:
        return None
    return [chart for chart in all_charts(kit) if directory in ("", chart.path, *parents_of(chart.path))]


def select(charts: Iterable[ChartVersion], name: str, constraint: str) -> ChartVersion | None:
    """Return the first chart with that name whose version satisfies the constraint."""
    return next((chart for chart in charts if chart.name == name and satisfies(chart.version, constraint)), None)


def read_metadata(content: bytes) -> dict[str, Any]:
    """Return a YAML object, or an empty one if it is invalid. Scalars stay strings, so that 1.10 is not 1.1."""
    with suppress(yaml.YAMLError, ValueError, RecursionError):
        text = decode_yaml(content) if len(content) <= METADATA_MAX else ""
        found = yaml.load(text, yaml.BaseLoader)
        if isinstance(found, dict) and not _has_alias(text):
            return found
    return {}


def text_field(fields: dict[str, Any], name: str) -> str:
    """Return a field if it is a string, and otherwise nothing."""
    value = fields.get(name)
    return value if isinstance(value, str) else ""


def _has_alias(text: str) -> bool:
    """With aliases, a small file can stand for a huge object."""
    return "*" in text and any(isinstance(event, yaml.AliasEvent) for event in yaml.parse(text, yaml.BaseLoader))


def _read_charts(kit: Kit) -> _Listing:
    charts: list[ChartVersion] = []
    left = LISTING_MAX
    for path in (path for path in kit.files if path.endswith((METADATA, *ARCHIVES))):
        is_directory = posixpath.basename(path) == METADATA
        root = posixpath.dirname(path) if is_directory else path
        if any(parent.removesuffix("charts") + METADATA in kit.files for parent in parents_of(root)):
            continue
        if left <= 0:
            return _Listing(charts, root)
        unpacked = b"" if is_directory else _unpacked(kit.files[path])
        content = kit.files[path] if is_directory else _metadata_in(unpacked or b"")
        if chart := _chart_of(read_metadata(content), root):
            charts.append(chart)
        left -= min(len(content), METADATA_MAX)
        left -= (UNPACKED_MAX if unpacked is None else len(unpacked)) // UNPACKING_RATIO
    return _Listing(charts)


def _chart_of(metadata: dict[str, Any], root: str) -> ChartVersion | None:
    name, version, app_version, description = (
        text_field(metadata, key) for key in ("name", "version", "appVersion", "description")
    )
    return ChartVersion(name, version, app_version, description, root) if name and version else None


def _unpacked(content: bytes) -> bytes | None:
    with suppress(zlib.error):
        return zlib.decompressobj(16 + zlib.MAX_WBITS).decompress(content, UNPACKED_MAX)
    return None


def _metadata_in(data: bytes) -> bytes:
    with suppress(tarfile.TarError):
        for member, text in tar_members(data):
            if member.name.removeprefix("./").partition("/")[2] == METADATA:
                return text
    return b""
