"""Finds the commands in a block of code, which can also hold prompts, placeholders and output. Pure."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from core.classroom.kit_check.markdown import INDENTED, INLINE, Block

SHELLS = ("bash", "sh", "shell", "zsh", "console", "shell-session", "terminal")
UNLABELED = ("", "text", "plain", "powershell", INDENTED, INLINE)
LINE_MAX = 4000
PROMPT = re.compile(r"\s*+(?:\[[^\]]{1,80}\] ?[$#]|[\w.-]++@[^$#]{1,80}[$#]|\w{0,20} ?\$|%) +")
PLACEHOLDER = re.compile(r"<\w[^<>|]{0,60}(?<! )>|\{\{[^{}]{0,80}\}\}|`[^`]*`")
SUBSTITUTION = re.compile(r"[$<]\(([^()]*)\)")
HERE_DOCUMENT = re.compile(r"(?<!<)<<-? *['\"\\]?(\w+)")
QUOTED = r"""'[^']*+'|"(?:[^"\\]|\\.)*+"|\\."""
TOKEN = re.compile(rf"""(#.*)|(\d?[<>]++&?\s*+[^\s;|&]*)|([;|&()]+)|((?:{QUOTED}|[^\s;|&()<>'"\\]|(?!))++)|(['"].*)""")
OUTPUT = re.compile(r'\S+(?: {2,}|\t| = )\S|\S+ (?:"[^"]*"|\S+) [a-z]+ed$|[^|;&]*[a-z][,.:]$|\S+$')
YAML_OR_PROSE = re.compile(r'[\w.-]+:|[-A-Z"|][^\s=]*\s')
ASSIGNMENT = re.compile(r"\w+=")
BEFORE_COMMANDS = ("if", "then", "else", "elif", "while", "until", "do", "!", "{", "time", "sudo", "watch", "nohup")
KEYWORDS = ("for", "done", "fi", "case", "esac", "function", "select")


class Invocation(NamedTuple):
    """The words of one simple command. A word with a `$` has an unknown value. Unless `is_certain`, it can be output."""

    line: int
    words: tuple[str, ...]
    is_certain: bool


def invocations(block: Block) -> Iterator[Invocation]:
    """Yield the commands. If a block has prompts, its other lines are output."""
    if block.language not in (*SHELLS, *UNLABELED):
        return
    has_prompts = any(map(PROMPT.match, block.lines))
    lines = enumerate(block.lines, block.start)
    for number, line in lines:
        prompt = PROMPT.match(line)
        if has_prompts and not prompt:
            continue
        text = _whole_command(line[prompt.end() if prompt else 0 :], lines)
        is_certain = has_prompts or (block.language in SHELLS and not OUTPUT.match(text))
        if not YAML_OR_PROSE.match(text):
            yield from (Invocation(number, words, is_certain) for words in _simple_commands(text))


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
                words.append(re.sub(QUOTED, _unquoted, word))


def _unquoted(found: re.Match[str]) -> str:
    return found[0][1:] if found[0].startswith("\\") else found[0][1:-1]
