"""Corrects a command whose words are in the wrong list items, or that names a shell that the image lacks."""

import re
import shlex
from contextlib import suppress
from pathlib import PurePosixPath

from core.analysis.references.model import Path
from core.analysis.why.answer import Clause
from core.analysis.why.containers import ContainerReport
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.mismatches import with_advice, with_correction
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.kubernetes.runtime.built.images import container_image
from core.lib.kube.pods import node_of
from core.lib.language import marked, tr

SHELLS = ("sh", "bash", "ash", "dash")
BARE_BASES = ("distroless", "scratch")
SHELL_SYNTAX = re.compile(r"[;&|<>`*\n]|\$(?!\(\w+\))")
SPLIT = marked("Put the program and each of its arguments into a list item of its own.")
NEEDS_SHELL = marked("Only a shell can run this line. Pass it to sh -c.")
NO_BASH = marked("The image has no bash. Use sh.")
NO_SHELL = marked("The image has no shell. Run the program directly, or use an image that has one.")
NEEDS_OPTION = marked("Put -c before the script. Without it, the shell looks for a file with that name.")
ONE_SCRIPT = marked("The shell runs only the first item after -c. Write the whole script as one item.")


def with_program(view: View, clause: Clause, pod: Subject, path: Path) -> Clause:
    """Correct the list at `path`, whose first item is no program: a container's command, or that of a probe."""
    first, *rest = value_at(pod.obj, path) or [""]
    field = pod.field_at(*path)
    if not view.shows_commands:
        return clause
    if first.startswith("-") and path[3:] == ("command",):
        arguments = (*path[:3], "args")
        return with_correction(clause, field, None, (arguments, [first, *rest, *(value_at(pod.obj, arguments) or ())]))
    if first in ("bash", "/bin/bash", "/usr/bin/bash") and re.search("not found|no such file", clause.message):
        is_program = f'"{first}"' in clause.message  # and not a word of its script
        if is_program and _has_no_shell(view, pod, value_at(pod.obj, (*path[:3], "name"))):
            return with_advice(clause, tr(NO_SHELL))
        return with_advice(with_correction(clause, field, ["sh", *rest]), tr(NO_BASH)) if is_program else clause
    words = _words(first)
    if len(words) < 2 or f'"{first.split()[0]} ' not in clause.message:
        return clause
    if SHELL_SYNTAX.search(first) and not _is_shell(words[0]):
        has_arguments = rest or (path[-1] == "command" and value_at(pod.obj, (*path[:-1], "args")))
        corrected = with_advice(with_correction(clause, field, ["sh", "-c", first]), tr(NEEDS_SHELL))
        return clause if has_arguments else corrected
    if _is_shell(words[0]) and words[1] == "-c" and len(words) > 3:
        words = first.split(None, 2)
    return with_advice(with_correction(clause, field, [*words, *rest]), tr(SPLIT))


def with_script(view: View, clause: Clause, pod: Subject, container: ContainerReport) -> Clause:
    """Correct a shell that has exited because it did not get its script as the one item after `-c`."""
    command, arguments = (container.spec.get(key) or [] for key in ("command", "args"))
    shell, *words = [*command, *arguments] or [""]
    if not (view.shows_commands and _is_shell(shell) and words):
        return clause
    if len(words) == 1 and " " in words[0].strip() and not words[0].startswith("-"):
        script, advice = words[0], NEEDS_OPTION
    elif len(words) > 2 and words[0] == "-c" and re.fullmatch(r"[\w./-]+", words[1]):
        script, advice = shlex.join(words[1:]), ONE_SCRIPT
    else:
        return clause
    if advice == ONE_SCRIPT and any(map(SHELL_SYNTAX.search, words)):  # only the user knows which words to quote
        return with_advice(clause, tr(advice))
    if command and arguments:
        values = [shell, "-c"], ((*container.path, "args"), [script])
        clause = with_correction(clause, pod.field_at(*container.path, "command"), *values)
    else:
        clause = with_correction(clause, pod.field_at(*container.command_path), [shell, "-c", script])
    return with_advice(clause, tr(advice))


def _has_no_shell(view: View, pod: Subject, name: str) -> bool:
    """Return whether a container's image is known to lack sh, too. A Dockerfile can have added one."""
    records = () if view.is_past else view.disk(node_of(pod.obj)).containers.of_pod(str(pod.key))
    images = (container_image(each.config) for each in records if each.name == name)
    bare = (each for each in images if each.base in BARE_BASES and not each.manifest)
    return any("/bin/sh" not in each.application.get("executables", ()) for each in bare)


def _words(line: str) -> list[str]:
    with suppress(ValueError):
        return shlex.split(line)
    return []


def _is_shell(program: str) -> bool:
    return PurePosixPath(program).name in SHELLS
