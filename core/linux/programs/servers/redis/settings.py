"""The configuration of Redis, from its file and its arguments."""

from posixpath import join

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.servers.redis.protocol import RedisError, split_words
from core.linux.programs.servers.redis.values import declarations, normalized

DEFAULTS = {
    "appendonly": "no",
    "bind": "* -::*",
    "daemonize": "no",
    "dbfilename": "dump.rdb",
    "dir": ".",
    "masterauth": "",
    "maxmemory": "0",
    "maxmemory-policy": "noeviction",
    "port": "6379",
    "protected-mode": "no",
    "replica-read-only": "yes",
    "replicaof": "",
    "requirepass": "",
    "save": "3600 1 300 100 60 10000",
}
OLD_NAMES = {"slaveof": "replicaof", "slave-read-only": "replica-read-only"}
FILES = {"logfile": ("a", "Can't open the log file"), "aclfile": ("r", "Error loading ACLs")}
BAD_DIRECTIVE = "Bad directive or wrong number of arguments"
FILES_MAX, FILE_MAX = 16, 256 << 10


class Reader:
    """Collects the settings. `ignored` are the names without effect. The methods raise RedisError with Redis's message."""

    def __init__(self, system: System) -> None:
        self.system = system
        self.settings = dict(DEFAULTS)
        self.ignored: dict[str, None] = {}
        self.files = 0
        self.has_save = False

    def read_arguments(self, arguments: list[str]) -> None:
        """Read the file that the first argument names, and then the options."""
        if arguments and not arguments[0].startswith("--"):
            self.read_file(arguments.pop(0))
        lines: list[list[str]] = []
        for word in arguments:
            if word.startswith("--") or not lines:
                lines.append(word.removeprefix("--").split(" "))
            else:
                lines[-1].append(word)
        for number, words in enumerate(lines, 2):
            self._set(words, number, " ".join([words[0], *(f'"{word}"' for word in words[1:])]))

    def read_file(self, path: str) -> None:
        """Read a configuration file."""
        self.files += 1
        try:
            content = self.system.read_file(path)
        except SystemCallError as error:
            raise RedisError(f"Fatal error, can't open config file '{path}': {error}") from None
        if self.files > FILES_MAX or len(content) > FILE_MAX:
            raise RedisError(f"cluster-viz: a configuration can have {FILES_MAX} files of {FILE_MAX >> 10} KiB")
        self.system.work(len(content) // 256)
        for number, line in enumerate((each.strip(" \t\r") for each in content.split("\n")), 1):
            if line and not line.startswith("#"):
                self._set(split_words(line), number, line)

    def _apply(self, name: str, value: str) -> None:
        if name == "include":
            self.read_file(value)
        elif name == "save":
            self.settings[name] = f"{self.settings[name]} {value}".strip(" ") if value and self.has_save else value
            self.has_save = True
        elif name in DEFAULTS:
            self.settings[name] = value
        elif not declarations()[name].is_simulated(value):
            self.ignored[name] = None
            self._check_file(name, value)

    def _check_file(self, name: str, path: str) -> None:
        if name not in FILES:
            return
        mode, message = FILES[name]
        try:
            self.system.close(self.system.open(join(self.settings["dir"], path), mode))
        except SystemCallError as error:
            raise ValueError(f"{message}: {error}") from None

    def _set(self, words: list[str], number: int, line: str) -> None:
        name = OLD_NAMES.get(words[0].lower(), words[0].lower())
        try:
            if name not in declarations():
                raise ValueError(BAD_DIRECTIVE)
            self._apply(name, normalized(declarations()[name], words[1:] or [""] * (name == "save")))
        except ValueError as error:
            title = f"\n*** FATAL CONFIG FILE ERROR (Redis {self.system.spec.application['version']}) ***"
            raise RedisError(
                f"{title}\nReading the configuration file, at line {number}\n>>> '{line}'\n{error}"
            ) from None
