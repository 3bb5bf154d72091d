"""Checks the commands of docker and podman, and the Dockerfiles that need a compiler or a language runtime."""

import re
from collections.abc import Iterator, Sequence

from core.classroom.kit_check.course import Course
from core.classroom.kit_check.findings import COMMAND, Problem
from core.classroom.kit_check.manifests import Located, check_image
from core.language import marked, tr
from core.programs.languages import language_in
from core.workstation.docker.dockerfile import instructions_in
from core.workstation.docker.errors import BuildError, not_simulated
from core.workstation.docker.main import find_command, parse_options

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


def check_dockerfile(course: Course, text: str) -> Located:
    """A description replaces the command of a built image, but not the steps of its build."""
    is_described = any(name.rpartition("/")[2] in course.kit.config.images for name in course.built_images)
    checked = ("RUN",) if is_described else ("RUN", "CMD", "ENTRYPOINT")
    try:
        for instruction in (each for each in instructions_in(text) if each.name in checked):
            commands = re.split("[;&|]+", re.sub(r'[\[\]",]', " ", instruction.arguments))
            for tool in filter(None, (language_in([command]) for command in commands)):
                yield instruction.line - 1, Problem(COMMAND, tool, tr(NO_LANGUAGES))
    except BuildError as error:
        yield max(error.line - 1, 0), Problem(COMMAND, "docker", str(error))
