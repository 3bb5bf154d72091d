"""Collects the confidential values of a command line, a manifest's text or a program's output.

A rejected command or a dry run stores nothing, and its manifest can be invalid. So this module parses no YAML.
"""

import re
from collections.abc import Iterator
from difflib import get_close_matches
from string import Template

from core.lib.confidential.config_maps import list_items, without_commands
from core.lib.confidential.prose import is_count, is_message
from core.lib.confidential.secrets import unquoted, values_in_data, values_in_entry
from core.lib.confidential.spans import Span
from core.lib.confidential.words import Value

EXPANSION_MAX = 1_000_000  # characters that variables can add to a text
CONFIG_MAPS_MAX = 1000  # of a List; each one copies the text
WORD = r"""(?:"(?:\\.|[^"\\\n])*"|'[^'\n]*+'|\\.|[^\s"';|&\\])+"""
QUOTED_PART = re.compile(r"""\$?'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)""")
TOKENS = {
    "PRIVATE KEY": re.compile(r"-----BEGIN [A-Z ]*PRIVATE KEY-----\s+([A-Za-z0-9+/=\s]*[A-Za-z0-9+/=])"),
    "eyJhbGci": re.compile(r"(eyJhbGci[\w+/=.…-]*)"),  # a JSON Web Token
}
"""Credentials that their form gives away, by a text that each one has. Group 1 is the credential."""
ENCODED_TOKEN = re.compile("LS0tLS1CRUdJTi|ZXlKaGJHY2")  # how they begin in Base64

NAME = r"(?:(?i:password|passwd|passphrase|token|(?:api|access|secret)[_-]?key|(?<![a-z])pass|_pwd|_secret)|SECRET)"
WHOLE_NAME = rf"(?<![\w.-])(?<!-file[= ])[\w.-]*{NAME}"  # `--from-file=password=PATH` has no password
VALUE = r"""["']?(?P<value>(?<=")[^"$\n]+(?=")|(?<=')[^'\n]+(?=')|[^\s"'$`,;{}|&>]+)"""
REST = r"(?:(?! -- )[^;|&\n]){0,500}?"  # of one command; `kubectl exec` runs another one after `--`
SEARCHED_KEY = r"\bgrep(?: +-\w+){0,5} +[\w.-]+: "  # a file's name follows it
PASSWORD_ARGUMENTS = tuple(
    re.compile(pattern)
    for pattern in (
        rf"(?<![\w-])--(?:[a-z-]*-)?(?:password|token|certificate-key|requirepass)(?:=| +)(?!-)({WORD})",
        rf"\b(?:docker|podman|registry) login {REST}(?<= )-p +({WORD})",
        rf"\b(?:mysql|mariadb){REST} -p(?!['\"]?\[?{{)({WORD})",  # `kubectl patch sts mysql -p` takes JSON
        rf"\bredis-cli{REST} (?:-a|--pass) +({WORD})",
    )
)
LONG_FLAG = re.compile(
    rf"(?<!\S)--?(?:[a-z]+[_-]){{0,4}}([a-z]{{6,10}})(?:=| +)(?!-)({WORD})"
)  # its last word, and its value
CREDENTIALS = tuple(
    re.compile(pattern, re.MULTILINE)
    for pattern in (
        r"^((?=.*[A-Z])[A-Za-z0-9+/]{64})$",  # a line of PEM
        r"(?<![\w.-])((?=[a-z.]*\d)[a-z0-9]{6}\.[a-z0-9]{16})(?![\w-])",  # a bootstrap token
        r"""^ *"?client-key-data"?: "?([^\s"]{16,})""",
        r"(?i:Authorization: (?:Bearer|Basic)) ([\w+/=.~-]+)",
        r'"auth": ?"((?=\w*[A-Z])[A-Za-z0-9+/=]{12,})"',  # `user:password` in a Docker configuration
        r"certificate key:\s+([0-9a-f]{64})",
        rf"""\bcurl {REST}(?<= )(?:-u *|--user[= ] *)[^\s:]+:(?!\$)([^\s"']+)""",
        r"://[^\s/:@]*:(?!\$)([^\s/]+)@",
        rf"""(?<!\S)[A-Z_]*{NAME}=(\w+[,{{}}][^\s"'$`;|&<>()=]*[^\s"'$`;|&<>()=,])(?![^\s;])""",  # a whole shell word
        rf"\bpass:{VALUE}",
    )
)
"""In each pattern, group 1 is a credential."""
NO_VALUE = r"(?:true|false|null|\d+ bytes)\b|[<\[(]"
NAMED_VALUES = (
    re.compile(rf"""{SEARCHED_KEY}|(?P<name>{WHOLE_NAME})(?P<separator>=|: +|": *)(?!{NO_VALUE}){VALUE}"""),
    re.compile(rf"""(?<![\w.-])(?P<name>[\w.-]*{NAME})(?P<separator>["']?,?\s+"?value"?: *){VALUE}"""),
)

MISTYPED_COMMAND = r"(?<!\S)(?:secrets?|generic) (?=(?:\\\n|[^;|&\n]){0,500}--from-literal)"  # `create secrte generic`
SECRET_COMMAND = re.compile(rf"(?:\b(?:create|patch)\b[^;|&\n]{{0,500}} secrets?[ /]|{MISTYPED_COMMAND})")
SECRET_MANIFEST = re.compile(r"""kind\\?["']?: *\\?["']?[Ss]ecret\b|secretGenerator:|\bstringData\\?["']?:""")
METADATA_OPERATION = re.compile(r'\{(?=[^{}]*"path": *"/metadata/)[^{}]*\}')  # of a JSON patch
LITERAL = re.compile(rf"--from-literal[= ]+({WORD})")
CREATE_ARGUMENTS = re.compile(rf"\bcreate +secret((?:(?: |\\\n)+(?![#<>]){WORD}){{1,100}})")
OTHER_PAIR = re.compile(rf" (?:--from-file|-o|--output|--template|-l|--labels?)[= ]*{WORD}")
MISTYPED_LITERAL = re.compile(r"(?:-[\w-]+=)?(\w[\w.-]*)=(.+)", re.DOTALL)  # with any flag, or none
SPLIT_LITERAL = re.compile(rf"--from-literal[= ]+([\w.-]+)(?: *= +| +=?)(?![-#<>]|\\\n|\d>)({WORD})")  # `key = value`
VARIABLE = re.compile(rf"""(?<![^\s;])(\w+)=(?!"?\$)({WORD})""")
REFERENCE = re.compile(r"\$\w+|\$[{(].*|`.*", re.DOTALL)
PRINTED = re.compile(rf"(?:\$\(|`)(?:echo|printf) +(?:-n +|['\"]?%s['\"]? +)?({WORD}) *\| *base64")
SECTION = r"""["']?\b(data|stringData|literals)["']?:"""
FLOW = re.compile(rf"""{SECTION}\s*[{{\[]((?:"[^"]*"|[^"}}\]])*)""")
BLOCK = re.compile(rf"^([ \t-]*){SECTION} *\n((?:(?:\1[ \t-]|(?<=\n) +- ).*\n?|\n)*)", re.MULTILINE)
FLOW_ITEM = re.compile(r"""(?:"(?:\\.|[^"\\])*"|'[^']*'|[^,])+""")
JSON_PATCH = re.compile(r'"value": *"([^"]*)"')
ASSIGNMENT = re.compile(r"""[\s-]*["']?([\w.-]+)["']?[:=] *(.*)""", re.DOTALL)


def values_in_text(text: str) -> set[Value]:
    """Return what a text tries to write to a Secret or gives as a password, and the tokens in it."""
    values = {Value(span.value, "token") for span in token_spans(text)}
    for variant in {text, expanded(text, text)}:
        for document in variant.split("\n---"):
            if is_about_secret(document):
                values.update(_in_document(document))
        for password in _passwords(variant):
            values |= values_in_entry("password", password)
    return {value for value in values if not REFERENCE.fullmatch(value.text)}


def token_spans(text: str) -> Iterator[Span]:
    """Yield the private keys and JSON Web Tokens in a text."""
    for sign, pattern in TOKENS.items():
        if sign in text:
            yield from (Span(*found.span(1), found[1]) for found in pattern.finditer(text))


def may_have_token(text: str) -> bool:
    """Return whether a text can have a private key or a JSON Web Token, plain or in Base64."""
    return any(sign in text for sign in TOKENS) or bool(ENCODED_TOKEN.search(text))


def is_about_secret(text: str) -> bool:
    """Return whether a text has the manifest of a Secret, or a command that writes one."""
    return bool(SECRET_COMMAND.search(text) or SECRET_MANIFEST.search(text))


def expanded(text: str, assignments: str) -> str:
    """Return a text with the values of the shell variables that `assignments` sets."""
    if "$" not in text:
        return text
    size_max = EXPANSION_MAX // text.count("$")
    variables = {name: _shell_word(word) for name, word in VARIABLE.findall(assignments) if len(word) <= size_max}
    return Template(text).safe_substitute(variables)


def _passwords(text: str) -> Iterator[str]:
    for pattern in PASSWORD_ARGUMENTS:
        yield from map(_shell_word, pattern.findall(text))
    for flag, word in LONG_FLAG.findall(text):
        if get_close_matches(flag, ["password"], cutoff=0.8):  # a command with `--pasword` fails, but is logged
            yield _shell_word(word)
    for pattern in CREDENTIALS:
        yield from pattern.findall(text)
    for pattern in NAMED_VALUES:
        for found in pattern.finditer(text):
            if found["value"] and not is_count(found["name"], found["value"]) and not is_message(found):
                yield found["value"]


def _in_document(text: str) -> Iterator[Value]:
    text = without_commands(text)
    for literal in LITERAL.findall(text):
        yield from values_in_entry(*_entry(_shell_word(literal)))
    for key, value in _mistyped_literals(text):
        yield from values_in_entry(key, value)
    for word in PRINTED.findall(text):
        yield from values_in_entry("", _shell_word(word))
    text = text.replace('\\"', '"') if '{\\"' in text else text  # JSON in double quotes
    for config_map in list_items(text)[:CONFIG_MAPS_MAX]:
        if not is_about_secret(config_map):
            text = text.replace(config_map, "", 1)
    items = [(field, item) for field, section in FLOW.findall(text) for item in FLOW_ITEM.findall(section)]
    for _, field, section in BLOCK.findall(text):
        lines = section.splitlines() + re.findall("(?m)^(.*?) #", section)  # also without a comment
        items += [(field, line) for line in lines]
    items += [("data", f"value: {each}") for each in JSON_PATCH.findall(METADATA_OPERATION.sub("", text))]
    for field, item in items:
        key, value = _entry(item)
        if not REFERENCE.fullmatch(value):
            yield from values_in_data(key, value) if field == "data" else values_in_entry(key, value)


def _mistyped_literals(text: str) -> Iterator[tuple[str, str]]:
    """Yield the keys and values that `kubectl create secret` refuses because of a wrong flag or a space."""
    for arguments in CREATE_ARGUMENTS.findall(text):
        for word in re.findall(WORD, OTHER_PAIR.sub("", arguments)):
            if found := MISTYPED_LITERAL.fullmatch(_shell_word(word)):
                yield found[1], found[2]
    for key, word in SPLIT_LITERAL.findall(text):
        yield key, _shell_word(word)


def _entry(text: str) -> tuple[str, str]:
    found = ASSIGNMENT.match(text)
    if found is None or (found[2].strip() in ("", "=") and text.endswith("=") and len(found[1]) > 20):  # Base64
        return "", unquoted(text)
    return found[1], unquoted(found[2])


def _shell_word(word: str) -> str:
    """Return a word as the shell passes it to a program."""

    def content(found: re.Match[str]) -> str:
        return found[1] or found[3] or re.sub(r'\\([\\"$`])', r"\1", found[2] or "")

    return QUOTED_PART.sub(content, word)
