"""Checks the URLs, Git remotes and Helm repositories that a course names, and looks for their files in the kit."""

import posixpath
import re
from collections.abc import Iterator

from core.lib.language import marked, tr
from core.teaching.kit_check.findings import URL, Entry, Problem
from core.terminal.kits.addresses import DEFAULT_REFS, address_of, directory_readings, raw_file_readings, remote_of
from core.terminal.kits.allowlist import allowed_target
from core.terminal.kits.charts import repository_charts, select
from core.terminal.kits.kit import Kit
from core.terminal.workstation.git.main import cloned_directory

BINARY = re.compile(r"(?i)(?:linux|darwin)[-_/](?:amd64|arm64|x86_64|64bit)|\.(?:deb|rpm|exe)$")

NO_BINARIES = marked("a downloaded program does not run in the simulator")
NOT_IN_KIT = marked("it is not in the kit")
NEEDS_BROWSER = marked("it is not in the kit, so it works only if the learner's browser can fetch it, and not in exams")
NO_FILE = marked("the kit has no file {path}")
NO_CHART = marked("the kit's copy of this repository has no chart {chart}")
HAS_VARIABLE = marked("it depends on a variable, and the kit has nothing below its fixed part")


def check_file(kit: Kit, url: str, *, has_browser: bool = True) -> Iterator[Problem]:
    """Check a URL that a command downloads."""
    fixed, has_variable, _ = url.partition("$")
    if BINARY.search(url) and kit.path_of(url) is None:
        yield Problem(URL, url, tr(NO_BINARIES))
    elif has_variable:
        if kit.path_of(f"{fixed}main/_") is None and fixed.count("/") > 2:
            directory = fixed.rpartition("/")[0] + "/"
            yield Problem(URL, url, tr(HAS_VARIABLE), Entry("urls", directory, _vendored(directory)))
    elif (path := kit.path_of(url)) is None:
        message = NEEDS_BROWSER if has_browser and allowed_target(url) else NOT_IN_KIT
        yield Problem(URL, url, tr(message), _entry_for_file(kit, url))
    elif path not in kit.files:
        yield Problem(URL, url, tr(NO_FILE, path=path))


def check_remote(kit: Kit, url: str, ref: str) -> Iterator[Problem]:
    """Check the source of `git clone`."""
    if "$" not in url + ref and cloned_directory(kit, url, ref) is None:
        yield Problem(URL, url, tr(NOT_IN_KIT), Entry("git", _git_key(url, ref), _vendored(remote_of(url))))


def check_kustomization(kit: Kit, url: str) -> Iterator[Problem]:
    """Check a remote resource of Kustomize, which is a file or a directory."""
    if address_of(url).endswith((".yaml", ".yml", ".json")) or kit.path_of(url) in kit.files:
        yield from check_file(kit, url)
    elif "$" not in url and kit.directory_of(url) is None:
        readings = list(directory_readings(url))[1:2]  # HOST/OWNER/NAME
        entries = (Entry("git", _git_key(remote, ref), _vendored(remote)) for remote, ref, _ in readings)
        yield Problem(URL, url, tr(NOT_IN_KIT), next(entries, None))


def check_chart(kit: Kit, url: str, name: str = "", constraint: str = "") -> Iterator[Problem]:
    """Check a Helm repository, and with a `name`, one of its charts."""
    if "$" in url:
        return
    if (charts := repository_charts(kit, url)) is None:
        subject = f"{url} ({name})" if name else url
        yield Problem(URL, subject, tr(NOT_IN_KIT), Entry("helm", url.rstrip("/"), _vendored(url)))
    elif name and "$" not in name + constraint and select(charts, name, constraint) is None:
        yield Problem(URL, url, tr(NO_CHART, chart=f"{name} {constraint}".strip()))


def _entry_for_file(kit: Kit, url: str) -> Entry:
    """A file name alone, such as install.yaml, does not show that the kit has the same file. A directory does."""
    for remote, ref, path in raw_file_readings(url):
        if "/" in path and path in kit.files:
            return Entry("git", _git_key(remote, ref), ".", is_found=True)
    address = address_of(url)
    names = address.split("/")
    for path in ("/".join(names[start:]) for start in range(len(names))):
        if path in kit.files:
            return Entry("urls", f"https://{address}".replace(" ", "%20"), path, is_found="/" in path)
    return Entry("urls", url, _vendored(url), is_found=_vendored(url) in kit.files)


def _git_key(remote: str, ref: str) -> str:
    return f"https://{remote_of(remote)}" + f"#{ref}" * (ref not in DEFAULT_REFS)


def _vendored(url: str) -> str:
    return posixpath.join("vendor", address_of(url))
