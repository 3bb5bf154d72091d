#!/usr/bin/env python3
"""The command line of cluster-viz; `./manage.py help` lists the commands.

It works from any folder, with any Python and nothing activated: it goes on in the project's own environment, with the
settings of the instance that runs (core/lib/instance/instances.py).
"""

import os
import sys

HERE = os.path.dirname(os.path.realpath(__file__))
ENVIRONMENT = os.path.join(HERE, ".venv")
PYTHON = (3, 14)
UNPREPARED = "cluster-viz: its dependencies are not installed; run `make setup-run` in " + HERE


def use_own_environment() -> None:
    """Start over with the project's own Python, unless this one has what requirements.txt pins.

    Any Python can come by here, an old one too: nothing newer than 3.6 before this is over.
    """
    is_own = os.path.isdir(ENVIRONMENT) and os.path.samefile(sys.prefix, ENVIRONMENT)
    if is_own and sys.version_info < PYTHON:
        sys.exit(UNPREPARED)
    if not is_own and not has_what_is_pinned():
        python = os.path.join(ENVIRONMENT, "bin", "python")
        try:
            os.execv(python, [python, os.path.join(HERE, "manage.py"), *sys.argv[1:]])
        except OSError:
            sys.exit(UNPREPARED)


def has_what_is_pinned() -> bool:
    """Whether this Python has the run-time part of requirements.txt, in those versions.

    A requirement with an environment marker may not apply here, so its version is not compared.
    """
    if sys.version_info < PYTHON:
        return False
    from importlib.metadata import PackageNotFoundError, version

    with open(os.path.join(HERE, "requirements.txt")) as lines:
        product = lines.read().split("\n\n")[0]
    pins = [line.partition("==") for line in product.splitlines() if "==" in line and ";" not in line]
    try:
        return all(version(name.partition("[")[0]) == wanted.split()[0] for name, _, wanted in pins)
    except PackageNotFoundError:
        return False


def main() -> None:
    """Switch to a Python that has the dependencies, then run the command line."""
    if sys.platform != "win32":  # there the command line only points to WSL 2
        use_own_environment()
    try:
        from cluster_viz import cli

        cli.main()
    except ModuleNotFoundError as error:
        if error.name not in ("cluster_viz", "dj_database_url", "django"):
            raise
        sys.exit(UNPREPARED)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(130)  # as a shell says of what Ctrl-C ended
