"""Finds the Secret values and credentials of a demo that has been played.

A rejected command or a dry run stores nothing, and its manifest can be invalid. So this module also searches the text
of commands, files and output, and parses no YAML.
"""

import re
from base64 import b64decode
from collections.abc import Iterator
from contextlib import suppress
from string import Template

import orjson

from core.analysis.readmodel.known_secrets import stored_secrets
from core.lib.kube.masking import ENCODED_CREDENTIAL
from core.models import Cluster
from core.teaching.labs.demos.script import Script

Entry = tuple[str, str]  # a key, which can be empty, and its value

WORD = r"""(?:"(?:\\.|[^"\\\n])*"|'[^'\n]*'|[^\s"';|&])+"""
CREDENTIALS = tuple(
    re.compile(pattern, re.MULTILINE)
    for pattern in (
        r"-----BEGIN [A-Z ]*PRIVATE KEY-----\s+([A-Za-z0-9+/=\s]*[A-Za-z0-9+/=])",
        r"^((?=.*[A-Z])[A-Za-z0-9+/]{64})$",  # a line of PEM
        ENCODED_CREDENTIAL.pattern,
        r"(?<![\w.-])((?=[a-z.]*\d)[a-z0-9]{6}\.[a-z0-9]{16})(?![\w-])",  # a bootstrap token
        r"""^ *"?(?:token|client-key-data)"?: "?([^\s"]{16,})""",
        r"Authorization: (?:Bearer|Basic) ([\w+/=.~-]+)",
        r'"auth": ?"((?=\w*[A-Z])[A-Za-z0-9+/=]{12,})"',  # `user:password` in a Docker configuration
        r"certificate key:\s+([0-9a-f]{64})",
        rf"""--(?:[a-z-]*-)?(?:password|token|certificate-key)(?:=| +)(?!-|"?\$)({WORD})""",
        rf"\b(?:docker|podman) login .*?(?<= )-p +({WORD})",
        r"""\bcurl .*?(?<= )(?:-u|--user) +[^\s:]+:([^\s"']+)""",
        r"://[^\s/:@]*:([^\s/]+)@",
    )
)
"""In each pattern, group 1 is the credential."""

SECRET_COMMAND = re.compile(r"\b(?:create|patch)\b[^;|&\n]* secrets?[ /]")
SECRET_MANIFEST = re.compile(r"""kind["']?: *["']?Secret\b|secretGenerator:""")
LITERAL = re.compile(rf"--from-literal[= ]+({WORD})")
VARIABLE = re.compile(rf"""(?<![^\s;])(\w+)=(?!"?\$)({WORD})""")
WRITTEN = re.compile(r"(?:^file |>|\btee ) *([\w./-]+)")
SECTION = r"""["']?\b(?:data|stringData|literals)["']?:"""
FLOW = re.compile(rf"""{SECTION}\s*[{{\[]((?:"[^"]*"|[^"}}\]])*)""")
BLOCK = re.compile(rf"^([ -]*){SECTION} *\n((?:(?:\1[ -]|(?<=\n) +- ).*\n?)*)", re.MULTILINE)
FLOW_ITEM = re.compile(r"""(?:"(?:\\.|[^"\\])*"|'[^']*'|[^,])+""")
JSON_PATCH = re.compile(r'"value": *"([^"]*)"')
ASSIGNMENT = re.compile(r"""[\s-]*["']?([\w.-]+)["']?[:=] *(.*)""")


def entries_of(cluster: Cluster, script: Script, commands: list[list[str]]) -> Iterator[Entry]:
    """Yield the values, also those of deleted Secrets. `commands` has each command line with its output."""
    for secret in stored_secrets(cluster.pk):
        for key, value in secret["data"].items():
            yield from _decoded(key, value)
    actions = [action for scene in script.acts for action in scene.actions]
    texts = [f"{action.typed}\n{action.given}" for action in actions] + ["\n".join(each) for each in commands]
    for name, value in {pair for action in actions for pair in VARIABLE.findall(action.typed)}:
        lines = (action.typed for action in actions if f"${name}" in action.typed.replace("${", "$"))
        texts += [Template(line).safe_substitute({name: _unquoted(value)}) for line in lines]
    for document in (part for text in texts for part in text.split("\n---")):
        if is_about_secret(document):
            yield from _in_document(document)
    arguments = " ".join(part for line, _ in commands for part in SECRET_COMMAND.split(line)[1:])
    used = re.findall(r"\.?\w[\w./-]*", arguments)
    for action in actions:
        line, *rest = action.typed.splitlines()
        if any(path in used for path in WRITTEN.findall(line)):
            content = action.given or "\n".join(rest[:-1])  # of a here-document
            yield from list(_in_document(content)) or map(_entry, content.splitlines())
    for text in (*texts, orjson.dumps(script.beginning.objects).decode().replace('"', " ")):
        yield from (("", _unquoted(value)) for pattern in CREDENTIALS for value in pattern.findall(text))


def is_about_secret(text: str) -> bool:
    """Return whether a text has the manifest of a Secret, or a command that writes one."""
    return bool(SECRET_COMMAND.search(text) or SECRET_MANIFEST.search(text))


def _in_document(text: str) -> Iterator[Entry]:
    yield from (_entry(_unquoted(literal)) for literal in LITERAL.findall(text) if "=$(" not in literal)
    text = text.replace('\\"', '"') if '{\\"' in text else text  # JSON in double quotes
    items = [item for section in FLOW.findall(text) for item in FLOW_ITEM.findall(section)]
    for _, section in BLOCK.findall(text):
        items += section.splitlines() + re.findall("(.*?) #", section)  # also without a comment
    for key, value in (*map(_entry, items), *(("value", each) for each in JSON_PATCH.findall(text))):
        yield from _decoded(key, value)


def _entry(text: str) -> Entry:
    found = ASSIGNMENT.match(text)
    return (found[1], _unquoted(found[2])) if found and found[2].strip("=") else ("", text.strip())


def _unquoted(text: str) -> str:
    return re.sub(r"""^(["'])(.*)\1$""", r"\2", text.strip())


def _decoded(key: str, value: str) -> Iterator[Entry]:
    yield key, value
    with suppress(ValueError):
        yield key, b64decode(value, validate=True).decode()
