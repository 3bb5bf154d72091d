"""Finds the files that a page uses: what its commands name, what it includes, and what those files use in turn.

A course rarely states in which directory a command runs. So a path is looked up below the latest `cd`, then from the
page's directory upward, and last by its end alone.
"""

import posixpath
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from itertools import pairwise

from core.teaching.kit_check.course import Course
from core.teaching.kit_check.pages import PAGES, SCRIPT, Page
from core.terminal.kits.charts import repository_charts, select
from core.terminal.kits.folders import parents_of
from core.terminal.kits.kit import join
from core.terminal.kubectl.cli.kustomize.loading import FILE_NAMES

DOCKERFILES = ("dockerfile", "containerfile")
INCLUDE = re.compile(r"^include::(?:[^\[\n$]*+\$)?([^\[\n]++)\[", re.MULTILINE)
MENTION = re.compile(r"[`(]([\w./-]{1,200}\.ya?ml)[`)]")
RESOURCE = re.compile(r"""^ *+- ++(?:path: )?["']?([^\s"']++)""", re.MULTILINE)
FILE_FLAGS = ("-f", "--filename", "-k", "--kustomize", "kustomize", "-Rf")
USED_MAX, CANDIDATES_MAX = 500, 50  # files of one page, and files of one name


class References:
    """`texts` has the files that the check has read, and `pages` the code of the pages and scripts among them."""

    def __init__(self, course: Course, texts: Mapping[str, str], pages: Mapping[str, Page]) -> None:
        self._course, self._texts, self._pages = course, texts, pages
        self._direct: dict[str, list[str]] = {}
        self._by_name: dict[str, list[str]] = defaultdict(list)
        self._below: dict[str, list[str]] = defaultdict(list)
        for path in (*texts, *sorted(course.kit.directories)):
            self._by_name[posixpath.basename(path)].append(path)
        for path in (path for path in texts if not path.lower().endswith((*PAGES, SCRIPT))):
            for directory in ("", *parents_of(path)):
                self._below[directory].append(path)

    def used_by(self, page: str) -> list[str]:
        """Return the page and the files that it uses."""
        found, seen = [page], {page}
        for path in found:
            if len(found) >= USED_MAX:
                break
            if path not in self._direct:
                self._direct[path] = list(dict.fromkeys(self._named_in(path)))
            found += [each for each in self._direct[path] if each not in seen]
            seen.update(self._direct[path])
        return found

    def missing_includes(self) -> Iterator[str]:
        """Yield each page with the name of a file that it includes, and that is not found."""
        for path in sorted(self._pages):
            directory = posixpath.dirname(path)
            names = dict.fromkeys(INCLUDE.findall(self._texts[path]))
            yield from (f"{path}: {name}" for name in names if self._find(name, directory, directory) is None)

    def _named_in(self, path: str) -> Iterator[str]:
        text, directory = self._texts[path], posixpath.dirname(path)
        names = RESOURCE.findall(text) if posixpath.basename(path) in FILE_NAMES else INCLUDE.findall(text)
        if path in self._pages:
            yield from self._named_in_commands(self._pages[path], directory)
            if not self._pages[path].commands:  # a task that leaves the commands to the learner
                names += MENTION.findall(text)
        for name in dict.fromkeys(names):
            yield from self._files(self._find(name, directory, directory), "kubectl")

    def _named_in_commands(self, page: Page, home: str) -> Iterator[str]:
        directory, seen = home, set()
        piped = {each.line for each in page.commands if each.words[0] in ("kubectl", "k") and "-" in each.words}
        for command in page.invocations:
            program, *args = command.words
            if program == "cd" and args:
                found = self._find(args[0], directory, home)
                directory = home if found is None else found
            for name in _file_names(command.words, is_piped=command.line in piped):
                if (program, name, directory) not in seen:
                    seen.add((program, name, directory))
                    found = self._chart(name) or self._find(name, directory, home)
                    yield from self._files(found, program, is_recursive=bool({"-R", "-Rf", "--recursive"} & {*args}))

    def _chart(self, reference: str) -> str | None:
        prefix, _, name = reference.rpartition("/")
        url = self._course.repositories.get(prefix)
        chart = select(repository_charts(self._course.kit, url) or [], name, "") if url else None
        return chart.path if chart else None

    def _find(self, name: str, directory: str, home: str) -> str | None:
        """Return the path of a file or directory in the kit, or None."""
        kit = self._course.kit
        if "://" in name:
            return kit.path_of(name) or kit.directory_of(name)
        name = posixpath.dirname(name) if "*" in name else name
        for start in (directory, home, *sorted(parents_of(home), key=len, reverse=True), ""):
            if (path := join(start, name)) in kit.files or path in kit.directories:
                return path
        end = re.sub(r"^(?:.*[$}~][^/]*|[./]*)/", "", name[-200:]).rstrip("/")
        candidates = self._by_name.get(posixpath.basename(end), [])[:CANDIDATES_MAX]
        matches = [each for each in candidates if f"/{each}".endswith(f"/{end}") or end.endswith(f"/{each}")]
        near = [each for each in matches if each.startswith(f"{home}/")]
        if len({kit.files.get(each, each) for each in matches}) == 1:  # copies of one file
            matches = matches[:1]
        if not near and "/" not in end and self._belongs_to_other_page(matches):
            return None
        return (near or matches)[0] if len(near or matches) == 1 else None

    def _belongs_to_other_page(self, paths: list[str]) -> bool:
        """A learner often writes a file, such as pod.yaml, whose name another lesson has too."""
        return any(join(posixpath.dirname(path), "README.md") in self._pages for path in paths)

    def _files(self, path: str | None, program: str, *, is_recursive: bool = False) -> list[str]:
        """Return the files that a program reads at a path."""
        if path is None:
            return []
        if path in self._texts:
            return [path]
        below = self._below.get(path, [])[:USED_MAX]
        if program == "helm":
            return below if join(path, "Chart.yaml") in self._texts else []
        is_build = program in ("docker", "podman")
        read = [each for each in below if each.lower().endswith(DOCKERFILES) == is_build]
        read = [each for each in read if is_recursive or posixpath.dirname(each) == path]
        return [each for each in read if posixpath.basename(each) in FILE_NAMES] or read


def _file_names(words: tuple[str, ...], *, is_piped: bool) -> list[str]:
    """Return the words that can name something that a command applies, builds or runs."""
    program, *args = words
    if program in ("kubectl", "k"):
        parts = (part for word in args for part in (word.split("=", 1) if word.startswith("-") else [word]))
        values = [value for flag, value in pairwise(parts) if flag in FILE_FLAGS]
        return [name for value in values for name in value.split(",")] if {"logs", "delete"}.isdisjoint(args) else []
    if is_piped or program == "helm" or (program in ("docker", "podman") and "build" in args):
        return [word for word in args if word and not word.startswith("-")]
    scripts = args if program in ("sh", "bash", "source", ".", "curl", "wget") else [program]
    return [word for word in scripts if word.endswith(SCRIPT)]
