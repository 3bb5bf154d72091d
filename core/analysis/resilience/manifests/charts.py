"""Renders a Helm chart with its default values.

A chart is untrusted. Helm gets a checked copy of its files, as in the terminal, and no flag that lets a template read
the environment or look up a host. Nothing downloads a dependency.
"""

import posixpath
import re
from collections.abc import Iterable
from typing import NamedTuple, cast

from django.conf import settings

from core.analysis.resilience.manifests import clients
from core.analysis.resilience.manifests.model import bad_input
from core.analysis.resilience.manifests.sources import Source
from core.analysis.resilience.masks import Redactor
from core.lib.apimachinery import plainyaml
from core.lib.kube.nesting import DEPTH_MAX
from core.lib.language import noted
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kustomize.loading import is_below
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.helm.charts import Chart, checked
from core.terminal.kubectl.helm.main import check_version
from core.terminal.kubectl.helm.staging import write_chart
from core.terminal.kubectl.process import Process

METADATA, VALUES = "Chart.yaml", "values.yaml"
OWN_FOLDERS = ("templates", "charts", "crds")
RELEASE_MAX = 53  # characters that Helm allows
NOT_IN_NAME = re.compile(r"[^a-z0-9]+")
CAUSE_MAX = 4000  # characters of an error in which to look for values
QUOTED_YAML = re.compile(r"(?:map\[|(?<=unknown anchor )|(?<=invalid map key: )).*")

NO_HELM = noted("Helm is not installed, so this chart is not rendered. Run `{verbatim}`, and use its output.")
FAILED = noted("Helm cannot render this chart: {verbatim}")
TOO_SLOW = noted("Helm needs more than {seconds} seconds for this chart. Run helm template, and use its output.")
NO_DEPENDENCY = noted(
    "This chart lacks a dependency, and cluster-viz downloads nothing. Run helm dependency build in its folder first."
)
RENDERED = noted("The chart is rendered with its default values, as the release {name}.")


class Rendered(NamedTuple):
    """The output of `helm template`."""

    release: str
    text: str


def charts_among(paths: Iterable[str]) -> list[str]:
    """Return the folders of the charts that are no subcharts."""
    folders = {posixpath.dirname(path) for path in paths if posixpath.basename(path) == METADATA}
    subcharts = tuple(posixpath.join(folder, "charts", "") for folder in folders)
    return sorted(folder for folder in folders if not folder.startswith(subcharts))


def has_helm() -> bool:
    """Return whether the server has a Helm. A shared instance has only one that its administrator has chosen."""
    return "clients" in settings.FEATURES and bool(settings.HELM)


def new_budget() -> Files:
    """Return the counter that holds a chart to the terminal's limits. It reads no files."""
    return Files(cast("Process", None))


def render(source: Source, folder: str, paths: Iterable[str]) -> Rendered:
    """Render the chart in `folder`, which consists of some of the `paths`. Raises BadInput."""
    file = source.label(posixpath.join(folder, METADATA))
    try:
        chart = _read(source, folder, paths)
        release = _release_name(chart)
        status, output, errors = _template(release, chart)
    except TimeoutError:
        raise bad_input(TOO_SLOW.format(seconds=clients.SECONDS_MAX), file, 1) from None
    except OSError as error:
        raise bad_input(FAILED.format(verbatim=error.strerror), file, 1) from None
    except (Failed, Refused) as error:
        raise bad_input(FAILED.format(verbatim=error), file, 1) from None
    if "missing in charts/" in errors:
        raise bad_input(NO_DEPENDENCY, file, 1)
    if status:
        cause = errors.partition("Error: ")[2].partition("\n\n")[0] or f"exit status {status}"
        raise bad_input(FAILED.format(verbatim=_without_values(cause, chart)), file, 1)
    return Rendered(release, output)


def _without_values(cause: str, chart: Chart) -> str:
    """Helm quotes values and rendered YAML in its errors. Without its output, any of them could belong to a Secret."""
    text = QUOTED_YAML.sub("…", " ".join(cause[:CAUSE_MAX].split()))
    files = (content for path, content in chart.items() if posixpath.basename(path) == VALUES)
    lines = (line for content in files for line in content.decode(errors="replace").splitlines())
    quoted = {value for value in map(_value_in, lines) if value and value in text}
    return Redactor.of([{"kind": "Secret", "stringData": dict(enumerate(sorted(quoted)))}])(text)


def _value_in(line: str) -> str:
    """The file itself can be the error, so this does not parse it."""
    entry = f"{line.strip()} ".removeprefix("- ")
    value = entry.split(": ", 1)[-1].partition(" #")[0]
    return "" if entry.startswith("#") else " ".join(value.split()).strip("\"'")


def _read(source: Source, folder: str, paths: Iterable[str]) -> Chart:
    """Leave out a link that leads out of the chart, because a template can read every file of it."""
    budget = new_budget()
    root = source.resolve(folder)
    chart = {}
    for path in paths:
        if is_below(path, folder) and is_below(source.resolve(path), root):
            content = chart[posixpath.relpath(path, folder)] = source.read(path)
            budget.charge(len(content))
    return checked(budget, source.label(folder), chart)


def _release_name(chart: Chart) -> str:
    """Most charts give their objects the shortest names if the release has the name of the chart."""
    metadata, _ = plainyaml.load(chart.get(METADATA, b"{}"), DEPTH_MAX)
    name = NOT_IN_NAME.sub("-", str(metadata.get("name", "")).lower())
    return name[:RELEASE_MAX].strip("-") or "app"


def _template(release: str, chart: Chart) -> clients.Result:
    with clients.offline_sandbox() as sandbox:
        clients.wait_for(check_version(sandbox))
        directory = sandbox.home / sandbox.new_name(release)
        write_chart(directory, chart)
        return clients.run(sandbox, [settings.HELM, "template", release, str(directory)])
