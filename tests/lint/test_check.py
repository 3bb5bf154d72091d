"""Each JavaScript check fails on a new file that breaks it, and leaves an exempt file alone."""

import shutil
import subprocess

import pytest

from tests.support.machine import ROOT
from tests.support.soak import in_soak

pytestmark = pytest.mark.system

CHECKED = "// @ts-check\n"


@pytest.mark.parametrize(
    ("name", "source", "failing"),
    [
        in_soak("static/js/new.js", CHECKED + "export const one = 1;\n", [], id="clean"),
        in_soak("static/js/new.js", CHECKED + "const one = 1;\n", ["eslint"], id="unused name"),
        in_soak("static/js/new.js", "export const one = 1;\n", ["eslint"], id="no @ts-check"),
        in_soak("static/js/new.js", CHECKED + "export const one=1\n", ["prettier"], id="format"),
        pytest.param("static/js/new.js", CHECKED + "export const one = Math.abs('1');\n", ["tsc"], id="type"),
        pytest.param("tests/new.test.mjs", "missing( )\n", ["eslint", "prettier"], id="test"),
        in_soak("static/js/zoom.js", "missing( )\n", [], id="exempt"),
        in_soak("dist/search.js", "missing( )\n", [], id="built"),
    ],
)
def test_checks_of_one_file(tmp_path, name, source, failing):
    (tmp_path / "static" / "js").mkdir(parents=True)
    (tmp_path / name).parent.mkdir(exist_ok=True)
    shutil.copy(ROOT / "tsconfig.json", tmp_path)
    shutil.copy(ROOT / "static/js/model/feed-types.js", tmp_path / "static" / "js")
    (tmp_path / name).write_text(source)
    done = subprocess.run(["node", ROOT / "tests/lint/check.js"], cwd=tmp_path, capture_output=True, text=True)
    failed = [line.removesuffix(" failed.") for line in done.stderr.splitlines() if line.endswith(" failed.")]
    assert failed == failing, done.stdout + done.stderr
    assert done.returncode == bool(failing)


def test_every_exempt_file_exists():
    patterns = [line for line in (ROOT / "tests/lint/exempt.txt").read_text().splitlines() if not line.startswith("#")]
    assert [pattern for pattern in patterns if not any(ROOT.glob(pattern))] == []
