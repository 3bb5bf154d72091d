"""Corrects the text of an nginx configuration file that nginx has refused. Pure."""

import re
from typing import NamedTuple

from core.analysis.why.similarity import is_typo
from core.lib.kube.settings.setting import read_declarations
from core.lib.language import tr
from core.linux.programs.servers.nginx.directives import DECLARATIONS, declaration
from core.linux.programs.servers.nginx.syntax import parse

COMMENT = re.compile(r"(?:^|\s+)#.*")
UNKNOWN = re.compile(r'unknown directive "(\w+)"')


class Rewrite(NamedTuple):
    """The corrected text of a file, and the advice that names the change."""

    text: str
    advice: str


def corrected(text: str, error: str, line: int) -> Rewrite | None:
    """Return the only plausible correction for an error at a line, which is 0 if the error names none."""
    if 'no "events" section' in error and "http" in top_blocks(text):
        return Rewrite(f"events {{}}\n{text}", tr("Add the block events {block} to the file.", block="{}"))
    return _with_semicolons(text, line) or _with_directive(text, error, line) or _with_brace(text, error)


def top_blocks(text: str) -> set[str]:
    """Return the names of the outermost blocks."""
    return {each.name for each in parse(text, "") if each.block is not None}


def _with_semicolons(text: str, reported: int) -> Rewrite | None:
    """nginx reports the line of the next semicolon or brace. A directive can also continue on the next line."""
    lines = text.split("\n")
    code = [(index, found) for index, line in enumerate(lines) if (found := COMMENT.sub("", line).rstrip())]
    following = [*(each for _, each in code[1:]), "}"]
    open_lines = {index: each for (index, each), after in zip(code, following, strict=False) if _is_open(each, after)}
    ends = [index for index, each in code if index < reported - 1 and each.endswith((";", "{", "}"))]
    blamed = [index for index in open_lines if max(ends, default=-1) < index < reported]
    if not blamed:
        return None
    for index, each in open_lines.items():
        lines[index] = f"{each};{lines[index].removeprefix(each)}"
    values = {"name": open_lines[blamed[0]].split()[0], "number": blamed[0] + 1}
    return Rewrite("\n".join(lines), tr("End the directive {name} in line {number} with a semicolon.", **values))


def _is_open(line: str, following: str) -> bool:
    setting, next_word = declaration(line.split()[0]), re.split(r"[\s{;]", following.strip())[0]
    is_simple = setting is not None and setting.type != "block" and not line.endswith((";", "{", "}"))
    return is_simple and (next_word == "}" or declaration(next_word) is not None)


def _with_directive(text: str, error: str, line: int) -> Rewrite | None:
    found, lines = UNKNOWN.search(error), text.split("\n")
    if not found or not 0 < line <= len(lines) or found[1] not in lines[line - 1]:
        return None
    near = [name for name in read_declarations(DECLARATIONS)["directives"] if is_typo(found[1], name)]
    if len(near) != 1:
        return None
    lines[line - 1] = lines[line - 1].replace(found[1], near[0], 1)
    advice = tr("Correct the directive in line {number} to {name}.", number=line, name=near[0])
    return Rewrite("\n".join(lines), advice)


def _with_brace(text: str, error: str) -> Rewrite | None:
    """If the last line is not indented, the brace is missing somewhere above it."""
    is_indented = text.rstrip().rpartition("\n")[2].startswith((" ", "\t"))
    if 'end of file, expecting "}"' not in error or not is_indented or text.count("{") != text.count("}") + 1:
        return None
    return Rewrite(text.rstrip() + "\n}\n", tr("Add a closing brace at the end of the file."))
