"""Corrects the command of a container, a probe or a hook."""

import re
import shlex
from collections.abc import Collection, Sequence
from pathlib import PurePosixPath

from core.analysis.references.inputs import PodSource
from core.analysis.references.model import Path
from core.analysis.why.answer import Clause
from core.analysis.why.containers import ContainerReport
from core.analysis.why.corrections import command_lines as lines
from core.analysis.why.corrections.command_lines import SHELL_SYNTAX, SPLIT, Meant, is_shell
from core.analysis.why.corrections.earlier import has_changed
from core.analysis.why.corrections.fields import fields_in, value_at
from core.analysis.why.mismatches import with_advice, with_correction
from core.analysis.why.similarity import is_typo
from core.analysis.why.subjects import Subject
from core.analysis.why.variables import environment_of
from core.analysis.why.view import View
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.images import Image, PullError, description_for, image_of
from core.lib.kube.objects import Obj
from core.lib.kube.pods import node_of
from core.lib.language import marked, tr
from core.linux.programs.addons import ingress_nginx, metrics_server
from core.linux.programs.addons.startup import declared_flags

NEEDS_SHELL = marked("Only a shell can run this line. Pass it to sh -c.")
NO_BASH = marked("The image has no bash. Use sh.")
NO_SHELL = marked("The image has no shell. Run the program directly, or use an image that has one.")
BARE_BASES = ("distroless", "scratch")
ADDONS = {"metrics-server": metrics_server, "nginx-ingress-controller": ingress_nginx}
WEB_FILES = re.compile(r"/usr/share/nginx/html|/etc/nginx/|/usr/local/apache2/")
WEB_SERVERS = ("nginx", "httpd-foreground")  # how the default commands of their images begin
COMMON_PROGRAMS = "sleep", "echo"
PROGRAM_FIELDS = "image", "command", "args"
IDLE = "sleep", "infinity"


def with_program(view: View, clause: Clause, pod: Subject, path: Path) -> Clause:
    """Correct the list at `path`, whose first item is no program: a container's command, or that of a probe."""
    first, *rest = value_at(pod.obj, path) or [""]
    field = pod.field_at(*path)
    if not view.shows_commands:
        return clause
    if first.startswith("-") and path[3:] == ("command",):
        return as_arguments(clause, pod, path[:3])
    is_missing = re.search("not found|no such file", clause.message) and f'"{first}"' in clause.message
    container = value_at(pod.obj, path[:3])
    if is_missing and is_shell(first) and (unusable := _without_shell(view, clause, pod, container)):
        return unusable
    if is_missing and first in ("bash", "/bin/bash", "/usr/bin/bash"):
        return with_advice(with_correction(clause, field, ["sh", *rest]), tr(NO_BASH))
    if is_missing and "/" in first and PurePosixPath(first).name == "sh" and first != "/bin/sh":
        advice = tr("The image has no shell at this path. Use /bin/sh.")
        return with_advice(with_correction(clause, field, ["/bin/sh", *rest]), advice)
    words = lines.split(first)
    if len(words) < 2 or f'"{first.split()[0]} ' not in clause.message:
        return clause
    if (SHELL_SYNTAX.search(first) or lines.BUILT_IN.fullmatch(words[0])) and not is_shell(words[0]):
        has_arguments = rest or (path[-1] == "command" and value_at(pod.obj, (*path[:-1], "args")))
        corrected = with_advice(with_correction(clause, field, ["sh", "-c", first]), tr(NEEDS_SHELL))
        return clause if has_arguments else _without_shell(view, clause, pod, container) or corrected
    if is_shell(words[0]) and words[1] == "-c" and len(words) > 3:
        words = first.split(None, 2)
    return with_advice(with_correction(clause, field, [*words, *rest]), tr(SPLIT))


def as_arguments(clause: Clause, pod: Subject, container: Path) -> Clause:
    """Move a container's command to the start of its arguments, so that the image's entrypoint runs."""
    command, arguments = (value_at(pod.obj, (*container, key)) or () for key in ("command", "args"))
    field = pod.field_at(*container, "command")
    return with_correction(clause, field, None, ((*container, "args"), [*command, *arguments]))


def with_start(view: View, clause: Clause, pod: Subject, container: ContainerReport, image: Image | None) -> Clause:
    """Correct the command of a container that the runtime could not start."""
    words = container.words
    has_only_options = words and words[0].startswith("-") and not container.spec.get("command")
    if view.shows_commands and has_only_options and image and image.known and image.cmd and not image.entrypoint:
        program = image.cmd[0]
        advice = tr("The image has no entrypoint that could take these args. Set command to {name}.", name=program)
        return with_advice(with_correction(clause, pod.field_at(*container.path, "command"), [program]), advice)
    if view.shows_commands and (meant := lines.through_shell(words, clause.message)):
        return _without_shell(view, clause, pod, container.spec) or with_words(clause, pod, container, meant)
    if view.shows_commands and image and image.known and (meant := _with_near_program(words, clause.message, image)):
        return with_words(clause, pod, container, meant)
    key = "command" if container.spec.get("command") or not words else "args"
    return with_program(view, clause, pod, (*container.path, key))


def with_action(view: View, clause: Clause, pod: Subject, container: ContainerReport, path: Path) -> Clause:
    """Correct the command of a probe or hook at `path`, and that of each other one that has the same."""
    words = value_at(pod.obj, path) or []
    if not (view.shows_commands and words):
        return clause
    literal = [each["name"] for each in container.spec.get("env") or () if not each.get("valueFrom")]
    meant = (
        lines.as_script(words, clause.message)
        or lines.through_shell(words, clause.message)
        or lines.with_shell_variables(words, _variables(view, pod, container), () if "lifecycle" in path else literal)
    )
    if meant and (unusable := _without_shell(view, clause, pod, container.spec)):
        return unusable
    if meant:
        clause = with_advice(clause, meant.advice)
    if meant and meant.words:
        clause = with_correction(clause, pod.field_at(*path), list(meant.words))
    else:
        clause = with_program(view, clause, pod, path)
    if not (correction := clause.mismatch and clause.mismatch.correction):
        return clause
    commands = {each[:-1] for each, _ in fields_in(container.spec, container.path) if "exec" in each}
    equal = sorted(each for each in commands - {path} if value_at(pod.obj, each) == words)
    corrected = correction.values[0][1]
    return with_correction(clause, pod.field_at(*path), corrected, *((each, corrected) for each in equal))


def meant_after_error(
    view: View, pod: Subject, container: ContainerReport, image: Image | None, log: str
) -> Meant | None:
    """Return the command that a container was meant to run, if its own has a mistake that can explain an exit."""
    if not (view.shows_commands and (words := container.words)):
        return None
    addon = ADDONS.get(image.program) if image else None
    flags = declared_flags(addon.ACTING, addon.WITHOUT_EFFECT) if addon else ()
    if meant := lines.with_split_option(words, log) or lines.with_near_flag(words, log, flags):
        return meant
    has_entrypoint = not container.spec.get("command") and (image is None or image.entrypoint)
    if has_entrypoint and (words[0].startswith("-") or " " in words[0]):  # the entrypoint can be a shell
        is_quoted = any(each[0] in log for each in lines.SHELL_VARIABLE.finditer(" ".join(words)))
        return lines.with_kubelet_variables(words, _variables(view, pod, container)) if is_quoted else None
    return (
        lines.as_script(words, log)
        or lines.with_nginx_directive(words, log)
        or lines.through_shell(words, log)
        or lines.with_kubelet_variables(words, _variables(view, pod, container))
    )


def meant_after_success(view: View, pod: Subject, container: ContainerReport, image: Image | None) -> Meant | None:
    """Return the command that would keep a container running, if no other is plausible."""
    if not view.shows_commands:
        return None
    words = container.words
    if meant := lines.as_script(words, "") or lines.through_shell(words, ""):
        return meant
    if image is None or not image.known:
        return None
    meant = lines.in_foreground(words, image.program) or _with_server(container, image)
    return meant or _idle(view, pod, container, image)


def with_words(clause: Clause, pod: Subject, container: ContainerReport, meant: Meant) -> Clause:
    """Write a corrected command into the fields that the container has used for its own."""
    clause, words = with_advice(clause, meant.advice), list(meant.words)
    command, arguments = (container.spec.get(key) or [] for key in ("command", "args"))
    if not words:
        return clause
    if not (command and arguments):
        return with_correction(clause, pod.field_at(*container.command_path), words)
    is_rewritten = words[: len(command)] != command or (len(words) > len(container.words) and words[1] == "-c")
    length = 2 if is_rewritten and is_shell(words[0]) else len(command)
    field = pod.field_at(*container.path, "command")
    return with_correction(clause, field, words[:length], ((*container.path, "args"), words[length:]))


def _with_near_program(words: Sequence[str], error: str, image: Image) -> Meant | None:
    written, *rest = words or [""]
    near = {each for each in (*image.cmd[:1], image.program, *COMMON_PROGRAMS) if each and is_typo(written, each)}
    if len(near) != 1 or f'"{written}": executable file not found' not in error:
        return None
    return Meant([*near, *rest], tr("Correct the name of the program to {name}.", name=min(near)))


def _with_server(container: ContainerReport, image: Image) -> Meant | None:
    """A script that prepares the files of a web server has replaced the command that starts it."""
    words = container.words
    if len(words) != 3 or not is_shell(words[0]) or not WEB_FILES.search(script := words[2].rstrip("; \n")):
        return None
    server = next(iter(image.cmd), "")
    if server not in WEB_SERVERS or re.search(rf"(?<![/\w]){server}(?![/\w.])", script):
        return None
    start = shlex.join(image.cmd)
    advice = tr("Your script replaces the command that starts the server. End it with: exec {command}", command=start)
    separator = "\n" if "\n" in script else " && "
    return Meant([*words[:2], f"{script}{separator}exec {start}"], advice)


def _idle(view: View, pod: Subject, container: ContainerReport, image: Image) -> Meant | None:
    words = container.words or [*image.entrypoint, *image.cmd]
    if len(words) != 1 or not is_shell(words[0]) or image.manifest or image.program:
        return None
    advice = tr(
        "A shell without input exits at once. Set command to your program, or to sleep infinity to keep it idle."
    )
    return Meant(() if _has_purpose(view, pod, container) else IDLE, advice)


def _has_purpose(view: View, pod: Subject, container: ContainerReport) -> bool:
    """Return whether a container is set up for a program, which only the user knows."""
    mounts = [each for each in container.spec.get("volumeMounts") or () if "/serviceaccount" not in each["mountPath"]]
    has_settings = any(key.endswith(("ports", "Probe", "env", "envFrom", "workingDir")) for key in container.spec)
    has_account = pod.obj["spec"].get("serviceAccountName", "default") != "default"
    had_program = any(has_changed(view, pod.field_at(*container.path, key)) for key in PROGRAM_FIELDS)
    return bool(mounts) or has_settings or has_account or had_program


def _without_shell(view: View, clause: Clause, pod: Subject, container: Obj) -> Clause | None:
    """Return the clause for an image that lacks sh or may lack it, and None for one that has it."""
    image = _image_of(view, pod, container)
    if image is None:
        return clause
    if image.base not in BARE_BASES or "/bin/sh" in image.application.get("executables", ()):
        return None
    return clause if image.manifest else with_advice(clause, tr(NO_SHELL))  # a Dockerfile can have added one


def _image_of(view: View, pod: Subject, container: Obj) -> Image | None:
    """Without a record of the container, as in the past, only an image of the catalog or with a description is known."""
    records = () if view.is_past else view.disk(node_of(pod.obj)).containers.of_pod(str(pod.key))
    if record := next((each for each in records if each.name == container["name"]), None):
        return container_image(record.config)
    try:
        image = image_of(container["image"], description_for(container["image"], pod.key.namespace, view.objects.get))
    except PullError:
        return None
    return image if image.known else None


def _variables(view: View, pod: Subject, container: ContainerReport) -> Collection[str]:
    environment = environment_of(view, PodSource(pod.field_at(), pod.obj), container.path, container.spec)
    return {each.name for each in environment.variables}
