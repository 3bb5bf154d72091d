"""`bin/setup`: which Python it takes, what it says when none will do, and that it mends what no longer fits."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.machine import ROOT

TOOLS = ("bash", "cat", "cksum", "cp", "dirname", "env", "mkdir", "rm", "sed", "tail")
SHIM = '#!/bin/bash\necho "pyenv: $(basename $0): command not found" >&2\nexit 127\n'
OLD = "#!/bin/bash\nprintf '3.9.2\\nis too old\\n'\n"  # what a Python 3.9 answers
BARE = "#!/bin/bash\nprintf '3.14.2\\nlacks the module ensurepip (Debian: apt install python3-venv)\\n'\n"
# As much of a Python as is asked of it here: a real environment takes seconds to make.
GOOD = """#!/bin/bash
case "$1 $2" in
  "-m venv") rm -rf "$4"; mkdir -p "$4/bin"; cp "$0" "$4/bin/python"; : >"$4/pyvenv.cfg" ;;
  "-m pip") echo "$@"; cat "${@: -1}" ;;
  *) cat >/dev/null; echo 3.14.8 ;;
esac
"""
OPTIMIZED = GOOD.replace("  *)", '  "-c import sys, sysconfig"*) echo True ;;\n  *)')
UV = '#!/bin/bash\necho "uv $*"\nexec downloaded -m venv --clear "${@: -1}"\n'


@pytest.fixture
def project(tmp_path: Path) -> Path:
    """A project without dependencies, in a folder with a space in its name."""
    folder = tmp_path / "the project"
    (folder / "bin").mkdir(parents=True)
    shutil.copy(ROOT / "bin" / "setup", folder / "bin")
    shutil.copy(ROOT / ".python-version", folder)
    (folder / "requirements.txt").touch()
    (folder / "constraints.txt").touch()
    return folder


def setup(project: Path, pythons: dict[str, str], *options: str, **environment: str) -> tuple[int, str]:
    """Exit code and words of `bin/setup` where these are all the Pythons there are: name → program."""
    path = project.parent / "path"
    shutil.rmtree(path, ignore_errors=True)
    path.mkdir()
    for tool in TOOLS:
        (path / tool).symlink_to(str(shutil.which(tool)))
    for name, program in pythons.items():
        (path / name).write_text(program)
        (path / name).chmod(0o755)
    done = subprocess.run(
        [project / "bin" / "setup", *options],
        env={"PATH": str(path), "HOME": os.environ.get("HOME", "/"), **environment},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=120,
        check=False,
    )
    return done.returncode, done.stdout


@pytest.mark.parametrize(
    ("pythons", "environment", "words"),
    [
        pytest.param({}, {}, "no working Python is on the PATH", id="none"),
        pytest.param({"python3.14": SHIM, "python3": SHIM}, {}, "no working Python is on the PATH", id="shims only"),
        pytest.param({"python3": OLD}, {}, "python3 is 3.9.2 and is too old", id="old"),
        pytest.param({"python3.14": BARE}, {}, "lacks the module ensurepip (Debian", id="Debian without venv"),
        pytest.param({"python3": GOOD}, {"PYTHON": "python9"}, "'python9' cannot be run", id="named, not there"),
        pytest.param({"python3": GOOD, "old": OLD}, {"PYTHON": "old"}, "old is 3.9.2 and is too old", id="named, old"),
    ],
)
def test_no_usable_python_is_one_sentence(
    project: Path, pythons: dict[str, str], environment: dict[str, str], words: str
):
    code, said = setup(project, pythons, **environment)
    assert code == 1
    assert said.startswith("cluster-viz needs Python 3.14; ")
    assert words in said
    assert said.count("\n") == 1
    assert not (project / ".venv").exists()


def test_a_folder_that_is_no_environment_is_not_emptied(project: Path):
    (project / ".venv").mkdir()
    (project / ".venv/notes.txt").write_text("mine")
    code, output = setup(project, {"python3": GOOD})
    assert (code, ".venv is not a virtual environment" in output) == (1, True)
    assert (project / ".venv/notes.txt").read_text() == "mine"


def test_environment_is_made_once_and_anew_when_it_no_longer_fits(project: Path):
    pythons = {"python3.14": SHIM, "python3": OLD, "python": GOOD}
    made = "creating .venv with python (Python 3.14.8)"
    code, said = setup(project, pythons)
    assert (code, made in said, "recreating" in said) == (0, True, False)
    assert setup(project, pythons) == (0, "")

    (project / "requirements.txt").write_text("# another\n")
    code, said = setup(project, pythons)
    assert (code, "installing the dependencies" in said, "creating" in said) == (0, True, False)

    (project / ".venv" / "bin" / "python").unlink()  # its Python was taken away
    assert made in setup(project, pythons)[1]
    assert setup(project, pythons) == (0, "")

    moved = project.rename(project.with_name("moved"))
    code, said = setup(moved, pythons)
    assert (code, "in another location" in said, made in said) == (0, True, True)
    assert setup(moved, pythons) == (0, "")


@pytest.mark.parametrize(
    ("other", "environment", "chosen"),
    [
        pytest.param(OPTIMIZED, {}, "system/python3", id="optimized"),
        pytest.param(OPTIMIZED, {"PYTHON": "python3"}, "python3", id="named"),
        pytest.param(OPTIMIZED.replace("echo 3.14.8", "printf '3.9.2\\nis too old\\n'"), {}, "python3", id="unusable"),
        pytest.param(GOOD, {}, "python3", id="not optimized"),
    ],
)
def test_optimized_python_is_preferred_to_one_that_is_earlier_on_the_path(
    project: Path, other: str, environment: dict[str, str], chosen: str
):
    system = project / "system"
    system.mkdir()
    (system / "python3").write_text(other)
    (system / "python3").chmod(0o755)
    code, output = setup(project, {"python3": GOOD}, PATH=f"{project.parent / 'path'}:system", **environment)
    assert (code, f"creating .venv with {chosen} (" in output) == (0, True), output


def test_run_time_option_leaves_out_the_tools_until_they_are_asked_for(project: Path):
    pythons = {"python3": GOOD}
    (project / "requirements.txt").write_text("# Run time\nDjango==5.2\n\n# Tests\npytest==9\n")
    code, output = setup(project, pythons, "--run-time")
    assert (code, "Django==" in output, "pytest==" in output) == (0, True, False)
    assert setup(project, pythons, "--run-time") == (0, "")

    code, output = setup(project, pythons)
    assert (code, "pytest==" in output, "creating" in output) == (0, True, False)
    assert setup(project, pythons, "--run-time") == setup(project, pythons) == (0, "")


@pytest.mark.parametrize(("minor", "problem"), [(13, "too old"), (15, "too new")])
def test_another_python_is_refused(project: Path, minor: int, problem: str):
    pretend = f"import sys; sys.version_info = (3, {minor}, 0); sys.argv.pop(0); exec(sys.stdin.read())"
    code, output = setup(project, {"python3": f'#!/bin/bash\nexec "{sys.executable}" -c "{pretend}" "$@"\n'})
    assert (code, f"python3 is 3.{minor}.0 and is {problem}" in output) == (1, True)


def test_windows_is_sent_to_wsl(project: Path):
    code, output = setup(project, {"python3": GOOD}, OSTYPE="msys")
    assert (code, "WSL 2" in output, output.count("\n")) == (1, True, 1)


def test_linked_environment_that_does_not_fit_is_not_emptied(project: Path):
    elsewhere = project.parent / "elsewhere"
    elsewhere.mkdir()
    (elsewhere / "precious").touch()
    (project / ".venv").symlink_to(elsewhere)
    code, said = setup(project, {"python3": GOOD})
    assert (code, "is a link" in said) == (1, True)
    assert (elsewhere / "precious").exists()


def test_changed_constraints_are_installed(project: Path):
    setup(project, {"python3": GOOD})
    (project / "constraints.txt").write_text("kombu==5.7.0\n")
    code, output = setup(project, {"python3": GOOD})
    assert (code, "--constraint constraints.txt" in output, "creating" in output) == (0, True, False)


@pytest.mark.parametrize("python", [SHIM, OLD, BARE], ids=["none", "old", "without venv"])
def test_uv_is_named_and_then_used_without_a_supported_python(project: Path, python: str):
    assert "Install uv" in setup(project, {"python3": python})[1]
    programs = {"python3": python, "uv": UV, "downloaded": GOOD}
    code, output = setup(project, programs)
    assert (code, "--seed --python 3.14 .venv" in output, "pip install" in output) == (0, True, True)
    assert setup(project, programs) == (0, "")


def test_uv_replaces_neither_a_named_nor_a_supported_python(project: Path):
    programs = {"python3": GOOD, "old": OLD, "uv": UV, "downloaded": GOOD}
    assert setup(project, programs, PYTHON="old")[0] == 1
    assert "creating .venv with python3" in setup(project, programs)[1]


def test_a_failure_of_uv_ends_with_advice(project: Path):
    code, output = setup(project, {"uv": "#!/bin/bash\nexit 2\n"})
    assert (code, "uv failed too. Install Python" in output) == (1, True)


@pytest.mark.parametrize(
    ("kernel", "file_system", "warns"),
    [
        ("6.6.87-microsoft-standard-WSL2", "9p", True),
        ("4.4.0-Microsoft", "drvfs", True),
        ("6.6.87-microsoft-standard-WSL2", "ext4", False),
        ("6.1.0-amd64", "9p", False),
    ],
)
def test_a_windows_drive_gets_a_warning(project: Path, kernel: str, file_system: str, warns: bool):
    programs = {"uname": f"#!/bin/bash\necho {kernel}", "df": f"#!/bin/bash\necho Type; echo {file_system}"}
    code, output = setup(project, {"python3": GOOD} | programs)
    assert (code, "Windows drive" in output, "~/cluster-viz" in output) == (0, warns, warns)
