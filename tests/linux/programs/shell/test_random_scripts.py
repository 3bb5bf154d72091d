"""Random scripts give the same output and exit status as with dash, and no text at all breaks the shell.

Only scripts that name nothing outside their directory reach the real shell. Random text never does.
"""

import random
import re

import pytest

from tests.support.linux.kernel.node import Node
from tests.support.linux.programs.shell.real import real, simulated
from tests.support.soak import in_soak

HARMFUL = (
    r"(?<![\w.])/\w",  # an absolute path
    r"\.\.|~",
    r"\bcd [^de.]",
    r"\b(?:rm|touch|mkdir)\b[^;\n&|']*\$",  # a name that a value decides
    r">>?\s+(?![fgd.])\S|>\s*\$",
)


def check_harmless(script: str) -> None:
    """Refuse a random script that could reach anything outside of its folder: by a path, upwards, or by a value."""
    rest = script.replace("> /dev/null", "")
    for pattern in HARMFUL:
        assert not re.search(pattern, rest), f"{script!r} may do harm: {pattern}"


@pytest.mark.parametrize(
    "script",
    [
        "rm -r /etc/x",
        "cd ..; rm f",
        "rm -r $A",
        "echo a > /etc/x",
        "cd /; rm f",
        "touch $X/f",
        "echo a >$A",
        "mkdir ~/d",
    ],
)
def test_harmful_script_is_never_run(script: str) -> None:
    with pytest.raises(AssertionError, match="may do harm"):
        check_harmless(script)


class Author:
    """Writes scripts at random."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)

    def script(self) -> str:
        return self.list(3)

    def pick(self, *choices: str) -> str:
        return self.random.choice(choices)

    def list(self, depth: int) -> str:
        parts = [self.command(depth)]
        for _ in range(self.random.randrange(1, 4)):
            parts += [self.pick("; ", "; ", "\n", " && ", " || "), self.command(depth)]
        return "".join(parts)

    def command(self, depth: int) -> str:
        kind = self.random.randrange(10) if depth else 9
        inner = depth - 1
        if kind == 0:
            other = f"; else {self.list(inner)}" if self.random.random() < 0.5 else ""
            return f"if {self.command(inner)}; then {self.list(inner)}{other}; fi"
        if kind == 1:
            return f"for {self.name()} in {self.words()}; do {self.list(inner)}; done"
        if kind == 2:
            counter = f"c{depth}"  # its own, or it would never end
            count = f"{counter}=$(({counter}+1))"
            most = self.random.randrange(4)
            return f"{counter}=0; while [ ${counter} -lt {most} ]; do {count}; {self.list(inner)}; done"
        if kind == 3:
            text = self.list(0)
            return f"! {text}" if "'" in text else f"sh -c '{text}'"
        return self.simple()

    def simple(self) -> str:
        return self.pick(
            f"echo {self.words()}",
            f"echo {self.words()}",
            "echo $?",
            f"printf '{self.pick('%s', '%s-%s', '%d', '%5s', 'a%%b')}\\n' {self.words()}",
            f"{self.name()}={self.word()}",
            f"{self.name()}={self.word()}",
            f"export {self.name()}={self.word()}",
            f"unset {self.name()}",
            f"[ {self.word()} {self.pick('=', '!=', '-eq', '-lt', '-gt')} {self.word()} ]",
            f"test {self.pick('-e', '-f', '-d', '-s', '-n', '-z', '!')} {self.pick(self.file(), self.word())}",
            f"echo {self.word()} {self.pick('>', '>>')} {self.file()}",
            f"cat {self.file()}",
            f"touch {self.file()}",
            f"rm {self.pick('', '-f ', '-r ')}{self.file()}",
            f"mkdir {self.pick('', '-p ')}{self.file()}",
            f"ls {self.pick('', self.file(), '-d ' + self.file())}",
            f"cd {self.pick('d', '.', 'e')}",
            f"seq {self.number()} {self.pick('', self.number())}",
            f"expr {self.number()} {self.pick('+', '-', '%', '/', '=')} {self.number()}",
            f"exit {self.pick('', '0', '1', '7', '$?')}",
            f"set {self.pick('-e', '-u', '+e', '-eu')}",
            f"{self.name()}={self.word()} printenv {self.name()}",
            *("true", "false", ":", "! true", "! false", "break", "continue", "nosuch", "pwd > /dev/null", "sleep 0"),
            f"exec echo {self.word()}",
            f"! test {self.word()} = {self.word()}",
        )

    def words(self) -> str:
        return " ".join(self.word() for _ in range(self.random.randrange(1, 4)))

    def word(self) -> str:
        name = self.name()
        return self.pick(
            *(
                "a",
                "b",
                "3",
                "-1",
                "07",
                "''",
                '""',
                "'x  y'",
                '"p  $A q"',
                "\\$A",
                "a\\\\b",
                "-n",
                "'a\\tb'",
                "x=y",
                "=",
                "!",
            ),
            *(
                f"${name}",
                f'"${name}"',
                f"${{{name}}}",
                f"${{{name}:-d}}",
                f"${{{name}-d}}",
                f"${{{name}:+s}}",
                f"${{#{name}}}",
            ),
            *("$N", "$EMPTY", '"$EMPTY"', "$GREETING", '"$GREETING"', "x$GREETING", "$GREETING$N", "$STAR", "$#", "$1"),
            f"${{{name}-d}}",
            *(f"$(({self.arithmetic()}))", f"$(({self.arithmetic()}))"),
            *(
                "$(echo a; echo b)",
                '"$(echo c; false)"',
                "$(exit 3)",
                "$(ls)",
                "$(printenv A)",
                "$(cd d; A=9)",
                "$(expr 2 + N)",
            ),
        )

    def arithmetic(self) -> str:
        operand = self.pick("1", "7", "010", "N", "$N", "A", "${B:-2}", "-3", "(2 + N)", "!N", "$A")
        if self.random.random() < 0.4:
            return operand
        return f"{operand} {self.pick('+', '-', '*', '/', '%', '<', '>=', '==', '&&', '||')} {self.arithmetic()}"

    def name(self) -> str:
        return self.pick("A", "B", "N", "k")

    def number(self) -> str:
        return self.pick("1", "2", "5", "-1", "0", "$N")

    def file(self) -> str:
        return self.pick("f", "g", "d", "d/h", "d/e", "./f")


@pytest.mark.system
@pytest.mark.parametrize("count", [30, in_soak(3000)])
def test_random_scripts_behave_as_with_dash(count):
    for seed in range(count):
        check_harmless(script := Author(seed).script())
        ours, theirs = simulated("dash", script), real("dash", script)
        assert (ours.out, ours.status) == (theirs.out, theirs.status), script


PIECES = [
    *"ab $\"'\\(){}[]<>|&;#!*?~=+-/%:,^@`\n\t019\xe9",
    *[
        "$((",
        "))",
        "${",
        "$(",
        "<<",
        "[[ ",
        " ]]",
        "a[",
        "..",
        "=~",
        " -",
        "a=",
        "$a",
        "; ",
        " ",
        " ",
        " in ",
        "; do ",
        "; done",
    ],
    *[
        f"{word} "
        for word in ("if", "then", "fi", "for", "case", "esac", "function", "time", "let", "declare", "local")
    ],
    *[
        f"{word} "
        for word in ("printf", "read", "set", "trap", "getopts", "unset", "eval", "test", "wait", "cd", "alias")
    ],
]


@pytest.mark.parametrize(("image", "shell"), [("busybox", "sh"), ("debian", "sh"), ("debian", "bash")])
@pytest.mark.parametrize("count", [400, in_soak(30_000)])
def test_random_text_never_causes_an_internal_error(image, shell, count):
    draw, box = random.Random(7), Node().idle(image)  # this kernel raises an internal error
    for _ in range(count):
        text = "".join(draw.choices(PIECES, k=draw.randrange(1, 12)))
        assert box.exec(shell, "-c", text).status is not None, text
