"""Runs a line of bash on the cluster in a file, without the compiled libraries, and writes the cluster back.

python -m tests.support.without_libraries FILE LINE
"""

import os
import sys
from pathlib import Path

import django

from core.browser import platform


def imported(file: Path):
    from core.simulator.engine.history.forks import unpack
    from core.simulator.engine.lifecycle.checkpoint import take
    from tests.support.world import World

    with file.open("rb") as source:
        return World.as_it_was(take(unpack(source, "imported")), "continued")


def main(file: str, line: str) -> None:
    sys.modules["cryptography"] = None
    platform.use_substitutes()
    os.environ["DJANGO_SETTINGS_MODULE"] = "core.browser.settings"
    django.setup()

    from core.models.schema import create_schema
    from core.simulator.engine.history.forks import pack
    from tests.support.linux.programs.node.shell import on_workstation

    create_schema()
    world = imported(Path(file))
    print(on_workstation(world, line).output)
    assert all("substitutes" in sys.modules[name].__file__ for name in ("orjson", "regex", "jsonschema_rs", "isal"))
    world.cluster.refresh_from_db()
    Path(file).write_bytes(pack(world.cluster))


if __name__ == "__main__":
    main(*sys.argv[1:])
