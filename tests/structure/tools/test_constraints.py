"""constraints.txt pins every dependency. `make check-wheels` also covers those of versions that are not installed."""

from importlib.metadata import distributions

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.support.machine import ROOT

pytestmark = pytest.mark.quick


def read(name):
    lines = (ROOT / name).read_text().splitlines()
    return [Requirement(line) for line in lines if line and not line.startswith("#")]


def applicable(requirements, environment, extras=()):
    environments = [environment | {"extra": extra} for extra in ("", *extras)]
    return [each for each in requirements if not each.marker or any(map(each.marker.evaluate, environments))]


@pytest.fixture(scope="module")
def dependencies():
    """The requirements of each installed package, by its name and version."""
    return {
        (canonicalize_name(each.name), each.version): [Requirement(line) for line in each.requires or ()]
        for each in distributions()
    }


def test_each_line_is_an_exact_version_without_an_address():
    assert "://" not in (ROOT / "constraints.txt").read_text()
    assert [pin for pin in read("constraints.txt") if [each.operator for each in pin.specifier] != ["=="]] == []


@pytest.mark.parametrize("platform", ["Linux x86_64", "Linux aarch64", "Darwin x86_64", "Darwin arm64"])
def test_every_dependency_has_a_matching_pin(dependencies, platform):
    python = (ROOT / ".python-version").read_text().strip()
    system, machine = platform.split()
    environment = {
        "sys_platform": system.lower(),
        "platform_system": system,
        "platform_machine": machine,
        "python_version": python,
        "python_full_version": f"{python}.0",
    }
    pins = {pin.name: str(pin.specifier).removeprefix("==") for pin in applicable(read("constraints.txt"), environment)}
    pending = set(applicable(read("requirements.txt"), environment))
    checked = set()
    while pending:
        requirement = pending.pop()
        checked.add(requirement)
        name = canonicalize_name(requirement.name)
        assert name in pins, "run bin/update-constraints"
        assert pins[name] in requirement.specifier, f"{name}: run bin/update-constraints"
        pending |= set(applicable(dependencies.get((name, pins[name]), ()), environment, requirement.extras)) - checked
    assert "kombu" in {each.name for each in checked}  # an indirect dependency
