"""Runs kubectl and Helm on a `FakeProcess`, and stands in for the real programs."""

import io
import shlex
import shutil
import tarfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from core.models import Cluster
from core.terminal.kubectl.cli.main import builtin_kubectl, kubectl
from core.terminal.kubectl.helm import helm
from tests.support.terminal.kubectl.process import FakeProcess

PROGRAMS = {"kubectl": kubectl, "builtin": builtin_kubectl, "helm": helm}
CHART = b"apiVersion: v2\nname: demo\nversion: 0.1.0\n"

# Records its arguments, environment and files in RECORDS, and prints its arguments to standard error.
STAND_IN = r"""#!/bin/sh
[ "$*" = "version --short" ] && { echo VERSION; exit; }
record="RECORDS/$$"
/usr/bin/env > "$record.env"
PATH=/usr/bin:/bin
cp -R . "$record"
printf '%s\0' "$@" > "$record.args"
case "$1 $2" in
  "get forever") echo "$$"; exec sleep 3600 ;;
  "get stubborn") trap 'echo > "$record.signalled"' TERM; printf ready; while :; do sleep 60 & wait; done ;;
  "get failure") echo out; echo error >&2; exit 3 ;;
  "create /"*) mkdir -p "$2/templates" "$2/charts"; echo chart > "$2/Chart.yaml"; echo notes > "$2/templates/NOTES.txt" ;;
  "package "*) echo archive > "${3#--destination=}/demo-0.1.0.tgz" ;;
esac
case "$*" in "get namespaces "*--watch*) echo "$$"; exec sleep 3600 ;; esac
echo "$@" >&2
"""


@dataclass
class Call:
    """One run of the stand-in. `files` are those of its sandbox, by relative path."""

    args: list[str]
    environment: dict[str, str]
    files: dict[str, str]

    def read(self, path: str) -> str:
        return self.files[path.removeprefix(f"{self.environment['HOME']}/")]

    def values(self, flag: str) -> list[str]:
        return [word.partition("=")[2] for word in self.args if word.startswith(f"--{flag}=")]


class Recorder:
    """The stand-in program, in a directory of its own."""

    def __init__(self, directory: Path, version: str = "v4.2.0") -> None:
        self.records, self.program = directory / "records", directory / "program"
        self.records.mkdir(parents=True)
        self.program.write_text(STAND_IN.replace("RECORDS", str(self.records)).replace("VERSION", version))
        self.program.chmod(0o700)

    def calls(self) -> list[Call]:
        """Return the runs since the last call of this method."""
        calls = []
        for args in sorted(self.records.glob("*.args"), key=lambda path: path.stat().st_mtime_ns):
            copy = args.with_suffix("")
            environment = dict(line.split("=", 1) for line in args.with_suffix(".env").read_text().splitlines())
            paths = filter(Path.is_file, copy.rglob("*"))
            files = {str(path.relative_to(copy)): path.read_bytes().decode(errors="replace") for path in paths}
            calls.append(Call(args.read_bytes().decode().split("\0")[:-1], environment, files))
        shutil.rmtree(self.records)
        self.records.mkdir()
        return calls


async def run(
    cluster: Cluster, line: str, files: dict[str, bytes] | None = None, **more: Any
) -> tuple[FakeProcess, int]:
    """Run a command. `builtin ARGS` is the built-in kubectl, and `more` goes to `FakeProcess`."""
    program, *args = shlex.split(line)
    process = FakeProcess(cluster, args, files=files, **more)
    return process, await PROGRAMS[program](process)


def archive(members: Mapping[str | tarfile.TarInfo, bytes]) -> bytes:
    """Return a `.tgz`."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz", compresslevel=1) as tar:
        for member, content in members.items():
            info = tarfile.TarInfo(member) if isinstance(member, str) else member
            info.size = len(content)
            tar.addfile(info, io.BytesIO(content))
    return packed.getvalue()
