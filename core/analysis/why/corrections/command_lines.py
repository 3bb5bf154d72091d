"""Finds the command that a list of words was meant as. Pure."""

import re
import shlex
from collections.abc import Collection, Sequence
from contextlib import suppress
from difflib import get_close_matches
from itertools import pairwise
from pathlib import PurePosixPath
from typing import NamedTuple

from core.lib.language import marked, tr

SHELLS = ("sh", "bash", "ash", "dash")
SHELL_SYNTAX = re.compile(r"[;&|<>`*\n]|\$(?!\(\w+\))")
BUILT_IN = re.compile(r"exit|cd|export|source|\.|set|exec|eval|while|until|for|if|ulimit|umask|trap|command|type")
OPERATOR = re.compile(r"\|\|?|&&|;|<|[12]?>>?(?:&[12]|/[\w./-]+)?")
SEPARATOR = re.compile(r"-[dF]|--[\w-]*(?:delimiter|separator|sep)")
SHELL_VARIABLE = re.compile(r"\$\{(\w+)\}|\$(\w+)")
KUBELET_VARIABLE = re.compile(r"\$\((\w+)\)")
UNKNOWN_FLAG = re.compile(r"unknown flag: --([\w-]+)")
FLAG_SIMILARITY = 0.88
NGINX_FOREGROUND = "-g", "daemon off;"
SPLIT = marked("Put the program and each of its arguments into a list item of its own.")
NEEDS_OPTION = marked("Put -c before the script. Without it, the shell looks for a file with that name.")
ONE_SCRIPT = marked("The shell runs only the first item after -c. Write the whole script as one item.")
DETACHES = marked("The server moves to the background, which ends the container. Start it with {option}.")


class Meant(NamedTuple):
    """A corrected command, and the advice that names it. Without words, only the user can write it."""

    words: Sequence[str]
    advice: str


def as_script(words: Sequence[str], output: str) -> Meant | None:
    """Correct a shell that did not get its script as the one item after `-c`."""
    shell, *rest = words or [""]
    if not (is_shell(shell) and rest):
        return None
    if len(rest) == 1 and " " in rest[0].strip() and not rest[0].startswith("-"):
        return Meant([shell, "-c", rest[0]], tr(NEEDS_OPTION))
    if len(rest) == 1 and rest[0].startswith("-c "):
        return Meant([shell, "-c", _unquoted(rest[0].removeprefix("-c ").strip())], tr(SPLIT))
    if len(rest) > 2 and rest[0] == "-c" and re.fullmatch(r"[\w./-]+", rest[1]):
        is_unclear = any(SHELL_SYNTAX.search(word) and not OPERATOR.fullmatch(word) for word in rest)
        return Meant([] if is_unclear else [shell, "-c", _script_of(rest[1:])], tr(ONE_SCRIPT))
    if len(rest) == 2 and (script := _unquoted(rest[1])) != rest[1] and f"{script}: " in output:
        advice = tr("Remove the inner quotes. With them, the shell takes the whole script for the name of a program.")
        return Meant([shell, rest[0], script], advice)
    return None


def through_shell(words: Sequence[str], output: str) -> Meant | None:
    """Run a command with `sh -c` if it has a built-in or an operator."""
    if not words or any(map(is_shell, words)) or "-exec" in words:
        return None
    if BUILT_IN.fullmatch(words[0]) and f'"{words[0]}"' in output:
        advice = tr("{word} is built into the shell, and is not a program. Pass the command to sh -c.", word=words[0])
    elif operator := _operator_in(words):
        advice = tr("Without a shell, “{word}” is an ordinary argument. Pass the command to sh -c.", word=operator)
    else:
        return None
    return Meant(["sh", "-c", _script_of(words)], advice)


def with_kubelet_variables(words: Sequence[str], variables: Collection[str]) -> Meant | None:
    """Write `$NAME` as `$(NAME)` in a container's command that no shell reads."""
    names = _shell_variables(words)
    if not names or not names <= {*variables} or any(map(is_shell, words)):
        return None
    advice = tr("No shell expands ${name} here. Write $({name}), which the kubelet expands.", name=min(names))
    return Meant([SHELL_VARIABLE.sub(r"$(\1\2)", word) for word in words], advice)


def with_shell_variables(words: Sequence[str], variables: Collection[str], expanded: Collection[str]) -> Meant | None:
    """Let a shell expand the variables of a probe or hook. The kubelet replaces `$(NAME)` only for those in `expanded`."""
    has_shell = any(map(is_shell, words))
    names = set(KUBELET_VARIABLE.findall(" ".join(words))).difference(expanded)
    names = (names if has_shell else names | _shell_variables(words)).intersection(variables)
    if not names:
        return None
    words = [KUBELET_VARIABLE.sub(lambda each: f"${{{each[1]}}}" if each[1] in names else each[0], w) for w in words]
    advice = tr(
        "Only a shell can expand {name} here. Write ${name} in a script that you pass to sh -c.", name=min(names)
    )
    return Meant(words if has_shell else ["sh", "-c", _script_of(words)], advice)


def with_split_option(words: Sequence[str], output: str) -> Meant | None:
    """Separate an option from its value, if the program has complained of that item."""
    for index, word in enumerate(words):
        if re.match(r"--?[\w-]+ \S", word) and word.lstrip("-") in output and (parts := split(word)):
            return Meant([*words[:index], *parts, *words[index + 1 :]], tr(SPLIT))
    return None


def with_near_flag(words: Sequence[str], output: str, flags: Collection[str]) -> Meant | None:
    """Replace an unknown flag with the only one that is spelled nearly alike."""
    found = UNKNOWN_FLAG.search(output)
    near = get_close_matches(found[1], flags, cutoff=FLAG_SIMILARITY) if found else []
    if not found or len(near) != 1:
        return None
    written, meant = f"--{found[1]}", f"--{near[0]}"
    advice = tr("The program has no flag {written}. Write {flag} instead.", written=written, flag=meant)
    return Meant([re.sub(rf"(?<!\S){written}(?![\w-])", meant, word) for word in words], advice)


def with_nginx_directive(words: Sequence[str], output: str) -> Meant | None:
    """Correct the quotes or the semicolon of the directives after `nginx -g`."""
    if "-g" not in words[:-1] or not ("nginx: " in output and "in command line" in output):
        return None
    index = words.index("-g") + 1
    directives = _unquoted(words[index]).removesuffix(";") + ";"
    if directives == words[index] or " " not in directives:
        return None
    advice = tr("End the directive after -g with a semicolon, and put no quotes inside that list item.")
    return Meant([*words[:index], directives, *words[index + 1 :]], advice)


def in_foreground(words: Sequence[str], program: str) -> Meant | None:
    """Keep a server from detaching. `program` is the image's own server."""
    if not (len(words) == 3 and is_shell(words[0]) and words[1] == "-c"):
        return _undetached(words, program)
    script = words[2].rstrip()
    if script.endswith("&") and script.count("&") - 2 * script.count("&&") == 1:
        advice = tr("Remove the final &. The container ends with its shell, even if a background process still runs.")
        return Meant([*words[:2], script.removesuffix("&").rstrip()], advice)
    last = re.split(r"&&|[;\n]", script)[-1].strip()
    if re.search(r"[$|<>&`*]", last) or not (meant := _undetached(split(last), program)):
        return None
    return meant._replace(words=[*words[:2], script.removesuffix(last) + shlex.join(meant.words)])


def _undetached(words: Sequence[str], program: str) -> Meant | None:
    name = PurePosixPath(words[0]).name if words else ""
    if name == "nginx" and {"-g", "-t", "-T", "-v", "-V", "-s"}.isdisjoint(words):
        return Meant([*words, *NGINX_FOREGROUND], tr(DETACHES, option=shlex.join(NGINX_FOREGROUND)))
    if name == "httpd" and not re.search(r"FOREGROUND| -[tvV]\b", " ".join(words)):
        option = "-f" if not program else "-DFOREGROUND"  # BusyBox has an httpd too
        return None if option in words else Meant([*words, option], tr(DETACHES, option=option))
    for index in range(1, len(words)):
        if (words[index - 1], words[index]) == ("--daemonize", "yes"):
            return Meant([*words[:index], "no", *words[index + 1 :]], tr(DETACHES, option="--daemonize no"))
    return None


def split(line: str) -> list[str]:
    """Return the words of a line as a shell reads them, or none if a quote is open."""
    with suppress(ValueError):
        return shlex.split(line)
    return []


def is_shell(program: str) -> bool:
    """Return whether a word names a shell."""
    return PurePosixPath(program).name in SHELLS


def _operator_in(words: Sequence[str]) -> str:
    """Return the first operator that is not the value of an option for a separator, as in `cut -d ";"`."""
    pairs = pairwise(words)
    return next((word for option, word in pairs if OPERATOR.fullmatch(word) and not SEPARATOR.fullmatch(option)), "")


def _shell_variables(words: Sequence[str]) -> set[str]:
    return {braced or plain for braced, plain in SHELL_VARIABLE.findall(" ".join(words))}


def _unquoted(word: str) -> str:
    is_quoted = word[:1] in ("'", '"') and word.endswith(word[0]) and word.count(word[0]) == 2
    return word[1:-1] if is_quoted else word


def _script_of(words: Sequence[str]) -> str:
    return " ".join(map(_in_script, words))


def _in_script(word: str) -> str:
    if OPERATOR.fullmatch(word) or re.fullmatch(r"[\w./-]+;", word):
        return word
    return '"' + re.sub(r'["`\\]', r"\\\g<0>", word) + '"' if "$" in word else shlex.quote(word)
