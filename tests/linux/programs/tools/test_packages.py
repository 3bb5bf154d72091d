"""apt and apk install the tools that the simulator has, and refuse the rest."""

import re

import pytest

from core.kubernetes.runtime.records import User
from core.linux.programs.packages.database import APK, APT, installable, packages_of
from core.linux.programs.registry import PROGRAMS
from tests.support.linux.kernel.node import Node

pytestmark = pytest.mark.quick

INSTALL = "apt-get update -qq && apt-get install -y --no-install-recommends"


@pytest.mark.parametrize(
    ("image", "script", "expected", "status"),
    [
        ("nginx", f"! ps && {INSTALL} procps curl && ps", "curl is already.*PID", 0),
        ("debian", "apt install curl", "E: Unable to locate package curl", 100),
        ("debian", f"{INSTALL} jq cowsay; jq", "package cowsay is not simulated.*jq: not found", 127),
        ("debian", f"{INSTALL} docker.io", "package docker.io is not simulated", 125),
        ("debian", f"{INSTALL} python3-pip", "Describing an image", 125),
        ("debian", "apt-get instal jq", "Invalid operation instal", 100),
        ("nginx", "apt-get purge -y curl && curl", "curl: not found", 127),
        ("ubuntu:24.04", f"{INSTALL} nginx curl && nginx && sleep 1 && curl -si localhost", r"nginx/1\..*Welcome", 0),
        ("debian", f"{INSTALL} apache2 curl && apachectl start && sleep 1 && curl -s localhost", "It works", 0),
        ("alpine", "apk add --no-cache jq bash && /bin/bash -c 'jq -n 6*7'", "42", 0),
        ("alpine", "apk add -t .tools jq procps && apk del .tools && ps && jq", "PID.*jq: not found", 127),
        ("alpine", "apk add dnsutils", "run: apk list", 125),
    ],
)
def test_installation(image, script, expected, status):
    result = Node().idle(image).exec("sh", "-c", f"({script}) > /tmp/out 2>&1; s=$?; cat /tmp/out; exit $s")
    assert re.search(expected, result.out, re.DOTALL), result
    assert result.status == status


@pytest.mark.parametrize(("image", "command"), [("debian", "apt-get update"), ("alpine", "apk add jq")])
def test_a_security_context_prevents_it(image, command):
    assert "Permission denied" in Node().idle(image, user=User(1000)).exec(*command.split()).err
    assert "Read-only file system" in Node().idle(image, read_only=True).exec(*command.split()).err


@pytest.mark.parametrize("manager", [APT, APK])
def test_every_installed_tool_is_simulated(manager):
    tables = [packages_of(manager)[name].table for name in installable(manager)]
    programs = {table.get("programs", {}).get(tool, tool) for table in tables for tool in table.get("tools", ())}
    assert programs - PROGRAMS.keys() == set()
