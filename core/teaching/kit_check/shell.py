"""Finds the commands in a block of code, which can also hold prompts, placeholders and output. Pure."""

import re
from collections.abc import Iterator
from itertools import dropwhile
from typing import NamedTuple

from core.teaching.kit_check.markdown import INDENTED, INLINE, Block

SHELLS = ("bash", "sh", "shell", "zsh", "console", "shell-session", "terminal")
UNLABELED = ("", "text", "plain", "powershell", INDENTED, INLINE)
LINE_MAX = 4000
PROMPT = re.compile(r"\s*+(?:\[[^\]]{1,80}\] ?[$#]|[\w.-]++@[^$#]{1,80}[$#]|\w{0,20} ?\$|[%❯]|/[\w/]{0,80} [#$]) +")
ROOT_KUBECTL = re.compile(r"\s*+[#>] (?=kubectl )")
PLAIN_KUBECTL = re.compile(r"[\s$]*+kubectl ")
WITH_OPTION = re.compile(r"(?:[a-z][\w-]*+ ){1,3}--?[a-z]")
CONTAINER_PROMPT = re.compile(r"\s*+/")
PLACEHOLDER = re.compile(r"<\w[^<>|]{0,60}(?<! )>|\{\{[^{}]{0,80}\}\}|`[^`]*`")
SUBSTITUTION = re.compile(r"[$<]\(([^()]*)\)")
HERE_DOCUMENT = re.compile(r"(?<!<)<<-? *['\"\\]?(\w+)")
QUOTED = r"""'[^']*+'|"(?:[^"\\]|\\.)*+"|\\."""
QUOTATION = re.compile(QUOTED)
TOKEN = re.compile(rf"""(#.*)|(\d?[<>]++&?\s*+[^\s;|&]*)|([;|&()]+)|((?:{QUOTED}|[^\s;|&()<>'"\\])++)|(['"].*)""")
OUTPUT = re.compile(r'\S+(?: {2,}|\t| = )\S|\S+ (?:"[^"]*"|\S+) [a-z]+ed$|[^|;&]*[a-z][,.:]$|\S+$')
LISTING_OR_SENTENCE = re.compile(
    r"[-bcdlps][-rwxsStT]{9}|\S+ [\d(\[]|[^|;&'\"#]*? (?:the|is|are|was|has|been|not|you|your|will|should|to|of|and) "
)
YAML_OR_PROSE = re.compile(r'[\w.-]+:|[-A-Z"|][^\s=]*\s')
ASSIGNMENT = re.compile(r"\w+=")
BEFORE_COMMANDS = ("if", "then", "else", "elif", "while", "until", "do", "!", "{", "time")
PREFIXES = ("nohup", "sudo", "watch")
LAUNCHERS = (*PREFIXES, "env", "exec", "timeout", "xargs")
LAUNCHER_ARGUMENT = re.compile(r"[-\d{]|\.\d|\w+=")
PROGRAM_DIRECTORY = re.compile(r"(?:/usr)?(?:/local)?/s?bin/")
NESTING_MAX = 4
KEYWORDS = ("for", "done", "fi", "case", "esac", "function", "select")


class Invocation(NamedTuple):
    """The words of one simple command. A word with a `$` has an unknown value. Unless `is_certain`, it can be output."""

    line: int
    words: tuple[str, ...]
    is_certain: bool
    in_container: bool = False


def invocations(block: Block) -> Iterator[Invocation]:
    """Yield the commands. If a block has prompts, its other lines are output."""
    if block.language not in (*SHELLS, *UNLABELED):
        return
    has_root_prompts = any(map(ROOT_KUBECTL.match, block.lines)) and not any(map(PLAIN_KUBECTL.match, block.lines))
    has_prompts = any(map(PROMPT.match, block.lines))
    is_labeled = has_prompts or block.language in SHELLS
    lines = enumerate(block.lines, block.start)
    for number, line in lines:
        prompt = PROMPT.match(line) or (ROOT_KUBECTL.match(line) if has_root_prompts else None)
        if not line or (has_prompts and not prompt):
            continue
        text = _whole_command(line[prompt.end() if prompt else 0 :], lines)
        is_output = OUTPUT.match(text) or LISTING_OR_SENTENCE.match(text)
        is_shell = is_labeled or WITH_OPTION.match(text) is not None
        is_certain = has_prompts or (is_shell and not is_output)
        in_container = bool(prompt and CONTAINER_PROMPT.match(line))
        for words in _simple_commands(text) if not YAML_OR_PROSE.match(text) else ():
            yield from with_nested(Invocation(number, words, is_certain, in_container))


def with_nested(command: Invocation, depth: int = 0) -> Iterator[Invocation]:
    """Yield a command, and those that it runs in a shell, on a node or in a container."""
    if not command.words or depth > NESTING_MAX:
        return
    if directory := PROGRAM_DIRECTORY.match(command.words[0]):
        command = command._replace(words=(command.words[0][directory.end() :], *command.words[1:]))
    yield command
    is_exec = command.words[0] in ("kubectl", "k")
    for words in _inner_commands(command.words):
        inner = command._replace(
            words=words,
            is_certain=command.is_certain or is_exec,
            in_container=command.in_container or is_exec,
        )
        yield from with_nested(inner, depth + 1)


def _inner_commands(words: tuple[str, ...]) -> Iterator[tuple[str, ...]]:
    match words:
        case ("kubectl" | "k", *args) if "--" in args and "exec" in args:
            yield tuple(args[args.index("--") + 1 :])
        case ("minikube", "kubectl", "--", *args) | ("minikube", "kubectl", *args):
            yield ("kubectl", *args)
        case ("sh" | "bash" | "ash", "-c" | "-ec", script, *_):
            lines = enumerate(script.split("\n"))
            for _, line in lines:
                yield from _simple_commands(_whole_command(line, lines))
        case ("ssh", node, *args) | ("minikube", "ssh" as node, *args) if not node.startswith("-"):
            yield from _simple_commands(" ".join(args).removeprefix("-- "))
        case ("sudo", "-u", _, *args):
            yield tuple(args)
        case (name, *args) if name in LAUNCHERS:
            inner = tuple(dropwhile(LAUNCHER_ARGUMENT.match, args))
            yield from _simple_commands(inner[0]) if len(inner) == 1 else [inner]


def _whole_command(text: str, following: Iterator[tuple[int, str]]) -> str:
    """Add the continuation lines, and skip a here-document."""
    text = text.strip()
    while text.endswith("\\") and len(text) < LINE_MAX:
        text = f"{text[:-1]} {next(following, (0, ''))[1].strip()}"
    if here := HERE_DOCUMENT.search(text):
        next((line for _, line in following if line.strip(" \t>") == here[1]), None)
    return text[:LINE_MAX]


def _simple_commands(text: str) -> Iterator[tuple[str, ...]]:
    text = PLACEHOLDER.sub("$_", text)
    for part in (*SUBSTITUTION.findall(text), SUBSTITUTION.sub("$_", text)):
        words: list[str] = []
        for _, _, operator, word, unclosed in (*TOKEN.findall(part), ("", "", ";", "", "")):
            if operator:
                if words and words[0] not in KEYWORDS and not operator.startswith("("):
                    yield tuple(words)
                words = []
            elif unclosed:
                words.append("$_")
            elif word and (words or not (word in BEFORE_COMMANDS or ASSIGNMENT.match(word))):
                words.append(QUOTATION.sub(_unquoted, word))


def _unquoted(found: re.Match[str]) -> str:
    return found[0][1:] if found[0].startswith("\\") else found[0][1:-1]
