"""Assembles `play/`: the page, Pyodide, the snapshot, the program's files and the manifest."""

import fcntl
import json
from argparse import Namespace
from collections.abc import Sequence
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import zstandard

from core.lib.releases import CURRENT_RELEASE
from tools.site.play.files import CACHE, Files, digest, read_files, write_files
from tools.site.play.lessons import lesson_files, select_lessons
from tools.site.play.node import INSTALLATION, WEB, runtime_files
from tools.site.play.program import licenses, program_files
from tools.site.play.proving import prove_lessons
from tools.site.play.snapshot import snapshot_files

PART_BYTES = 24 << 20  # before compression; some static hosts refuse a file above 25 MiB
PRELOADED = {"pyodide/pyodide.asm.wasm": "application/wasm", "pyodide/pyodide.asm.mjs": "text/javascript"}
"""Not every host compresses, so the page caches these from compressed copies. If it cannot, it loads the originals."""
NOT_IN_PROOFS = ("docs/", "static/js/", "static/css/", "README.md", "CHANGELOG.md")
WARNING = (
    "Warning: play/ contains the solutions of its exercises, and graded exams use the same exercises. "
    'To publish only some, set EXERCISES="…".'
)


def play_files(options: Namespace, demos: Sequence[str]) -> Files:
    """Return the files by their paths in the site. Raises BuildError."""
    lessons, program = select_lessons(options.exercises, demos, options.labs), program_files()
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        runtime = runtime_files()
        snapshot = snapshot_files(runtime, program, lesson_files(lessons))
    print("Proving the exercises and demos under Pyodide", flush=True)
    code = {name: content for name, content in program.items() if not name.startswith(NOT_IN_PROOFS)}
    with TemporaryDirectory(prefix="cluster-viz-proofs-") as folder:
        write_files(Path(folder), runtime | snapshot)
        offered = prove_lessons(lessons, Path(folder), digest(runtime | code), reuse=options.reuse_proofs)
    for group, reasons in offered.items():
        passed = list(reasons.values()).count("")
        print(f"Offering {passed} of {len(reasons)} {group} ({passed / len(reasons):.0%})")
    files = runtime | read_files(WEB, "**/*") | {name: program[name] for name in program if name.startswith("static/")}
    files |= {"offered.json": json.dumps(offered, indent=2).encode(), "licenses.txt": licenses()}
    files["zstddec.js"] = (INSTALLATION / "node_modules/zstddec/dist/zstddec.mjs").read_bytes()
    snapshot["files"] = _append(snapshot["files"], "offered.json", files["offered.json"])
    return {f"play/{name}": content for name, content in _with_manifest(files, snapshot).items()}


def _append(pack: bytes, name: str, content: bytes) -> bytes:
    index, _, contents = pack.partition(b"\n")
    return json.dumps([*json.loads(index), (name, len(content))]).encode() + b"\n" + contents + content


def _with_manifest(assets: Files, snapshot: Files) -> Files:
    """Add the compressed parts, and the manifest that lists them."""
    print("Compressing", flush=True)
    files = dict(assets)
    manifest: dict[str, Any] = {"release": CURRENT_RELEASE}
    for kind, content in snapshot.items():
        starts = range(0, len(content), PART_BYTES)
        manifest[kind] = [_add_part(files, kind, content[start : start + PART_BYTES]) for start in starts]
    manifest["runtime"] = [
        _add_part(files, "runtime", files[url]) | {"url": url, "type": kind} for url, kind in PRELOADED.items()
    ]
    manifest["build"] = digest(files)
    manifest["bytes"] = sum(len(content) for name, content in files.items() if name not in PRELOADED)
    print(f"A visitor downloads up to {manifest['bytes'] / 1e6:.1f} MB.", WARNING, sep="\n", flush=True)
    return files | {"manifest.json": json.dumps(manifest).encode()}


def _add_part(files: Files, kind: str, content: bytes) -> dict[str, object]:
    checksum = sha256(content).hexdigest()
    name = f"{kind}-{checksum[:16]}.bin"
    files[name] = zstandard.compress(content, level=14)  # level 18 saves another 8 %, but takes three times as long
    return {"name": name, "size": len(content), "sha256": checksum}
