"""Finds the commands, paths and names that can complete a word."""

import re
from collections.abc import Callable, Iterable

from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.inodes import DIRECTORY, EXECUTABLE, Inode
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.kernel.state import Process
from core.linux.programs.shell.builtins.table import TABLE
from core.linux.programs.shell.flavors import names

LINE_MAX = 1024  # characters before the cursor that are considered
SEPARATOR = re.compile(r"[|;&(`\n]")
WRAPPERS = re.compile(r"^\s*(?:(?:do|then|else|time|builtin|sudo|xargs|watch(?: +-n *[\d.]+)?) +)*")
LAST_WORD = re.compile(r"(?:\\.|[^\s<>=\\])*$")
SPECIAL = re.compile(r"""([\s'"\\$`|;&()<>*?\[#])""")
BEFORE_PATH = re.compile(
    r"(?:[<>] *|(?: -f +| -k +| --(?:filename|kustomize|from-file|from-env-file|patch-file)[ =](?:\S+=)?))$"
)
WORDS_MAX = 200
UNIT_DIRECTORIES = ("/etc/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system")
SUBCOMMANDS = {
    "systemctl": names("cat daemon-reload disable enable is-active is-enabled list-units restart start status stop"),
    "crictl": names("exec images inspect logs pods ps pull rm rmi stop"),
    "kubeadm": names("certs join reset token upgrade version"),
    "helm": names("create get history install lint list package repo rollback show status template uninstall upgrade"),
}


def complete(line: str, shell: Process, files: FileSystem, home: str, works: Callable[[str], bool]) -> list[str] | str:
    """Return the words that can replace the last one. For an argument of kubectl, return its command line instead."""
    before, word = last_word(line)
    aliases = shell.state.get("aliases", {})
    if not before and "/" not in word:
        return _matching(word, {*executables(files, works), *TABLE, *aliases, *shell.state.get("functions", ())})
    name, _, arguments = (before + word).partition(" ")
    name, _, arguments = f"{to_text(aliases.get(name, name))} {arguments}".partition(" ")
    takes_path = BEFORE_PATH.search(before) and " logs " not in f" {arguments}"
    if name in ("kubectl", "k") and not takes_path and not word.startswith(("./", "../", "~/", "/")):
        return f"kubectl {arguments}"
    if name in SUBCOMMANDS and arguments == word:
        return _matching(word, SUBCOMMANDS[name])
    if name in ("systemctl", "journalctl"):
        units = {to_text(each) for directory in UNIT_DIRECTORIES for each in _names(files, directory)}
        return _matching(word, {escaped(each) for each in units if each.endswith(".service")})
    if name == "ssh":
        return _matching(word, {word[: word.find("@") + 1] + host for host in _hosts(files)})
    return _matching(word, paths(files, word, home, directories_only=name == "cd"))


def last_word(line: str) -> tuple[str, str]:
    """Split the last command of a line into what precedes its last word, and that word."""
    command = WRAPPERS.sub("", SEPARATOR.split(line[-LINE_MAX:].replace("\\\n", " "))[-1])
    word = found[0] if (found := LAST_WORD.search(command)) else ""
    return command.removesuffix(word), word


def escaped(word: str) -> str:
    """Return a word as you would type it."""
    return SPECIAL.sub(r"\\\1", word)


def executables(files: FileSystem, works: Callable[[str], bool]) -> set[str]:
    """Return the commands whose program `works`. An image also has programs that are not simulated."""
    found = set()
    for directory in DEFAULT_PATH.split(":"):
        for name in _names(files, directory):
            inode = _find(files, f"{directory}/{name}")
            if inode is not None and works(inode.data.removeprefix(EXECUTABLE).partition("\n")[0]):
                found.add(to_text(name))
    return found


def paths(files: FileSystem, word: str, home: str, *, directories_only: bool) -> set[str]:
    """Return the entries of the directory that `word` has reached."""
    typed, slash, start = word.rpartition("/")
    directory = from_text(re.sub(r"\\(.)", r"\1", re.sub("^~(?=/)", home, typed + slash))) or "./"
    found = set()
    for name in _names(files, directory):
        is_directory = (inode := _find(files, directory + name)) is not None and inode.kind == DIRECTORY
        if (start.startswith(".") or not name.startswith(".")) and (is_directory or not directories_only):
            found.add(typed + slash + escaped(to_text(name)) + "/" * is_directory)
    return found


def _names(files: FileSystem, directory: str) -> list[str]:
    try:
        return files.listdir(directory)
    except SystemCallError:
        return []


def _find(files: FileSystem, path: str) -> Inode | None:
    try:
        return files.find(path)[1]
    except SystemCallError:
        return None


def _hosts(files: FileSystem) -> set[str]:
    """Return the names of other machines in /etc/hosts."""
    content = inode.data if (inode := _find(files, "/etc/hosts")) else ""
    rows = [line.partition("#")[0].split() for line in to_text(content).splitlines() if not line.startswith("127.")]
    return {escaped(name) for row in rows for name in row[1:]}


def _matching(word: str, candidates: Iterable[str]) -> list[str]:
    return sorted(each for each in candidates if each.startswith(word) and each.isprintable())[:WORDS_MAX]
