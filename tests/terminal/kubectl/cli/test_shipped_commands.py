"""Every kubectl command that the product shows is built in, so that it also works on a server without kubectl.

The labs' and demos' own tests run their commands in order. This one also finds those in hints, panels and cards.
"""

import ast
import re
import shlex
from collections.abc import Iterator
from contextlib import suppress
from itertools import takewhile
from pathlib import Path

import pytest

from core.analysis.readmodel.cluster_view import NothingThere
from core.terminal.kubectl.cli.allowlist import VERBS, WHY_NOT
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.verbs.table import HELP_ONLY, check_supported, verbs
from core.web.dashboard.inspect.registry import PANELS
from tests.support.structure.code import ROOT
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.web.dashboard.demo import moment_of, working_world

pytestmark = pytest.mark.long

SOURCES = {
    "lessons and hints": "core/teaching/catalog/labs/*/lesson.md",
    "demos": "core/teaching/catalog/demos/*.txt",
    "cards": "core/web/dashboard/gallery/starts/*.yaml",
    "panels": "core/web/dashboard/inspect/**/*.py",
    "templates": "templates/**/*.html",
}
COMMAND = re.compile(
    r"""`(?:[^`\n]*[|(;&][ ]?|watch[ ])?kubectl[ ](?P<inline>[^`]+)`
    | (?:data-type="|<code>)kubectl[ ](?P<html>[^"<]+)
    | ^[ ]*(?:>[ ]|command:[ ]|.*\|[ ]|watch[ ])?kubectl[ ](?P<line>.+)""",
    re.MULTILINE | re.VERBOSE,
)


def text_of(path: Path) -> str:
    """Of a Python file, the strings that start with `kubectl`, with a word in place of each field."""
    if path.suffix != ".py":
        return path.read_text().replace("\\\n", "")
    nodes = list(ast.walk(ast.parse(path.read_text())))
    skipped = {id(part) for node in nodes if isinstance(node, ast.JoinedStr) for part in node.values}
    skipped |= {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    strings = [node.value for node in nodes if isinstance(node, ast.Constant) and id(node) not in skipped]
    for node in nodes:
        if isinstance(node, ast.JoinedStr):
            parts = (
                part.value if isinstance(part, ast.Constant) else f"{{{ast.unparse(part.value)}}}"
                for part in node.values
            )
            strings.append(re.sub(r"\{.*?\}", "x", "".join(parts).replace("{option}", "")))
    return "\n".join(text for text in strings if isinstance(text, str) and text.startswith("kubectl "))


def commands_in(text: str) -> Iterator[list[str]]:
    """Yield the arguments of each command, up to the next operator of the shell."""
    for found in COMMAND.finditer(text):
        line = found[found.lastgroup]
        if line.startswith("-") or line.split()[0] in (*VERBS, *WHY_NOT):
            reader = shlex.shlex(line, posix=True, punctuation_chars=True)
            reader.whitespace_split = True
            words: list[str] = []
            with suppress(ValueError):  # a quoted argument continues on the next line
                words += takewhile(lambda word: word.strip("();<>|&") or not word, reader)
            yield words


def refusal(args: list[str]) -> str:
    """Return why a command is not built in. A sentence may name a verb alone."""
    if len(args) == 1:
        return "" if args[0] in (*verbs(), *HELP_ONLY) else "no such verb"
    try:
        command = parse_command(args)
        if command.verb not in HELP_ONLY:
            check_supported(command)
    except Refused as error:
        return "" if "requires a value" in str(error) else str(error)
    return ""


def test_commands_are_found_in_each_form_and_judged() -> None:
    text = "Run `kubectl get pods -A | grep web`.\n> kubectl plugin\n  command: kubectl get po --chunk-size=1\n"
    text += "kubectl is a client."
    found = list(commands_in(text))
    assert found == [["get", "pods", "-A"], ["plugin"], ["get", "po", "--chunk-size=1"]]
    assert [bool(refusal(args)) for args in found] == [False, True, True]


@pytest.mark.consistency
@pytest.mark.parametrize("pattern", SOURCES.values(), ids=SOURCES)
def test_every_shipped_command_is_built_in(pattern: str) -> None:
    found = [(path, args) for path in sorted(ROOT.glob(pattern)) for args in commands_in(text_of(path))]
    assert found
    assert [
        (str(path.relative_to(ROOT)), shlex.join(args), why) for path, args in found if (why := refusal(args))
    ] == []


@pytest.mark.django_db(transaction=True)
def test_the_commands_that_panels_suggest_succeed() -> None:
    world = working_world("lab")
    pod, view = world.all("pods", "default")[0]["metadata"]["name"], moment_of(world)
    subjects = ("", "worker-1", "default/web", f"default/{pod}", f"default/{pod}/nginx", "deployments.apps/default/web")
    lines = set()
    for build in PANELS.values():
        for subject in (*subjects, "kubelet/worker-1", "proxy/worker-1", "deployments.apps"):
            with suppress(NothingThere):
                lines.update(build(view, subject).commands)
    commands = [args for args in commands_in("\n".join(sorted(lines))) if not {"FILE", "edit", "delete"} & set(args)]
    assert len(commands) > 20
    results = {shlex.join(args): run_kubectl(world, args, steps=0) for args in commands}
    assert {line: result.stderr for line, result in results.items() if result.status} == {}
