"""Finds the chart that an argument or a dependency names: in the workstation, at a URL, or in a repository of the kit."""

import gzip
import io
import posixpath
import tarfile
from functools import partial
from typing import Any

from core.lib.language import marked, tr
from core.terminal.kits.charts import METADATA, read_metadata, select, text_field
from core.terminal.kits.kit import MOUNT
from core.terminal.kits.versions import satisfies
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.files import URL, Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.helm.charts import Chart, checked, read_chart, unpack
from core.terminal.kubectl.helm.repositories import charts_at, constraint_of, read_repositories
from core.terminal.kubectl.threads import compute

OCI, LOCAL = "oci://", "file://"
DEPTH_MAX = 8  # of charts that depend on one another

NO_CHART = marked('the course kit has no chart "{chart}" for {url}; it has: {available}')
TOO_DEEP = marked("the chart's dependencies are nested too deeply")


async def find_chart(files: Files, command: Command, reference: str) -> Chart:
    """Return the checked files of the chart that an argument names. Raises Failed, Refused."""
    constraint = constraint_of(command)
    if command.value("repo"):
        return await repository_chart(files, command.value("repo"), reference, constraint)
    if reference.startswith(OCI):
        url, _, tagged = reference.rpartition("/")
        name, _, tag = tagged.partition(":")
        return await repository_chart(files, url, name, tag or constraint)
    if URL.match(reference):
        return await _unpacked(files, reference, await files.download(reference))
    repository, is_qualified, name = reference.partition("/")
    if not is_qualified or reference.startswith((".", "/")) or await files.exists(reference):
        return await read_chart(files, reference)
    return await repository_chart(files, await _url_of(files, repository), name, constraint)


async def repository_chart(files: Files, url: str, name: str, constraint: str, depth: int = 0) -> Chart:
    """Return a chart of the kit. Like a published chart, it includes its dependencies. Raises Failed, Refused."""
    charts = await charts_at(files, url)
    if (found := select(charts, name, constraint)) is None:
        similar = [chart for chart in charts if chart.name == name] or charts
        available = ", ".join(f"{chart.name} {chart.version}" for chart in similar[:10]) or "-"
        raise Refused(tr(NO_CHART, chart=f"{name} {constraint}".strip(), url=url, available=available))
    path = posixpath.join(MOUNT, found.path)
    return await with_dependencies(files, path, await read_chart(files, path), depth)


async def with_dependencies(files: Files, path: str, chart: Chart, depth: int = 0) -> Chart:
    """Return the chart at `path` with the subcharts that it lacks. Raises Failed, Refused."""
    if depth > DEPTH_MAX:
        raise Refused(tr(TOO_DEEP))
    present = {name for name, _ in (await compute(partial(subcharts_of, chart))).values()}
    for dependency in await compute(partial(dependencies_of, chart)):
        if text_field(dependency, "name") not in present and text_field(dependency, "repository"):
            subchart = await dependency_chart(files, path, dependency, depth + 1)
            directory = f"charts/{identity(subchart)[0]}"
            chart = chart | {f"{directory}/{name}": content for name, content in subchart.items()}
    return chart


async def dependency_chart(files: Files, parent: str, dependency: dict[str, Any], depth: int = 0) -> Chart:
    """Return a dependency of the chart in the directory `parent`. Raises Failed, Refused."""
    name, constraint, url = (text_field(dependency, key) for key in ("name", "version", "repository"))
    if url.startswith(("@", "alias:")):
        url = await _url_of(files, url.removeprefix("@").removeprefix("alias:"))
    if not url.startswith(LOCAL):
        return await repository_chart(files, url, name, constraint, depth)
    chart = await read_chart(files, posixpath.join(parent, url.removeprefix(LOCAL)))
    if not satisfies(identity(chart)[1], constraint):
        raise Failed(f"error: can't get a valid version for dependency {name}")
    return chart


def dependencies_of(chart: Chart, names: tuple[str, ...] = (METADATA, "requirements.yaml")) -> list[dict[str, Any]]:
    """Return the dependencies that these files of a chart list."""
    listed = (each for name in names for each in read_metadata(chart.get(name, b"")).get("dependencies", ()))
    return [each for each in listed if isinstance(each, dict)]


def subcharts_of(chart: Chart) -> dict[str, tuple[str, str]]:
    """Return the name and version of each direct subchart, by its directory in `charts/`."""
    paths = (path for path in chart if path.split("/")[::2] == ["charts", METADATA])
    return {path.split("/")[1]: identity({METADATA: chart[path]}) for path in paths}


def identity(chart: Chart) -> tuple[str, str]:
    """Return the name and version of a checked chart. Raises Failed."""
    metadata = read_metadata(chart.get(METADATA, b""))
    for key in ("name", "version"):
        if not text_field(metadata, key):
            raise Failed(f"error: validation: chart.metadata.{key} is required")
    return metadata["name"], metadata["version"]


def package(chart: Chart) -> tuple[str, bytes]:
    """Return the file name and the content of a chart's archive."""
    (name, version), buffer = identity(chart), io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for path, content in sorted(chart.items()):
            member = tarfile.TarInfo(f"{name}/{path}")
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    return f"{name}-{version}.tgz", gzip.compress(buffer.getvalue(), mtime=0)


async def _url_of(files: Files, repository: str) -> str:
    if (url := (await read_repositories(files)).get(repository)) is None:
        raise Failed(f"error: repo {repository} not found")
    return url


async def _unpacked(files: Files, url: str, content: bytes) -> Chart:
    return await compute(lambda: checked(files, url, unpack(files, url, content)))
