"""Where the program's files and the user's data are, in a checkout and in an installation from a wheel.

A wheel carries `templates`, `static` and `docs` inside this package (pyproject.toml); a checkout has them beside it.
"""

from pathlib import Path

PACKAGE = Path(__file__).resolve().parent
ROOT = PACKAGE.parent
"""The directory that holds `core` and `cluster_viz`: the checkout, or site-packages, which may be read-only."""

IS_CHECKOUT = not (PACKAGE / "templates").is_dir()
RESOURCES = ROOT if IS_CHECKOUT else PACKAGE
TEMPLATES = RESOURCES / "templates"
STATIC = RESOURCES / "static"

if IS_CHECKOUT:
    DEFAULT_DATA, INSTANCES = ROOT / ".data", ROOT / ".instances"
else:
    from platformdirs import user_data_path

    DEFAULT_DATA, INSTANCES = (user_data_path("cluster-viz").resolve() / name for name in ("data", "instances"))
