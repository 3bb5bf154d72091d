"""The syntax of a Dockerfile and of .dockerignore."""

import pytest

from core.terminal.workstation.docker.dockerfile import parse
from core.terminal.workstation.docker.dockerignore import is_ignored, parse_patterns
from core.terminal.workstation.docker.errors import BuildError
from core.terminal.workstation.docker.words import assignments

pytestmark = pytest.mark.quick


def instruction(line):
    return parse(f"FROM alpine\n{line}").stages[0].instructions[0]


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "cannot be empty"),
        ("RUN true", "no build stage"),
        ("# hello\nFORM alpine", r"line 2: unknown instruction: FORM \(did you mean FROM"),
        ("FROM alpine base", "one or three arguments"),
        ("FROM alpine\nCOPY --form=a b c", "unknown flag: --form"),
        ("FROM alpine\nCOPY --parents b c", "not simulated"),
        ("FROM alpine\nRUN <<EOF\ntrue", "unterminated heredoc"),
        ("F\0R\0O\0M\0", "not UTF-8"),
        pytest.param("FROM alpine\n" * 99, "32 stages", id="too many stages"),
    ],
)
def test_an_invalid_dockerfile_is_refused(text, message):
    with pytest.raises(BuildError, match=message):
        parse(text)


@pytest.mark.parametrize(
    ("arguments", "values"),
    [
        ("X two  words $A", {"X": "two  words 1"}),
        ("A=2 X=$A", {"A": "2", "X": "1"}),
        (r"""X='$A' Y=\$A\ b Z="${A}\"" """, {"X": "$A", "Y": "$A b", "Z": '1"'}),
        ("X=${E:-a b} Y=${E-a} Z=${A:+${A}0}", {"X": "a b", "Y": "", "Z": "10"}),
    ],
)
def test_variables_and_quotes(arguments, values):
    assert assignments(instruction(f"ENV {arguments}"), {"A": "1", "E": ""}) == values


def test_single_quotes_make_the_shell_form():
    assert instruction("CMD ['ls']").exec_form is None


def test_a_quoted_marker_starts_no_here_document():
    assert instruction("RUN echo 'a <<EOF'").documents == ()


@pytest.mark.parametrize(
    ("patterns", "path", "expected"),
    [
        ("*.md", "/a.md", True),
        ("*.md", "/docs/a.md", False),
        ("**/*.md", "/a.md", True),
        ("./docs/", "/docs/deep/a", True),
        ("docs/**", "/docs", False),
        ("*\n!src", "/src/a", False),
        ("!a\n*", "/a", True),
    ],
)
def test_dockerignore(patterns, path, expected):
    assert is_ignored(path, parse_patterns(patterns)) is expected
