"""find: searches directory trees. `find_tests.py` has the tests of single files."""

from collections.abc import Callable, Sequence
from functools import partial

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import DIRECTORY, SYMLINK
from core.linux.programs.accounts import read_accounts
from core.linux.programs.files.filesystems import mount_of
from core.linux.programs.files.find_tests import PLAIN_TESTS, VALUE_TESTS, Test, build_test
from core.linux.programs.files.paths import base_name, directory_name
from core.linux.programs.files.stat import expand, fields_of, unescape
from core.linux.programs.files.walk import ANY_DEPTH, NEVER, OPERANDS, Entry, walk
from core.linux.programs.tool import Tool, program, with_fallback

FOLLOWING = {"-P": NEVER, "-H": OPERANDS, "-L": ANY_DEPTH}
WORDS_MAX, NESTING_MAX = 2000, 50  # of an expression
BATCH_MAX = 500  # paths for one command of `-exec … +`
NOT_SIMULATED = (
    *("-ok", "-okdir", "-execdir", "-ls", "-fls", "-fprint", "-fprintf", "-inum", "-links", "-samefile", "-fstype"),
    *("-regextype", "-newermt", "-anewer", "-cnewer", "-daystart", "-nouser", "-nogroup", "-lname", "-xtype", "--help"),
)
STAT_LETTERS = {"p": "n", "s": "s", "m": "a", "M": "A", "u": "U", "g": "G", "U": "u", "G": "g", "i": "i", "n": "h"}
"""Directives of `-printf` → those of stat."""


@program
def main(tool: Tool, system: System) -> None:
    """Evaluate the expression for each path."""
    words, follow = list(system.argv[1:]), NEVER
    if len(words) > WORDS_MAX:
        system.not_simulated(f"find with more than {WORDS_MAX} arguments")
    while words and words[0] in FOLLOWING:
        follow = FOLLOWING[words.pop(0)]
    end = next((index for index, word in enumerate(words) if word[:1] == "-" or word in ("(", "!")), len(words))
    search = Search(tool, words[end:])
    mounts = system.mounts() if "-xdev" in search.flags or "-mount" in search.flags else []
    for root in tool.each(words[:end] or ["."]):
        for entry in walk(tool, root, ANY_DEPTH if "-follow" in search.flags else follow):
            system.work(len(words) // 8)
            if entry.error:
                tool.complain(f"{entry.path}: {entry.error}", f"'{entry.path}': {entry.error}")
            entry.descend = entry.depth < search.depths["-maxdepth"]
            if mounts and entry.is_entering and entry.descend:
                entry.descend = mount_of(system, mounts, entry.path) == mount_of(system, mounts, root)
            is_last = not (entry.is_entering and entry.descend)
            is_due = is_last if "-depth" in search.flags else not entry.is_leaving
            if is_due and entry.stat.kind and entry.depth >= search.depths["-mindepth"]:
                search.test(entry)
    search.finish()


class Search:
    """A parsed expression. `test` evaluates it."""

    def __init__(self, tool: Tool, words: Sequence[str]) -> None:
        self.tool, self.system = tool, tool.system
        self.words = list(reversed(words))
        self.flags: set[str] = set()
        self.depths = {"-mindepth": 0, "-maxdepth": ANY_DEPTH}
        self.batches: list[list[str]] = []
        self.has_action = False
        wanted = self._alternatives(0) if words else _always
        if self.words:
            tool.fail("unpaired ')'", "invalid expression; you have too many ')'")
        self.test: Test = wanted if self.has_action else lambda entry: wanted(entry) and self._print("\n", entry)

    def finish(self) -> None:
        """Run the commands of `-exec … +` for the paths that wait."""
        for number in range(len(self.batches)):
            self._flush(number)

    def _take(self, *words: str) -> bool:
        return bool(self.words) and self.words[-1] in words and bool(self.words.pop())

    def _value(self, word: str) -> str:
        if not self.words:
            self.tool.fail(f"{word} requires an argument", f"missing argument to `{word}'")
        return self.words.pop()

    def _alternatives(self, depth: int) -> Test:
        groups: list[list[Test]] = [[self._term(depth)]]
        while self.words and self.words[-1] != ")":
            if self._take("-o", "-or"):
                groups.append([])
            self._take("-a", "-and")
            groups[-1].append(self._term(depth))
        return lambda entry: any(all(test(entry) for test in group) for group in groups)

    def _term(self, depth: int) -> Test:
        if depth > NESTING_MAX:
            self.system.not_simulated(f"an expression of find that is nested more than {NESTING_MAX} levels deep")
        if not self.words:
            self.tool.fail("invalid expression")
        if self._take("!", "-not"):
            negated = self._term(depth + 1)
            return lambda entry: not negated(entry)
        if self._take("("):
            inner = self._alternatives(depth + 1)
            if not self._take(")"):
                self.tool.fail(
                    "unpaired '('", "invalid expression; I was expecting to find a ')' somewhere but did not see one."
                )
            return inner
        return self._primary(self.words.pop())

    def _primary(self, word: str) -> Test:
        if word in self.depths:
            value = self._value(word)
            gnu = f"Expected a positive decimal integer argument to {word}, but got '{value}'"
            self.depths[word] = self.tool.integer(value, gnu)
            return _always
        if word in ("-depth", "-xdev", "-mount", "-follow", "-true"):
            self.flags.add(word)
            return _always
        if word in VALUE_TESTS or word in PLAIN_TESTS:
            return build_test(self.tool, word, self._value(word) if word in VALUE_TESTS else "")
        if word in ("-prune", "-quit"):
            return self._prune if word == "-prune" else self._quit
        self.has_action = True
        if word in ("-print", "-print0"):
            return partial(self._print, "\n" if word == "-print" else "\0")
        if word == "-printf" and not self.tool.is_busybox:
            return partial(self._print_format, unescape(self._value(word)))
        if word == "-delete":
            self.flags.add("-depth")
            return self._delete
        if word == "-exec":
            return self._command()
        if word in NOT_SIMULATED:
            self.system.not_simulated(f"the option {word} of find")
        gnu = f"unknown predicate `{word}'" if word[:1] == "-" else f"paths must precede expression: `{word}'"
        self.tool.fail(f"unrecognized: {word}", gnu)

    def _command(self) -> Test:
        command = [self._value("-exec")]
        while (word := self._value("-exec")) != ";":
            if word == "+" and command[-1] == "{}" and len(command) > 1:
                self.batches.append(command[:-1])
                return partial(self._collect, len(self.batches) - 1)
            command.append(word)

        def run(entry: Entry) -> bool:
            self.system.work(sum(each.count("{}") for each in command) * len(entry.path) // 64)
            return self._run([each.replace("{}", entry.path) for each in command])

        return run

    def _run(self, argv: list[str]) -> bool:
        try:
            return with_fallback(self.system.run, argv) == 0
        except SystemCallError as error:
            self.system.error(self.tool.choose(f"{argv[0]}: {error}", f"'{argv[0]}': {error}"))
            return False

    def _collect(self, number: int, entry: Entry) -> bool:
        paths = self.tool.kept.setdefault(f"batch {number}", [])
        paths.append(entry.path)
        if len(paths) >= BATCH_MAX:
            self._flush(number)
        return True

    def _flush(self, number: int) -> None:
        paths, self.tool.kept[f"batch {number}"] = self.tool.kept.get(f"batch {number}"), []
        if paths and not self._run(self.batches[number] + paths):
            self.tool.kept["status"] = 1

    def _print(self, ending: str, entry: Entry) -> bool:
        self.system.write(entry.path + ending)
        return True

    def _print_format(self, pattern: str, entry: Entry) -> bool:
        path, stat = entry.path, entry.stat
        fields = fields_of(self.tool, read_accounts(self.system), path, stat)
        values = {letter: fields[other] for letter, other in STAT_LETTERS.items()}
        values |= {"f": base_name(path), "h": directory_name(path), "d": str(entry.depth), "T@": f"{stat.mtime:.10f}"}
        values |= {"P": "/".join(path.split("/")[-entry.depth :]) if entry.depth else ""}
        values |= {
            "y": fields["A"][0].replace("-", "f"),
            "l": self.system.readlink(path) if stat.kind == SYMLINK else "",
        }
        self.system.write(expand(self.system, pattern, values.get))
        return True

    def _prune(self, entry: Entry) -> bool:
        entry.descend = False
        return True

    def _quit(self, entry: Entry) -> bool:
        self.finish()
        self.system.exit(self.tool.kept["status"])

    def _delete(self, entry: Entry) -> bool:
        remove: Callable[[str], None] = self.system.rmdir if entry.stat.kind == DIRECTORY else self.system.unlink
        try:
            if entry.path != ".":
                remove(entry.path)
        except SystemCallError as error:
            status = self.tool.choose(self.tool.kept["status"], 1)
            self.tool.complain(f"{entry.path}: {error}", f"cannot delete '{entry.path}': {error}", status)
            return False
        return True


def _always(entry: Entry) -> bool:
    return True
