"""Checks the images, API versions and remote resources in YAML and JSON.

It reads lines and parses nothing, because courses print fragments and templates, and because each finding needs its line.
"""

import posixpath
import re
from collections.abc import Iterator

from core.lib.kube.declarations import NOT_RESOURCES
from core.lib.kube.registry import BUILT_IN
from core.lib.language import marked, tr
from core.teaching.kit_check import aliases, remotes
from core.teaching.kit_check.classes import check_storage_class
from core.teaching.kit_check.containers import containers_in
from core.teaching.kit_check.course import Course
from core.teaching.kit_check.findings import API_VERSION, Effect, Problem
from core.teaching.kit_check.images import ANY_CONTAINER, check_image
from core.terminal.kits.charts import text_field
from core.terminal.kubectl.cli.kustomize.loading import FILE_NAMES, REMOTE
from core.terminal.kubectl.helm.references import dependencies_of

Located = Iterator[tuple[int, Problem]]
"""Problems with the index of their line."""

IMAGE_FIELD = re.compile(r"""(?:^[ \t-]*+|[{,] *+)"?(?:image|newName)"?: *+["']?([^\s"',{}]++)(?!\{)""")
CHART_IMAGE = re.compile(r""" ++repository: *+["']?([^\s"':]++)(?!:)""")
TYPE_FIELD = re.compile(r"""(?:^([ \t-]*+)|[{,] *+)"?(apiVersion|kind)"?: *+["']?([\w./-]+)""")
NOT_OBJECTS = ("List", "Config", "Status", "Scale", "Eviction", "TokenRequest")
PUBLIC_HOST = re.compile(
    r".+\.(com|org|net|io|dev|sh|ly|co|me|app|info|edu|de)(?<!nip\.io)(?<!sslip\.io)(?<!localtest\.me)"
)
CONDITION = re.compile(r"\s*+\{\{-? *+if ")
COMMAND_FIELD = re.compile(r'([ \t-]*+)"?(?:command|args)"?:')
DOWNLOADER_OR_URL = re.compile(r"""\b(?:curl|wget|git|clone)\b|https?://([\w.-]{1,253}+)[^\s"',;\])]*+""")

OTHER_VERSION = marked("the cluster does not serve this version; use {version}")
NO_KIND = marked("the cluster does not have this kind, and no CustomResourceDefinition in the kit adds it")


def check_objects(course: Course, lines: list[str]) -> Located:
    """Check the images, the downloads and the types of manifests."""
    yield from _check_downloads(course, lines)
    has_alternatives = any(".Capabilities" in line for line in lines)  # a template that selects an API version
    containers = containers_in(lines)
    is_output = any("resourceVersion:" in line for line in lines)
    fields: dict[int, dict[str, tuple[int, str]]] = {}  # by indentation
    for index, line in enumerate(lines):
        if line.lstrip().startswith("#"):
            continue
        if line.lstrip().startswith("---"):
            fields.clear()
        for image in IMAGE_FIELD.findall(line) if "image" in line or "newName" in line else ():
            yield from (
                (index, problem) for problem in check_image(course, image, containers.get(index, ANY_CONTAINER))
            )
        if not is_output:
            yield from ((index, problem) for problem in aliases.check_field(course, line))
            yield from ((index, problem) for problem in check_storage_class(course.class_names, line))
        for indent, key, value in TYPE_FIELD.findall(line) if "kind" in line or "apiVersion" in line else ():
            found = fields[len(indent)] = ({} if "-" in indent else fields.get(len(indent), {})) | {key: (index, value)}
            if len(found) == 2 and len(indent) == min(fields) and not has_alternatives:
                at, version = found.pop("apiVersion")
                yield from ((at, problem) for problem in _check_type(course, version, found.pop("kind")[1]))


def check_manifest_file(course: Course, path: str, text: str) -> Located:
    """Check a manifest, a kustomization, or the metadata or values of a chart."""
    directory, name = posixpath.split(path)
    lines = text.split("\n")
    if name in FILE_NAMES:
        yield from _check_resources(course, lines)
    if name in ("Chart.yaml", "requirements.yaml"):
        yield from _check_dependencies(course, directory, text)
    elif name == "values.yaml" and posixpath.join(directory, "Chart.yaml") in course.kit.files:
        yield from _check_values(course, lines)
    elif "apiVersion" in text and CONDITION.match(text):  # a template that the chart's values can turn off
        for index, problem in check_objects(course, lines):
            yield index, problem if problem.entry else problem._replace(effect=Effect.NONE)
    elif "apiVersion" in text or name in FILE_NAMES:
        yield from check_objects(course, lines)


def has_unpinned_volume(text: str) -> bool:
    """Return whether a file has a hostPath PersistentVolume that a Pod on any node can claim."""
    documents = (each for each in text.split("\n---") if "hostPath:" in each and "nodeAffinity:" not in each)
    return any(re.search(r"kind: PersistentVolume\b", each) for each in documents)


def _check_downloads(course: Course, lines: list[str]) -> Located:
    """Find the public URLs that follow curl, wget or git in a container's `command` and `args`."""
    column, program = None, ""
    for index, line in enumerate(lines):
        content = line.lstrip(" \t-")
        if not content or content.startswith("#"):
            continue
        if field := COMMAND_FIELD.match(line):
            column = len(field[1])
        elif column is None or len(line) - len(content) <= column:
            column, program = None, ""
            continue
        for word in DOWNLOADER_OR_URL.finditer(line):
            if not (host := word[1]):
                program = word[0]
            elif program and PUBLIC_HOST.fullmatch(host) and host not in course.hosts:
                yield from ((index, each) for each in _check_download(course, program, word[0]))


def _check_download(course: Course, program: str, url: str) -> Iterator[Problem]:
    if program in ("git", "clone"):
        return remotes.check_remote(course.kit, url, "")
    return remotes.check_file(course.kit, url, has_browser=False)


def _check_type(course: Course, api_version: str, kind: str) -> Iterator[Problem]:
    group = api_version.rpartition("/")[0]
    is_built_in = group in BUILT_IN.by_group or "." not in group
    if BUILT_IN.find_by_kind(api_version, kind) or NOT_RESOURCES.fullmatch(group):
        return
    if kind.endswith(NOT_OBJECTS) if is_built_in else group in course.api_groups:
        return
    served = next((row for row in BUILT_IN.served if row.kind == kind and is_built_in), None)
    message = tr(OTHER_VERSION, version=served.api_version) if served else tr(NO_KIND)
    yield Problem(API_VERSION, f"{api_version} {kind}", message, fails_on_kubernetes=is_built_in)


def _check_resources(course: Course, lines: list[str]) -> Located:
    for index, line in enumerate(lines):
        if line.lstrip().startswith(("- ", "resources:")):
            for target in filter(REMOTE.match, re.split(r"""[\s"',\[\]]+""", line.partition(" #")[0])):
                yield from ((index, problem) for problem in remotes.check_kustomization(course.kit, target))


def _check_values(course: Course, lines: list[str]) -> Located:
    """A chart assembles a name from several values, so a pull of one part would prove nothing."""
    for index, line in enumerate(lines):
        if found := IMAGE_FIELD.match(line) or CHART_IMAGE.match(line):
            yield from ((index, problem) for problem in check_image(course, found[1]) if problem.entry)


def _check_dependencies(course: Course, directory: str, text: str) -> Located:
    for each in dependencies_of({"Chart.yaml": text.encode()}) if "://" in text and "dependencies" in text else ():
        name, constraint, url = (text_field(each, key) for key in ("name", "version", "repository"))
        included = posixpath.join(directory, "charts", name)
        if url.startswith(("http", "oci")) and not any(path.startswith(included) for path in course.kit.files):
            index = text.partition(url)[0].count("\n")
            yield from ((index, problem) for problem in remotes.check_chart(course.kit, url, name, constraint))
