"""Installs a Python package on demand. It goes into a separate folder, because the environment may be read-only."""

import importlib
import shutil
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

INSTALL_SECONDS = 600


def ensure_importable(module: str, requirement: str, folder: Path) -> None:
    """If `module` is missing, install the wheel of `requirement` into `folder`. Raises ImportError with the reason."""
    if find_spec(module):
        return
    target = str(folder / "site-packages")
    try:
        _run(*_installer(folder), "--quiet", "--no-deps", "--only-binary", ":all:", "--target", target, requirement)
    except subprocess.TimeoutExpired:
        raise ImportError(f"the download of {requirement} timed out") from None
    except subprocess.CalledProcessError as error:
        reason = " ".join(error.output.strip().splitlines()[-2:])
        raise ImportError(f"{requirement} is required, and pip or uv could not install it: {reason}") from None
    sys.path.append(target)
    importlib.invalidate_caches()


def _installer(folder: Path) -> list[str]:
    """Return the command that installs packages. An environment that uv created has no pip."""
    python = sys.executable
    if not find_spec("pip"):
        if uv := shutil.which("uv"):
            return [uv, "pip", "install", "--python", python]
        if not find_spec("ensurepip"):
            raise ImportError("this Python has no pip; put uv on the PATH, and try again")
        _run(python, "-m", "venv", str(folder / "venv"))
        python = str(folder / "venv" / "bin" / "python")
    return [python, "-m", "pip", "install", "--disable-pip-version-check", "--no-user"]


def _run(*command: str) -> None:
    subprocess.check_output(
        command, stdin=subprocess.DEVNULL, stderr=subprocess.STDOUT, text=True, timeout=INSTALL_SECONDS
    )
