"""`helm repo` and `helm search repo`, on the repositories of the course kit. The real Helm never sees a repository."""

import json
from collections.abc import Sequence
from functools import partial

import yaml

from core.terminal.kits.charts import ChartVersion, listing_notice, read_metadata, repository_charts, text_field
from core.terminal.kits.versions import satisfies
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.threads import compute

CONFIG = ".config/helm/repositories.yaml"
ANY_PRERELEASE = ">0.0.0-0"
COLUMN_MAX = 50
PADDING_MAX = 200  # so that one long cell does not lengthen every row


async def repo(files: Files, command: Command) -> str:
    """Run `helm repo`, and return its output. Raises Failed, Refused."""
    action, *names = command.names
    known = await read_repositories(files)
    if action == "add":
        return await _add(files, command, known)
    if action in ("list", "ls"):
        if not known and command.value("output", "table") == "table":
            raise Failed("error: no repositories to show")
        return formatted(command, ("name", "url"), list(known.items()))
    if action in ("update", "up"):
        return await _update(files, known, names)
    if not names:
        raise Failed('error: "helm repo remove" requires at least 1 argument')
    for name in names:
        if known.pop(name, None) is None:
            raise Failed(f'error: no repo named "{name}" found')
    await _write_repositories(files, known)
    return "".join(f'"{name}" has been removed from your repositories\n' for name in names)


async def search(files: Files, command: Command) -> str:
    """Run `helm search repo`, and return its output. Raises Failed, Refused."""
    if not (known := await read_repositories(files)):
        raise Failed("error: no repositories configured")
    kit, keyword = await files.process.downloads.refresh_kit(), " ".join(command.names[1:]).lower()
    await _report_unlisted(files)
    rows: dict[tuple[str, str], tuple[str, ...]] = {}
    for repository, url in known.items():
        for chart in await compute(partial(repository_charts, kit, url)) or ():
            name = f"{repository}/{chart.name}"
            if keyword in f"{name}\n{chart.description}".lower() and satisfies(chart.version, constraint_of(command)):
                key = name, chart.version if command.has("versions") else ""
                rows.setdefault(key, (name, chart.version, chart.app_version, chart.description))
    found = sorted(rows.values(), key=lambda row: (keyword not in row[0].lower(), row[0]))
    if command.value("output", "table") != "table":
        return formatted(command, ("name", "version", "app_version", "description"), found)
    header = ("NAME", "CHART VERSION", "APP VERSION", "DESCRIPTION")
    return table([header, *([_shortened(cell) for cell in row] for row in found)]) if found else "No results found\n"


def constraint_of(command: Command) -> str:
    """Return the versions that `--version` and `--devel` select."""
    return command.value("version", ANY_PRERELEASE if command.has("devel") else "")


async def charts_at(files: Files, url: str) -> list[ChartVersion]:
    """Return the charts of a repository. Raises Refused if the kit lacks it."""
    downloads = files.process.downloads
    charts = await compute(partial(repository_charts, await downloads.refresh_kit(), url))
    if charts is None:
        raise downloads.refusal(url)
    await _report_unlisted(files)
    return charts


async def _report_unlisted(files: Files) -> None:
    if notice := await compute(partial(listing_notice, files.process.downloads.kit)):
        await files.process.write_error(f"cluster-viz: {notice}\n".encode())


async def read_repositories(files: Files) -> dict[str, str]:
    """Return the URL of each repository that the learner has added."""
    if not await files.exists(path := _config_path(files)):
        return {}
    listed = (await compute(partial(read_metadata, await files.read(path)))).get("repositories", ())
    return {text_field(each, "name"): text_field(each, "url") for each in listed if isinstance(each, dict)}


def formatted(command: Command, fields: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Return rows in the format of `--output`. Raises Failed."""
    output, objects = command.value("output", "table"), [dict(zip(fields, row, strict=True)) for row in rows]
    if output == "table":
        return table([[field.upper() for field in fields], *rows])
    if output not in ("json", "yaml"):
        raise Failed(f'error: invalid argument "{output}" for "-o, --output" flag: invalid format type')
    return json.dumps(objects, separators=(",", ":")) + "\n" if output == "json" else yaml.safe_dump(objects)


def table(rows: Sequence[Sequence[str]]) -> str:
    """Return padded columns with tabs between them, as Helm prints them."""
    widths = [min(max(map(len, column)), PADDING_MAX) for column in zip(*rows, strict=True)]
    return "".join("\t".join(map(str.ljust, row, widths, strict=False)) + "\n" for row in rows)


async def _add(files: Files, command: Command, known: dict[str, str]) -> str:
    if len(command.names) != 3:
        raise Failed('error: "helm repo add" requires 2 arguments\n\nUsage:  helm repo add [NAME] [URL] [flags]')
    _, name, url = command.names
    if "/" in name:
        raise Failed(f"error: repository name ({name}) contains '/', please specify a different name without '/'")
    if not url.startswith(("http://", "https://")):
        raise Failed(f'error: looks like "{url}" is not a valid chart repository or cannot be reached')
    if name in known and not command.has("force-update"):
        if known[name] != url:
            raise Failed(f"error: repository name ({name}) already exists, please specify a different name")
        return f'"{name}" already exists with the same configuration, skipping\n'
    await charts_at(files, url)
    await _write_repositories(files, known | {name: url})
    return f'"{name}" has been added to your repositories\n'


async def _update(files: Files, known: dict[str, str], names: Sequence[str]) -> str:
    """The home directory can list the repositories of another class's kit, so one that is missing is no error."""
    if not known:
        raise Failed("error: no repositories found. You must add one before updating")
    downloads = files.process.downloads
    kit = await downloads.refresh_kit()
    lines = ["Hang tight while we grab the latest from your chart repositories..."]
    for name in names or known:
        if name not in known:
            raise Failed(f"error: no repositories found matching '{name}'.  Nothing will be updated")
        if await compute(partial(repository_charts, kit, known[name])) is None:
            lines.append(f'...Unable to get an update from the "{name}" chart repository ({known[name]}):')
            lines.append(f"\t{downloads.refusal(known[name])}")
        else:
            lines.append(f'...Successfully got an update from the "{name}" chart repository')
    return "\n".join([*lines, "Update Complete. ⎈Happy Helming!⎈\n"])


async def _write_repositories(files: Files, known: dict[str, str]) -> None:
    listed = [{"name": name, "url": url} for name, url in known.items()]
    await files.write(_config_path(files), yaml.safe_dump({"apiVersion": "", "repositories": listed}).encode())


def _config_path(files: Files) -> str:
    return f"{files.process.env.get('HOME', '')}/{CONFIG}"


def _shortened(cell: str) -> str:
    cell = " ".join(cell.split())
    return cell if len(cell) <= COLUMN_MAX else f"{cell[: COLUMN_MAX - 3]}..."
