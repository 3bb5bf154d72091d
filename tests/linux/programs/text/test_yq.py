"""yq. `yq.txt` has the file `a.yaml`, and then commands with the output and the exit status of yq 4.53."""

from pathlib import Path

import pytest

from tests.support.linux.programs.tools.container import container

FILE, *CASES = Path(__file__).with_name("yq.txt").read_text("latin-1").split("\n$ ")


@pytest.mark.parametrize("case", CASES, ids=range(len(CASES)))
def test_yq_prints_what_the_real_one_does(case):
    line, _, expected = case.partition("\n")
    box = container()
    box.write("/tmp/a.yaml", f"{FILE}\n")
    assert box.sh(f"cd /tmp; exec 2>&1; {line}; echo [$?]").out.rstrip() == expected.rstrip(), line


@pytest.mark.parametrize(
    ("text", "expression", "message"),
    [
        ("a: [", ".", "bad file"),
        ("[" * 990 + "]" * 990, ".", "more computation"),
        ("[" * 5000, ".", "maximum nesting depth"),
        ("a: &x 1\nb: *x", ".", "anchor or tag in yq is not simulated"),
        ("a: 1", "explode(.)", "explode/1 in yq is not simulated"),
        ("a: 1", ".a[", "syntax error"),
    ],
    ids=range(6),
)
def test_a_failure_leaves_the_file_unchanged(text, expression, message):
    box = container()
    box.write("/tmp/a.yaml", text)
    result = box.sh(f"yq -i '{expression}' /tmp/a.yaml || cat /tmp/a.yaml")
    assert (result.out, message in result.err) == (text, True)
