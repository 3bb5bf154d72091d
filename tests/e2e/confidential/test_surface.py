"""A new route, command or user of the filter fails here until `surface.yaml` says whether it is an outlet."""

import re

from django.core.management import get_commands, load_command_class

from tests.support.confidential.outlets import OF_ASSISTANTS, OF_VIEWERS, OUTLETS
from tests.support.confidential.surface import SURFACE
from tests.support.machine import ROOT
from tests.support.web.dashboard.routes.policies import HTTP_ROUTES

USES_FILTER = re.compile(
    r"^ *from (core\.lib\.confidential(?! import MASK$)|core\.analysis\.readmodel\.(known_secrets|secret_filter))\b",
    re.MULTILINE,
)


def commands():
    """Yield each command, or each of its subcommands. The verbs of `fault` are all alike."""
    for name in (name for name, app in get_commands().items() if app == "core"):
        actions = load_command_class("core", name).create_parser("manage.py", name)._actions
        verbs = [verb for each in actions if not each.option_strings and name != "fault" for verb in each.choices or ()]
        yield from [f"{name} {verb}" for verb in verbs] or [name]


def test_each_listed_outlet_has_a_reader():
    assert SURFACE["outlets"].keys() == OUTLETS.keys()


def test_each_route_and_command_is_listed():
    listed = {name for names in SURFACE["others"].values() for name in names}
    listed.update(name for each in SURFACE["outlets"].values() for name in (*each["routes"], *each.get("alike", ())))
    read_anyway = {route.name for route in (*OF_VIEWERS, *OF_ASSISTANTS)}
    existing = {*(route.name for route in HTTP_ROUTES), *commands()}
    assert sorted(existing - listed - read_anyway) == []
    assert sorted(listed - existing) == []


def test_only_a_listed_outlet_uses_the_filter():
    allowed = [*SURFACE["filter"], *(name for each in SURFACE["outlets"].values() for name in each["code"])]
    users = [path.relative_to(ROOT) for path in ROOT.glob("core/**/*.py") if USES_FILTER.search(path.read_text())]
    modules = [".".join(path.with_suffix("").parts) for path in users]
    assert modules
    assert [name for name in modules if not any(f"{name}.".startswith(f"{each}.") for each in allowed)] == []
