"""`helm pull` and `helm dependency`, which copy charts into the workstation."""

import hashlib
import json
import posixpath
from functools import partial
from typing import Any

import yaml

from core.terminal.kits.charts import text_field
from core.terminal.kits.versions import satisfies
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.helm.charts import Chart, read_chart
from core.terminal.kubectl.helm.references import (
    dependencies_of,
    dependency_chart,
    find_chart,
    identity,
    package,
    subcharts_of,
)
from core.terminal.kubectl.helm.repositories import table
from core.terminal.kubectl.threads import compute

LOCKED = ("name", "version", "repository")
OUT_OF_SYNC = (
    "error: the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). "
    "Please update the dependencies"
)


async def pull(files: Files, command: Command) -> str:
    """Run `helm pull`, which prints nothing. Raises Failed, Refused."""
    if not command.names:
        raise Failed('error: "helm pull" requires at least 1 argument')
    for reference in command.names:
        chart, destination = await find_chart(files, command, reference), command.value("destination")
        if command.has("untar"):
            await _untar(files, chart, posixpath.join(destination, command.value("untardir"), identity(chart)[0]))
        else:
            name, content = await compute(partial(package, chart))
            await files.write(posixpath.join(destination, name), content)
    return ""


async def dependency(files: Files, command: Command) -> str:
    """Run `helm dependency`, and return its output. Raises Failed, Refused."""
    action, path, *others = (*command.names, ".")
    if others[1:]:
        raise Failed(f'error: "helm dependency {action}" accepts at most 1 argument')
    if action in ("list", "ls"):
        return await _list(files, path)
    return await update(files, path, keeps_versions=action == "build")


async def update(files: Files, path: str, *, keeps_versions: bool = False) -> str:
    """Put each dependency into `charts/`, and write the lock file. With `keeps_versions`, follow an existing one."""
    chart = await read_chart(files, path)
    lock_name = "requirements.lock" if "requirements.yaml" in chart else "Chart.lock"
    if not (declared := await compute(partial(dependencies_of, chart))):
        return ""
    is_locked = keeps_versions and lock_name in chart
    wanted = await compute(partial(dependencies_of, chart, (lock_name,))) if is_locked else declared
    if is_locked and not (len(wanted) == len(declared) and all(map(_fulfills, wanted, declared, strict=False))):
        raise Failed(OUT_OF_SYNC)
    locked = [{key: text_field(each, key) for key in LOCKED} for each in wanted]
    archives: dict[str, bytes] = {}
    for each in (each for each in locked if each["repository"]):
        subchart = await dependency_chart(files, path, each)
        each["version"] = identity(subchart)[1]
        archives.update([await compute(partial(package, subchart))])
    vendored = {each["name"] for each in locked if not each["repository"]}
    subcharts = await compute(partial(subcharts_of, chart))
    kept = {f"{directory}.tgz" for directory, (name, _) in subcharts.items() if name in vendored}
    await _replace_archives(files, f"{path}/charts", archives, kept)
    if not is_locked:
        await files.write(f"{path}/{lock_name}", _lock_file(declared, locked))
    remote = (each for each in locked if each["repository"] and not each["repository"].startswith("file:"))
    downloads = "".join(f"Downloading {each['name']} from repo {each['repository']}\n" for each in remote)
    return f"Saving {len(locked)} charts\n{downloads}Deleting outdated charts\n"


async def _untar(files: Files, chart: Chart, directory: str) -> None:
    if await files.exists(directory):
        raise Failed(f"error: failed to untar: a file or directory with the name {directory} already exists")
    for name, content in chart.items():
        await files.write(f"{directory}/{name}", content)


async def _list(files: Files, path: str) -> str:
    chart = await read_chart(files, path)
    subcharts, rows = await compute(partial(subcharts_of, chart)), []
    for each in await compute(partial(dependencies_of, chart)):
        name, constraint, url = (text_field(each, key) for key in LOCKED)
        status = "missing"
        for directory, (_, version) in (pair for pair in subcharts.items() if pair[1][0] == name):
            status = (
                "wrong version" if not satisfies(version, constraint) else "unpacked" if directory == name else "ok"
            )
        rows.append((name, constraint, url, status))
    if not rows:
        return f"WARNING: no dependencies at {posixpath.normpath(f'{path}/charts')}\n"
    return table([("NAME", "VERSION", "REPOSITORY", "STATUS"), *rows]) + "\n"


async def _replace_archives(files: Files, directory: str, archives: dict[str, bytes], kept: set[str]) -> None:
    for name, content in archives.items():
        await files.write(f"{directory}/{name}", content)
    for name in await files.names(directory) or () if archives else ():
        if name.endswith(".tgz") and name not in archives and name not in kept:
            await files.process.remove_file(f"{directory}/{name}")


def _fulfills(locked: dict[str, Any], declared: dict[str, Any]) -> bool:
    version, constraint = text_field(locked, "version"), text_field(declared, "version")
    return text_field(locked, "name") == text_field(declared, "name") and (
        version == constraint or satisfies(version, constraint)
    )


def _lock_file(declared: list[dict[str, Any]], locked: list[dict[str, str]]) -> bytes:
    fields = (*LOCKED, "condition", "alias")
    requested = [{key: text_field(each, key) for key in fields if key in each} for each in declared]
    digest = hashlib.sha256(json.dumps([requested, locked], separators=(",", ":")).encode()).hexdigest()
    return yaml.safe_dump({"dependencies": locked, "digest": f"sha256:{digest}"}).encode()
