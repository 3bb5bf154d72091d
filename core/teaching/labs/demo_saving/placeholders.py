"""Replaces the Secret values and credentials of a saved demo with placeholders that keep the script playable."""

import re
import shlex
from base64 import b64decode, b64encode
from pathlib import PurePosixPath
from typing import Any

from core.lib.kube.masking import masked
from core.models import Cluster, UserCommand
from core.teaching.labs.demos.export.masking import Masker
from core.teaching.labs.demos.export.secret_values import SECRET_COMMAND
from core.teaching.labs.demos.script import Script

PLACEHOLDER = "REDACTED{:04}"  # also valid as Base64
REPLACED = re.compile(r"REDACTED\d+|UkVEQUNURU\w{6}")  # plain or in Base64
SYNTAX = re.compile(r"((?<=\w )secret(?=[ /])|\bsecret:|\bimage[=:] *[^\s,]+)")  # with passwords such as `postgres`
LITERAL = re.compile(r"true|false|\d{1,5}")  # replaced only after its key
NAME = r"(?:(?i:password|passwd|passphrase|token|(?:api|access|secret)[_-]?key|(?<![a-z])pass|_pwd|_secret)|SECRET)"
VALUE = r"""["']?((?<=")[^"$\n]+(?=")|(?<=')[^'\n]+(?=')|[^\s"'$`,;{}|&>]+)"""
CONTEXTS = (
    rf"""(?<![\w.-])(?<!-file[= ])[\w.-]*{NAME}(?:=|: +|": *)(?!(?:true|false|null)\b){VALUE}""",
    rf"""{NAME}["']?,?\s+"?value"?: *{VALUE}""",
    rf"\b(?:(?:mysql|mariadb)[^;|&\n]*? -p|redis-cli[^;|&\n]*? -a |pass:){VALUE}",
)
SECRET_SOURCES = re.compile(rf"{SECRET_COMMAND.pattern}((?:\\\n|[^;|&\n])*)|secretGenerator:(.*(?:\n[ -].*)*)")
DOCUMENT_START = re.compile(r"^(?=--- *$)", re.MULTILINE)
QUOTED_FOR_SSH = re.compile(r"""ssh [\w.-]+ '[^']*(?:'"'"'[^']*)+'""")


class Placeholders:
    """Equal values get the same placeholder, so a login still works and a rotation still shows."""

    def __init__(self, cluster: Cluster, script: Script, commands: list[UserCommand]) -> None:
        lines = [line for row in commands for line in (row.text, *row.container_lines, _secret_files(row))]
        self.masker = masker = Masker(cluster, script, [[line, ""] for line in lines])
        self.numbers: dict[str, int] = {}
        self.encoded = {_base64(value + end): value for value in masker.values for end in ("", "\n")}
        assigned = re.findall(r"\b(\w+)=", "\n".join(lines))
        variables = set(re.findall(r"\$\{?(\w+)", " ".join(masker.values))).intersection(assigned)
        self.references = {form for name in variables for form in (f"${name}", f"${{{name}}}")}
        assignments = [rf"(?<![\w=-]){name}={VALUE}" for name in sorted(variables)]
        self.patterns = [re.compile(each) for each in (*CONTEXTS, *assignments)]

    def apply(self, value: Any, key: str = "") -> Any:
        """Return a text or a manifest without its confidential values."""
        match value:
            case {"kind": "Secret", "data": dict(data)}:
                hidden = {name: self._secret_value(name, each) for name, each in data.items()}
                return self.apply(value | {"data": None}) | {"data": hidden}
            case {"name": str(name), "value": str(text)} if len(value) == 2:
                return {"name": self.apply(name), "value": self.apply(text, name)}
            case dict():
                return {name: self.apply(each, name) for name, each in value.items()}
            case list():
                return [self.apply(each) for each in value]
            case str() if key != "image":
                return self._placeholder(value) if re.search(f"{NAME}$", key) else self._text(value)
        return value

    def _secret_value(self, key: str, encoded: str) -> str:
        value = b64decode(encoded).decode(errors="replace")
        return _base64("{}" if key.startswith(".docker") else self._placeholder(value))

    def _text(self, text: str) -> str:
        if QUOTED_FOR_SSH.fullmatch(text):
            return shlex.join(map(self._text, shlex.split(text)))
        found = [word for word in {*self.masker.words, *self.encoded} if word in text and not LITERAL.fullmatch(word)]
        for word in sorted(found, key=lambda word: (-len(word), word)):
            parts = [text] if word in self.masker.distinctive else SYNTAX.split(text)
            parts[::2] = [masked(part, [word], self._placeholder(word)) for part in parts[::2]]
            text = "".join(parts)
        patterns = [*self.patterns, self.masker.in_output] if "\n" in text else self.patterns
        documents = DOCUMENT_START.split(text)
        text = "".join(self._replace_all(self.masker.patterns_for(document), document) for document in documents)
        return self._replace_all(patterns, text)

    def _replace_all(self, patterns: list[re.Pattern[str]], text: str) -> str:
        for pattern in patterns:
            text = pattern.sub(self._replace_group, text)
        return text

    def _replace_group(self, found: re.Match[str]) -> str:
        text = found.string
        return text[found.start() : found.start(1)] + self._placeholder(found[1]) + text[found.end(1) : found.end()]

    def _placeholder(self, text: str) -> str:
        value = text.strip().strip("\"'")
        if not value or REPLACED.fullmatch(value) or value in self.references:
            return text
        if value in self.encoded:
            return _base64(self._placeholder(self.encoded[value]))
        return PLACEHOLDER.format(self.numbers.setdefault(value, len(self.numbers) + 1))


def _secret_files(row: UserCommand) -> str:
    """Return a command that names the files from which `row` makes Secrets, as `file` can spell their paths."""
    sources = SECRET_SOURCES.findall("\n".join(filter(None, [row.text, *row.files.values()])))
    words = set(re.findall(r"[\w.-]+", " ".join(map("".join, sources))))
    paths = [parts for path in row.files if words.intersection((parts := PurePosixPath(path).parts)[-2:])]
    return "create secret " + " ".join("/".join(parts[start:]) for parts in paths for start in range(len(parts)))


def _base64(text: str) -> str:
    return b64encode(text.encode()).decode()
