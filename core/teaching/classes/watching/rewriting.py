"""Decides whether a command's output can have a value in a form that no search finds, such as after `fold` or `rev`. Pure.

It guards against accidents. A student who wants to show a value to the room can type it in any form.
"""

import re
import shlex
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

VERBATIM = frozenset(
    """
    [ [[ alias cd clear echo exit export false for help history kill pwd read set test true type unalias unset
    cat chmod chown cp df du find ln ls mkdir mount mv rm rmdir stat touch tree which
    date free hostname id nproc pgrep pkill printenv ps sleep top uname uptime whoami
    column diff egrep fgrep grep head nl seq sort tac tail tee uniq wc less more man nano vi vim
    ab curl dig getent git hey host ifconfig ip nc netstat nslookup ping route ss telnet wget
    apk apt apt-get apt-cache apt-mark dpkg crictl etcdctl etcdutl iptables iptables-save journalctl kubeadm lsmod
    modprobe service swapoff systemctl docker podman download helm k kubectl kubectx kubens minikube scp ssh pg_isready
    """.split()  # noqa: SIM905
)
"""Programs that print what they read as it is, or in an encoding that the filter knows."""
WRAPPER = re.compile(
    r"!|\{|\}|do|done|elif|else|fi|if|then|until|while|builtin|env|nohup|sudo|time|timeout|watch|-\w+|[\d.]+s?|\w+=.*",
    re.DOTALL,
)
"""A word that can precede the name of a program."""
CUTTING_FLAGS = {
    **dict.fromkeys(("grep", "egrep", "fgrep"), r"-[a-zA-Z]*o[a-zA-Z]*|--only-matching"),
    **dict.fromkeys(("head", "tail"), r"-c.*|--bytes.*"),
    **dict.fromkeys(("kubectl", "k"), r".*(?:go-template|--template|[= ]template).*|template.*|--limit-bytes.*"),
    "column": r"-[a-zA-Z]*s.*",
    "find": r"-exec",
}
CONTAINER_CLIENTS = ("kubectl", "k", "crictl", "docker", "podman")
SEPARATORS = ";|&()\n"
REMOTE_PROMPT = re.compile(r"\A\S+# ")
HERE_DOCUMENT = re.compile(r"""(<<-? *["']?(\w+)["']?[^\n]*)\n.*?(?:^\s*\2$|\Z)""", re.DOTALL | re.MULTILINE)
SUBSTITUTION = re.compile(r"[$<]\(([^()]*)\)|`([^`]*)`")
PART_OF_VARIABLE = re.compile(r"\$\{\w+[^\w}]")
TARGET = re.compile(r"""(?:(?<!\d)>+ *|\btee (?:-a )?)["']?(?:[\w.~$/-]*/)?([\w.-]+)|(?<![^\s;])(\w+)=""")
WORD = re.compile(r"[\w.-]+")


class Effect(NamedTuple):
    """`targets` are the files and variables that the command writes, and `words` all that it could read."""

    rewrites: bool
    prints_log: bool
    targets: frozenset[str]
    words: frozenset[str]


def rewritten_names(commands: Iterable[str]) -> set[str]:
    """Return the files and variables in which the commands, oldest first, can have stored a rewritten value."""
    names: set[str] = set()
    for effect in map(effect_of, commands):
        if effect.rewrites or effect.words & names:
            names |= effect.targets
    return names


@lru_cache(4096)
def effect_of(command: str) -> Effect:
    """Judge a logged command. One that cannot be parsed counts as rewriting."""
    text = REMOTE_PROMPT.sub("", command).replace("\\\n", " ")
    line = HERE_DOCUMENT.sub(r"\1", text)
    inner = ["".join(found) for found in SUBSTITUTION.findall(text)]
    try:
        programs = [words for each in (SUBSTITUTION.sub("_", line), *inner) for words in _programs(each)]
    except ValueError:
        programs = [["sh"]]
    is_verbatim = all(map(_is_verbatim, programs)) and not PART_OF_VARIABLE.search(text)
    prints_log = any(words[0] in CONTAINER_CLIENTS and {"logs", "attach"} & set(words) for words in programs)
    targets = {"".join(found) for found in TARGET.findall(line)} - {"null"}
    return Effect(not is_verbatim, prints_log, frozenset(targets), frozenset(WORD.findall(text)))


def _programs(line: str) -> Iterator[Sequence[str]]:
    """Yield the words of each program, including those in a container or on a node. Raises ValueError."""
    reader = shlex.shlex(re.sub(r"\d?>&\d", "", line), posix=True, punctuation_chars=SEPARATORS)
    reader.whitespace, reader.whitespace_split = " \t", True
    words: list[str] = []
    for token in [*reader, ";"]:
        if token and not token.strip(SEPARATORS):
            yield from _with_remote(words)
            words = []
        elif words or not WRAPPER.fullmatch(token):
            words.append(token)


def _with_remote(words: list[str]) -> Iterator[Sequence[str]]:
    if not words:
        return
    yield words
    if "--" in words:
        yield from _programs(shlex.join(words[words.index("--") + 1 :]))
    elif words[0] == "ssh":
        yield from _programs(" ".join([word for word in words[1:] if not word.startswith("-")][1:]))
    elif words[0] in CONTAINER_CLIENTS and ("exec" in words or words[:2] in (["docker", "run"], ["podman", "run"])):
        yield ["sh"]  # its program is not set apart


def _is_verbatim(words: Sequence[str]) -> bool:
    program, *arguments = words
    cutting = CUTTING_FLAGS.get(program)
    has_cutting_flag = cutting is not None and any(re.fullmatch(cutting, word, re.DOTALL) for word in arguments)
    return program in VERBATIM and not has_cutting_flag
