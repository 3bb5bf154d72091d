"""What differs between a checkout and an installed wheel: the program's files, the user's data and the command's name.

A wheel carries `templates`, `static` and the manual inside `cluster_viz` (pyproject.toml); a checkout has them beside it.
"""

import os
import shlex
import sys
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[3] / "cluster_viz"
ROOT = PACKAGE.parent
"""The directory that holds `core` and `cluster_viz`: the checkout, or site-packages, which may be read-only."""

IS_CHECKOUT = not (PACKAGE / "templates").is_dir()
RESOURCES = ROOT if IS_CHECKOUT else PACKAGE
TEMPLATES = RESOURCES / "templates"
STATIC = RESOURCES / "static"

CLIENTS = "bin"  # in the data folder; `install_clients` puts kubectl and Helm there
SCRIPT = "cluster-viz"
SCRIPT_PATH = "CLUSTER_VIZ_SCRIPT"  # the variable in which the script passes its own path to child processes
COMMAND = "./manage.py" if IS_CHECKOUT else SCRIPT
"""The command as messages and pages name it."""
START = "make run" if IS_CHECKOUT else f"{SCRIPT} up"
PYTHON_ARGUMENTS = ["manage.py"] if IS_CHECKOUT else ["-m", "cluster_viz"]
"""The arguments with which Python runs the command, after `prepare_for_children`."""

if IS_CHECKOUT:
    DEFAULT_DATA, INSTANCES = ROOT / ".data", ROOT / ".instances"
else:
    from platformdirs import user_data_path

    DEFAULT_DATA, INSTANCES = (user_data_path(SCRIPT).resolve() / name for name in ("data", "instances"))


def prepare_for_children() -> None:
    """Make sure that a Python started from this process finds our packages, and not the user's files of the same names."""
    if IS_CHECKOUT:
        os.chdir(ROOT)
    else:
        os.environ["PYTHONSAFEPATH"] = "1"  # keeps the working directory out of `sys.path`


def full_command() -> str:
    """Return the command quoted for a shell, in a form that works in any directory and with any PATH."""
    if IS_CHECKOUT:
        return shlex.quote(str(ROOT / "manage.py"))
    script = os.environ.get(SCRIPT_PATH)
    return shlex.join([script] if script else [sys.executable, *PYTHON_ARGUMENTS])
