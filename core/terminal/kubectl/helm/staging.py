"""Copies charts and values from the workstation into a sandbox, and Helm's results back."""

import posixpath
import re
from dataclasses import replace
from functools import partial
from pathlib import Path

from core.lib.language import marked, tr
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.files import URL, Files, as_text
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.sandbox import Sandbox
from core.terminal.kubectl.helm.charts import BAD_NAME, NAME, Chart, read_chart
from core.terminal.kubectl.helm.dependencies import update
from core.terminal.kubectl.helm.references import find_chart
from core.terminal.kubectl.threads import compute

VALUE_KEY = re.compile(r"(?:[\w.\[\]/-]|\\\.)+", re.ASCII)

BAD_SET_FILE = marked("--set-file requires KEY=FILE, but found {value}")


class Staging:
    """Copies the files of one command between the workstation and its sandbox."""

    def __init__(self, files: Files, sandbox: Sandbox) -> None:
        self.files, self.sandbox = files, sandbox
        self.results: dict[Path, str] = {}  # a directory that Helm writes → where its files belong

    async def stage(self, command: Command) -> Command:
        """Return the command with only the sandbox's paths. Raises Failed, Refused."""
        if command.has("help"):
            return command
        flags = {
            "values": [await self.values(path) for path in command.listed("values")],
            "set-file": [await self.value_file(pair) for pair in command.listed("set-file")],
        }
        if command.verb == "package":
            flags["destination"] = [self.result_directory(self.files.absolute(command.value("destination")))]
        else:
            flags |= {"repo": [], "version": [], "devel": []}
        flags["dependency-update"] = []
        return replace(command.with_flags(flags), names=await self.names(command))

    async def names(self, command: Command) -> tuple[str, ...]:
        """Return the positional arguments, with copies in the place of charts."""
        names = command.names
        if command.verb == "create":
            return tuple(map(self.new_chart, names))
        if command.verb in ("lint", "package"):
            return tuple([await self.chart(command, path) for path in names or ["."] * (command.verb == "lint")])
        if command.verb in ("install", "upgrade", "template", "show") and len(names) > (command.verb == "show"):
            return *names[:-1], await self.chart(command, names[-1])
        return names

    async def values(self, path: str) -> str:
        """Copy a file of `--values`."""
        content = await (self.files.read_input() if path == "-" else self.files.read_or_download(path))
        return await compute(partial(self.sandbox.stage, path, as_text(path, content).encode()))

    async def value_file(self, pair: str) -> str:
        """Copy a file of `--set-file`."""
        key, _, path = pair.partition("=")
        if not path or not VALUE_KEY.fullmatch(key):
            raise Refused(tr(BAD_SET_FILE, value=pair))
        content = await self.files.read(path)
        return f"{key}={await compute(partial(self.sandbox.stage, path, content))}"

    async def chart(self, command: Command, path: str) -> str:
        """Copy a chart. Its directory keeps a plain name, from which `--generate-name` derives the release's."""
        if command.has("dependency-update") and not URL.match(path) and await self.files.exists(f"{path}/Chart.yaml"):
            await self.files.process.write_error((await update(Files(self.files.process), path)).encode())
        is_local = command.verb in ("lint", "package")
        chart = await (read_chart(self.files, path) if is_local else find_chart(self.files, command, path))
        name = posixpath.basename(self.files.absolute(path)).partition(".")[0]
        directory = self.sandbox.new_name(path, f"/{name if NAME.fullmatch(name) else 'chart'}")
        await compute(partial(write_chart, self.sandbox.home / directory, chart))
        return str(self.sandbox.home / directory)

    def new_chart(self, path: str) -> str:
        """Return where `helm create` writes a chart."""
        name = posixpath.basename(self.files.absolute(path))
        if not NAME.fullmatch(name):
            raise Refused(tr(BAD_NAME, path=path, field="name"))
        return self.result_directory(path, f"/{name}")

    def result_directory(self, path: str, suffix: str = "") -> str:
        """Return a new directory whose files `copy_back` writes to `path`."""
        directory = self.sandbox.home / self.sandbox.new_name(path, suffix)
        (directory.parent if suffix else directory).mkdir()
        self.results[directory] = path
        return str(directory)

    async def copy_back(self) -> None:
        """Write Helm's results into the workstation."""
        for directory, path in self.results.items():
            for name, content in (await compute(partial(read_directory, directory))).items():
                target = posixpath.join(path, name)
                await (self.files.make_directory(target) if content is None else self.files.write(target, content))


def write_chart(directory: Path, chart: Chart) -> None:
    """Write checked files. Raises OSError if two paths mean the same file on this file system."""
    for name, content in chart.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        with (directory / name).open("xb") as file:
            file.write(content)


def read_directory(directory: Path) -> dict[str, bytes | None]:
    """Return the contents of the files below a directory, and None for each directory. Links are left out."""
    paths = (path for path in sorted(directory.rglob("*")) if not path.is_symlink())
    return {path.relative_to(directory).as_posix(): path.read_bytes() if path.is_file() else None for path in paths}
