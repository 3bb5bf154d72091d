"""Writes `manifest.json`, from which the page downloads and verifies the files of `play/`.

An entry has the `name`, `sha256` and `type` of a file. A compressed part also has its inflated `size`.

    page           the outer page's own files, which it verifies on every visit
    assets         the files that the service worker serves from the cache
    runtime        compressed copies of the large assets, each with the entry of its `original`
    memory, files  the compressed parts of the snapshot
    build          the SHA-256 of the other fields, so the page also notices a damaged manifest
"""

import json
import re
from hashlib import sha256
from pathlib import PurePosixPath
from typing import Any

from zstandard import ZstdCompressionParameters, ZstdCompressor

from core.lib.releases import CURRENT_RELEASE
from tools.site.play.files import Files

Entry = dict[str, Any]

PART_BYTES = 24 << 20  # before compression; some static hosts refuse a file above 25 MiB
LARGE_BYTES = 100_000  # not every host compresses, so a larger asset gets a compressed copy
COMPRESSION = ZstdCompressionParameters.from_level(16, window_log=25, enable_ldm=True)
"""Level 14 takes half the time, but adds 4 % to the download."""

TYPES = {
    ".bin": "application/octet-stream",
    ".css": "text/css",
    ".js": "text/javascript",
    ".json": "application/json",
    ".mjs": "text/javascript",
    ".svg": "image/svg+xml",
    ".wasm": "application/wasm",
    ".woff2": "font/woff2",
    ".zip": "application/zip",
}
"""The types of all files that a page loads. Some hosts refuse or convert others, such as notes and licenses."""

ASSET = re.compile(r"static/.+|pyodide/.+|(worker|runtime|socket)\.js")  # as `CACHED` in sw.js
STATIC_REFERENCE = re.compile(rb"static/[\w/-]+\.(?:js|css)")


def with_manifest(plain: Files, snapshot: Files) -> Files:
    """Return the plain files, the compressed parts, and the manifest that lists them."""
    files = dict(plain)
    assets = [name for name in sorted(plain) if ASSET.fullmatch(name) and PurePosixPath(name).suffix in TYPES]
    large = [name for name in assets if len(plain[name]) > LARGE_BYTES and not name.endswith(".zip")]
    manifest: dict[str, Any] = {
        "release": CURRENT_RELEASE,
        "page": [_entry(files, name) for name in _page_names(plain)],
        "assets": [_entry(files, name) for name in assets if name not in large],
        "runtime": [_add_part(files, "runtime", plain[name]) | {"original": _entry(files, name)} for name in large],
    }
    for kind, content in snapshot.items():
        starts = range(0, len(content), PART_BYTES)
        manifest[kind] = [_add_part(files, kind, content[start : start + PART_BYTES]) for start in starts]
    downloaded = (entry for kind in ("assets", "runtime", *snapshot) for entry in manifest[kind])
    manifest["bytes"] = sum(len(files[entry["name"]]) for entry in downloaded)
    return files | {"manifest.json": encode_manifest(manifest)}


def encode_manifest(fields: dict[str, Any]) -> bytes:
    """Return the manifest with these fields, and with their checksum as `build`."""
    return _stringify(fields | {"build": sha256(_stringify(fields)).hexdigest()})


def _stringify(value: object) -> bytes:
    """Match JavaScript's `JSON.stringify`, with which the page computes the same checksum."""
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False).encode()


def _page_names(plain: Files) -> list[str]:
    """Return the outer page's scripts and style sheets, those in `static/` that they name, and the translations."""
    own = [name for name in plain if name.endswith((".js", ".css")) and not ASSET.fullmatch(name)]
    shared = {found.decode() for name in ("index.html", *own) for found in STATIC_REFERENCE.findall(plain[name])}
    translations = [name for name in plain if name.startswith("static/locale/")]
    return sorted({*own, *shared, *translations})


def _entry(files: Files, name: str) -> Entry:
    return {"name": name, "sha256": sha256(files[name]).hexdigest(), "type": TYPES[PurePosixPath(name).suffix]}


def _add_part(files: Files, kind: str, content: bytes) -> Entry:
    compressed = ZstdCompressor(compression_params=COMPRESSION).compress(content)
    name = f"{kind}-{sha256(compressed).hexdigest()[:16]}.bin"
    files[name] = compressed
    return _entry(files, name) | {"size": len(content)}
