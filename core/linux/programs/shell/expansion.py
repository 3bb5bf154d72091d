"""Expands words into strings, patterns and fields."""

import re
from collections.abc import Callable, Iterable, Sequence

from core.linux.programs.accounts import read_accounts
from core.linux.programs.shell import children, globs, parameters, variables
from core.linux.programs.shell.braces import expand_braces
from core.linux.programs.shell.flavors import BASH, ENDS_LINE, NOT_SET, Message, ShellError
from core.linux.programs.shell.limits import check_fields, check_size
from core.linux.programs.shell.loops import shortcuts
from core.linux.programs.shell.parameters import Found
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.tree import Arithmetic, Literal, Parameter, Part, Substitution, Word
from core.linux.programs.shell.syntax.words import NAME

QUOTED, UNQUOTED, EXPANDED, BOUNDARY = range(4)
"""The kinds of pieces. Only EXPANDED text is split, and QUOTED text has no wildcards. A BOUNDARY splits `$@`."""
Piece = tuple[str, int]

BAD_SUBSTITUTION = Message("syntax error: bad substitution", "Bad substitution", "{}: bad substitution")
NULL_OR_NOT_SET = Message("parameter not set or null", "parameter not set or null", "parameter null or not set")
WHITE_SPACE = " \t\n"


def string(shell: Shell, word: Word | None) -> str:
    """Expand a word without splitting it or matching paths."""
    if word is None or word.constant is not None:
        return "" if word is None else word.constant or ""
    return "".join([text for text, _ in _pieces(shell, word.parts)])


def pattern(shell: Shell, word: Word | None, escape: Callable[[str], str] = globs.escape) -> str:
    """Expand a word to a pattern, in which quoted text matches only itself."""
    pieces = _pieces(shell, word.parts) if word else []
    return "".join([escape(text) if kind == QUOTED else text for text, kind in pieces])


def number(shell: Shell, word: Word | None) -> int:
    """Expand and evaluate an arithmetic expression."""
    return variables.calculate(shell, string(shell, word))


def fields(shell: Shell, words: Iterable[Word]) -> list[str]:
    """Expand words to the arguments of a command."""
    found: list[str] = []
    size = 0
    for word in words:
        if word.constant is not None:
            found.append(word.constant)
            continue
        has_braces = "{" in word.text and "braceexpand" in shell.options
        for parts in expand_braces(word.parts, shell.system.work) if has_braces else (word.parts,):
            for field in _split(shell, _pieces(shell, parts)):
                paths = _paths(shell, field)
                found += paths
                check_size(size := size + sum(map(len, paths)))
            check_fields(len(found))
    if len(found) > 7:
        shell.system.work(len(found) >> 3)
    return found


def separators(shell: Shell) -> str:
    """Return $IFS."""
    value = variables.get(shell, "IFS")
    return WHITE_SPACE if value is None else value[:256]


def separator_expression(characters: str) -> re.Pattern[str]:
    """Return an expression for one separator of fields. Its group holds the character that is not white space."""
    white = "".join(each for each in characters if each in WHITE_SPACE)
    other = "".join(f"\\x{ord(each):02x}" for each in characters if each not in WHITE_SPACE)
    blank, mark = f"[{white}]" if white else "(?!)", f"[{other}]" if other else "(?!)"
    return re.compile(f"(?:{blank})*+({mark})(?:{blank})*+|(?:{blank})++")


def _split(shell: Shell, pieces: list[Piece]) -> list[list[Piece]]:
    found: list[list[Piece]] = []
    current: list[Piece] = []
    for piece in pieces:
        text, kind = piece
        if kind == BOUNDARY:
            found += [current] * bool(current)
            current = []
        elif kind != EXPANDED:
            current.append(piece)
        elif text:
            position = 0
            for separator in separator_expression(separators(shell)).finditer(text):
                if separator.start() > position:
                    current.append((text[position : separator.start()], UNQUOTED))
                if current or separator[1]:
                    found.append(current)
                    check_fields(len(found))
                current, position = [], separator.end()
            if position < len(text):
                current.append((text[position:], UNQUOTED))
    return [*found, current] if current else found


def _paths(shell: Shell, field: list[Piece]) -> list[str]:
    text = field[0][0] if len(field) == 1 else "".join([each for each, _ in field])
    if not ("*" in text or "?" in text or "[" in text) or "noglob" in shell.options:
        return [text]
    if not any(kind != QUOTED and globs.WILDCARD.match(each) for each, kind in field):
        return [text]
    glob = "".join([globs.escape(each) if kind == QUOTED else each for each, kind in field])
    return globs.expand(shell.system, glob, hidden="dotglob" in shell.options) or [text] * (
        "nullglob" not in shell.options
    )


def _pieces(shell: Shell, parts: Sequence[Part], unquoted: int = UNQUOTED) -> list[Piece]:
    pieces: list[Piece] = []
    size = 0
    for part in parts:
        if isinstance(part, Literal):
            pieces.append((part.text, QUOTED if part.quoted else unquoted))
            size += len(part.text)
            continue
        if isinstance(part, Parameter):
            more = _parameter(shell, part)
        elif isinstance(part, Substitution):
            more = [(_output(shell, part), QUOTED if part.quoted or part.direction else EXPANDED)]
        elif isinstance(part, Arithmetic):
            more = [(str(number(shell, part.expression)), QUOTED if part.quoted else EXPANDED)]
        else:
            more = [(_home(shell, part.user), QUOTED)]
        pieces += more
        size += len(more[0][0]) if len(more) == 1 else sum(len(text) + 8 for text, _ in more)
        check_size(size)
    if cost := (size >> 11) + (len(pieces) >> 4):
        shell.system.work(cost)
    return pieces


def _output(shell: Shell, part: Substitution) -> str:
    body = part.body
    is_plain = shell.printed is not None and not body.redirections and "$(" not in body.text
    if is_plain and body.kind == "simple" and (output := shortcuts.output_of(shell, fields(shell, body.words))):
        shell.substituted = 0
        return output.rstrip("\n")
    return children.substitute(shell, part)


def _home(shell: Shell, user: str) -> str:
    if user:
        account = read_accounts(shell.system).user(user)
        return account.home if account else f"~{user}"
    home = variables.get(shell, "HOME")
    return "~" if home is None else home


def _parameter(shell: Shell, part: Parameter) -> list[Piece]:
    name, operator = part.name, part.operator
    if operator == "bad" or (operator in ("@", "*") and part.prefix != "!"):
        raise ShellError(BAD_SUBSTITUTION.of(shell.flavor, name), effect=ENDS_LINE)
    subscript = None if part.subscript is None else string(shell, part.subscript)
    if part.prefix == "!":
        if operator in ("@", "*"):
            return _joined(
                shell, part, [each for each in variables.all_names(shell) if each.startswith(name)], operator
            )
        if subscript in ("@", "*"):
            return _joined(shell, part, variables.keys_of(shell, name), subscript)
        name, subscript = parameters.dereference(shell, name, subscript)
    value = parameters.value_of(shell, name, subscript)
    if operator and operator[-1] in "-=?+":
        is_missing = value is None or value == [] or (operator[0] == ":" and value in ("", [""]))
        if is_missing == (operator[-1] != "+"):
            return _alternative(shell, part, name, subscript)
        value = "" if is_missing else value
    elif value is None and "nounset" in shell.options:
        raise ShellError(
            NOT_SET.of(shell.flavor, name if name[0] >= "A" or shell.flavor != BASH else f"${name}"), _status(shell)
        )
    elif part.prefix == "#":
        value = str(len(value or ""))
    elif operator and value is not None:
        value = _transformed(shell, part, [shell.name, *value] if name in "@*" and operator == ":" else value)
    return _joined(shell, part, value, subscript or name)


def _status(shell: Shell) -> int | None:
    return (
        127
        if shell.flavor == BASH and shell.source == "c" and not shell.subshell and "errexit" not in shell.options
        else None
    )


def _joined(shell: Shell, part: Parameter, value: Found, selector: str) -> list[Piece]:
    kind = QUOTED if part.quoted else EXPANDED
    if not isinstance(value, list):
        return [(value or "", kind)]
    separator = separators(shell)[:1] if selector == "*" else " "
    if selector == "*" and part.quoted:
        return [(separator.join(value), QUOTED)]
    return [piece for each in value for piece in ((separator, BOUNDARY), (each, kind))][1:]


def _alternative(shell: Shell, part: Parameter, name: str, subscript: str | None) -> list[Piece]:
    """Use the word after `-`, `+`, `=` or `?`."""
    action = part.operator[-1]
    if action in "-+":
        return _pieces(shell, part.argument.parts if part.argument else (), EXPANDED) or [("", QUOTED)] * part.quoted
    text = string(shell, part.argument)
    if action == "?":
        usual = NULL_OR_NOT_SET.of(shell.flavor) if part.operator == ":?" else "parameter not set"
        raise ShellError(f"{name}: {text or usual}", _status(shell))
    if not NAME.fullmatch(name):
        raise ShellError(f"{name}: bad variable name", effect=ENDS_LINE)
    variables.assign(shell, name, text, subscript)
    return [(text, QUOTED if part.quoted else EXPANDED)]


def _replacement(shell: Shell, word: Word | None) -> list[str]:
    """Return the text around each unquoted `&`, which in bash stands for the match."""
    parts = [""]
    for text, kind in _pieces(shell, word.parts) if word else ():
        first, *others = text.split("&") if kind != QUOTED and shell.flavor == BASH else [text]
        parts[-1:] = [parts[-1] + first, *others]
    return parts


def _transformed(shell: Shell, part: Parameter, value: str | list[str]) -> Found:
    if part.operator == ":":
        offset = number(shell, part.argument)
        return parameters.substring(shell, value, offset, None if part.second is None else number(shell, part.second))
    glob, replacement = pattern(shell, part.argument), _replacement(shell, part.second)
    if isinstance(value, str):
        return parameters.transform(shell, value, part.operator, glob, replacement)
    shell.system.work(len(value) >> 2)
    values, size = [], 0
    for each in value:
        values.append(parameters.transform(shell, each, part.operator, glob, replacement))
        check_size(size := size + len(values[-1]))
    return values
