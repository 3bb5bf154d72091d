"""Checks the commands of docker and podman, and the Dockerfiles that need a compiler or a language runtime."""

import posixpath
import re
from collections.abc import Iterator, Mapping, Sequence

from core.lib.language import marked, tr
from core.linux.programs.languages import language_in
from core.teaching.kit_check.course import Course
from core.teaching.kit_check.findings import COMMAND, Effect, Problem
from core.teaching.kit_check.images import check_image
from core.teaching.kit_check.manifests import Located
from core.terminal.workstation.docker.dockerfile import instructions_in
from core.terminal.workstation.docker.errors import BuildError, not_simulated
from core.terminal.workstation.docker.main import find_command, parse_options

NO_LANGUAGES = marked("compilers and language runtimes do not run; describe the image in kit.toml instead")


def check_docker(course: Course, args: Sequence[str]) -> Iterator[Problem]:
    """Raises DockerError."""
    if (found := find_command(args)) is None:
        if "--help" not in args:
            raise not_simulated(" ".join(["docker", *args[:2]]))
        return
    written, command, arguments = found
    operands = parse_options(f"docker {written}", command, arguments).operands
    if written.endswith(("run", "pull")) and operands:
        yield from check_image(course, operands[0])


def buildable_directories(course: Course, dockerfiles: Mapping[str, str]) -> dict[str, bool]:
    """Return, for each directory with Dockerfiles in or below it, whether any of them works."""
    found: dict[str, bool] = {}
    for path, text in dockerfiles.items():
        works = not any(check_dockerfile(course, text))
        for directory in _directories_above(path):
            found[directory] = works or found.get(directory, False)
    return found


def may_build(page: str, buildable: Mapping[str, bool]) -> bool:
    """Return whether the builds on a page can work, judging by the Dockerfiles that are nearest to it."""
    return next((buildable[each] for each in _directories_above(page) if each in buildable), True)


def _directories_above(path: str) -> Iterator[str]:
    while path:
        path = posixpath.dirname(path)
        yield path


def check_dockerfile(course: Course, text: str) -> Located:
    """A description replaces the command of a built image, but not the steps of its build."""
    is_described = any(name.rpartition("/")[2] in course.kit.config.images for name in course.built_images)
    checked = ("RUN",) if is_described else ("RUN", "CMD", "ENTRYPOINT")
    try:
        for instruction in (each for each in instructions_in(text) if each.name in checked):
            commands = re.split("[;&|]+", re.sub(r'[\[\]",]', " ", instruction.arguments))
            effect = Effect.ALWAYS if instruction.name == "RUN" else Effect.NONE  # the image's finding has the entry
            for tool in filter(None, (language_in([command]) for command in commands)):
                yield instruction.line - 1, Problem(COMMAND, tool, tr(NO_LANGUAGES), effect=effect)
    except BuildError as error:
        yield max(error.line - 1, 0), Problem(COMMAND, "docker", str(error))
