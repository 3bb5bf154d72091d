"""Makes scenes of the commands that a user has typed, with the files and the working directory that they need. Pure."""

import re
import shlex
from collections.abc import Iterable, Iterator, Mapping, Sized
from typing import NamedTuple

from core.lib.language import tr
from core.models import UserCommand
from core.teaching.authoring.solutions.player import WORDS as SOLUTION_WORDS
from core.teaching.demos.commands import DEMO_WORDS
from core.teaching.history_scripts.node_files import ssh_command
from core.teaching.history_scripts.scenes import ASSIGNMENTS, Scene
from core.teaching.parsing.here_documents import HERE_DOCUMENT
from core.teaching.scripts.actions import PATH, PATH_MAX
from core.terminal.workstation import user_log
from core.terminal.workstation.image import HOME

ON_NODE = re.compile(r"([\w.-]+)# (.*)", re.DOTALL)
NAVIGATION = re.compile(r"|#.*|clear|reset|exit|logout|history|PS1=.*|ssh \S+|sudo (-i|su( -)?)|cd( [^;&|]*)?")
CHANGES_SHELL = re.compile(
    r"(^|[;&] *)((export|alias|declare|source|kubens|function|\.) |\w+ *\(\)|\w+=\S* *(;|$))| config (set|use)"
)
INTERACTIVE = re.compile(
    r"(^|[;&|] *)(sudo )?(vim?|nano|less|more|watch|top|fg|(ba)?sh$|while (true|:)|ping (?!.*-c))\b"
    r"|\b(kubectl|k) (.* )?(edit |attach |get .* (-w|--watch)\b|(port-forward|proxy)( [^&]*)?$)"
    r"|\b(logs|tail|journalctl) ([^|;&]* )?(-fu?|--follow)\b| -(it|ti) (.*\b(ba)?sh$|(?!.*-- ))"
)
EDITOR = re.compile(r"(sudo )?(vim?|nano) [^;&|]+")
OBJECT_EDITOR = re.compile(r"(\w+=\S+ )*(kubectl|k) ([^;&|]* )?edit [^;&|]+")
CONTAINER_SESSION = re.compile(r"(kubectl|k) ([^;&|]* )?(exec|run|debug) [^;&|]+")
TERMINAL_FLAGS = re.compile(r" (?:-it|-ti|-i -t|-t -i|--stdin --tty|--tty --stdin|-i --tty)(?= |$)")
TEMPLATE_KEYWORD = re.compile(r"\{\{(end|else|break|continue)\}\}")  # of Go; a drill would read a variable
SCRIPT_WORDS = {*DEMO_WORDS, *SOLUTION_WORDS}
INTERRUPTED = (130, 148)  # the exit statuses after Ctrl-C and Ctrl-Z


class Typed(NamedTuple):
    """A command from its `first` row of the log to its `last`. `line` is what the shell of its `node` has read."""

    first: UserCommand
    last: UserCommand
    line: str
    command: str
    node: str = ""

    @property
    def is_interactive(self) -> bool:
        """Whether the command has read from the keyboard, or would not have ended by itself."""
        was_interrupted = self.last.status in INTERRUPTED
        return self.first.has_input or was_interrupted or bool(INTERACTIVE.search(self.line.partition("\n")[0]))


def typed_commands(log: Iterable[UserCommand]) -> Iterator[Typed]:
    """Yield the commands of a log, except those that only move around. One for a node becomes an `ssh` command."""
    on_node = ""  # the `cd` commands of an SSH session
    rows = iter(log)
    for row in rows:
        if row.terminal == user_log.CARD:
            yield Typed(row, row, "", f"by-hand {row.text}")
            continue
        remote = ON_NODE.fullmatch(row.text)
        line = (remote[2] if remote else row.text).strip()
        if NAVIGATION.fullmatch(line):
            if remote and line.startswith("cd") and not row.status:
                on_node += f"{line}; "
            elif line.startswith(("ssh", "sudo", "exit", "logout")):
                on_node = ""
            continue
        line = re.sub(r"^kubens (?=\w)", "kubectl config set-context --current --namespace ", line)
        end = HERE_DOCUMENT.search(line)
        last = row
        while remote and end and not line.endswith(f"\n{end[1]}") and (more := next(rows, None)):
            line += "\n" + more.text.partition("# ")[2]  # a node reports each line by itself
            last = more
        if remote:
            yield Typed(row, last, line, ssh_command(remote[1], on_node + line), remote[1])
        else:
            yield Typed(row, last, line, f"$ {line}" if line.split()[0] in SCRIPT_WORDS else line)


def lost_commands(log: Sized) -> list[str]:
    """Return a note if the log is so long that it can have lost its start."""
    is_full = len(log) >= user_log.COMMANDS_MAX
    return [tr("any commands before your last {count}", count=len(log))] if is_full else []


def changes_shell(row: UserCommand) -> bool:
    """Return whether a command sets a variable, an alias or the kubeconfig, which no checkpoint has."""
    is_setting = ASSIGNMENTS.fullmatch(row.text) or CHANGES_SHELL.search(row.text.partition("\n")[0])
    return bool(is_setting) and not NAVIGATION.fullmatch(row.text) and not ON_NODE.fullmatch(row.text)


def container_session(typed: Typed) -> str:
    """Return a command that gives a container the lines that were typed in it, or nothing if there are none."""
    lines = typed.first.container_lines
    if user_log.MORE in lines or not CONTAINER_SESSION.fullmatch(typed.line):
        return ""
    lines = [line for line in lines if line.strip() not in ("", "exit", "clear") and not INTERACTIVE.search(line)]
    command, has_terminal = TERMINAL_FLAGS.subn(" -i", typed.line, count=1)
    return f"printf '%s\\n' {shlex.join(lines)} | {command}" if lines and has_terminal else ""


class Workstation:
    """Tracks the files and the working directory of a script, which starts in an empty home directory."""

    def __init__(self) -> None:
        self._written: dict[str, str | None] = {}
        self._directory = HOME  # empty if it is unknown

    def scenes(self, typed: Typed) -> Iterator[Scene]:
        """Yield an omitted scene for each part that no script can repeat, and then the command's own scene."""
        row = typed.first
        if row.terminal == user_log.CARD:
            yield Scene(typed.command)
            return
        if user_log.is_cut(row):
            yield Scene(typed.command, omission=tr("the command is too long"))
            return
        session = container_session(typed)
        if typed.is_interactive and not session:
            yield Scene(typed.command, omission=tr("it is interactive or does not end"))
            return
        for line in filter(INTERACTIVE.search, row.container_lines):
            yield Scene(line, omission=tr("it is interactive or does not end"))
        scene = Scene(_without_variables(session or typed.command))
        scene.status, scene.has_error = typed.last.status, typed.last.has_error
        yield from self.add_files(scene, row.files, row.directory)
        if user_log.MORE in row.files:
            too_many = tr("it names more than {count} files, and the others are missing", count=user_log.NAMES_MAX)
            yield Scene(typed.command, omission=too_many)
        if not typed.node:
            scene.before += self.change_directory(row.directory)
        if not typed.node and re.search(r"\b(cd|pushd|popd)\b", typed.line):
            self._directory = ""
        yield scene

    def add_files(self, scene: Scene, files: Mapping[str, str | None], directory: str) -> Iterator[Scene]:
        """Write the changed files before a scene. Yield an omitted scene for each that a script cannot contain."""
        for name, text in sorted(files.items() - self._written.items()):
            if name == user_log.MORE:
                continue
            if text is None or len(name) > PATH_MAX or not PATH.fullmatch(name):
                yield Scene(name, omission=tr("a script cannot contain this file"))
                continue
            path = f"{HOME}/{name}"
            scene.before += self.change_directory(directory if path.startswith(f"{directory}/") else HOME)
            path = path.removeprefix(f"{self._directory}/")
            scene.before.append(f"file {path}\n{_without_variables(text)}")
            if text.startswith("#!"):
                scene.before.append(f"chmod +x {path}")
        self._written |= files

    def change_directory(self, directory: str) -> list[str]:
        """Return the commands that go to a directory."""
        previous, self._directory = self._directory, directory
        if directory == previous:
            return []
        return ["cd" if directory == HOME else "mkdir -p {0} && cd {0}".format(shlex.quote(directory))]


def _without_variables(text: str) -> str:
    return TEMPLATE_KEYWORD.sub(r"{{ \1 }}", text)
