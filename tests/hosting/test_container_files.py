"""The Dockerfile, .dockerignore and compose.yaml agree with the product and with each other."""

import json
import re
import tomllib
from pathlib import Path

import pytest
import yaml

from core.lib.instance import environment
from tools.docs.cli import parsers

pytestmark = pytest.mark.quick

ROOT = Path(__file__).resolve().parents[2]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())
IMAGE = dict(re.findall(r"^([A-Z]+) (.+)$", (ROOT / "Dockerfile").read_text().replace("\\\n", ""), re.MULTILINE))
COMPOSE = (ROOT / "compose.yaml").read_text()
SERVICES = yaml.safe_load(COMPOSE)["services"]
SERVICE = SERVICES["cluster-viz"]
VARIABLES = dict(pair.split("=") for pair in IMAGE["ENV"].split()) | SERVICE["environment"]
SOURCE = "".join(path.read_text() for top in ("cluster_viz", "core/lib/instance") for path in (ROOT / top).glob("*.py"))


def test_the_command_and_the_variables_exist():
    script, command, *arguments = json.loads(IMAGE["CMD"])
    assert script in PROJECT["project"]["scripts"]
    parsers()[command].parse_args(arguments)
    own = VARIABLES.keys() - {"PATH", "PYTHONUNBUFFERED", "PGPASSWORD"}
    assert [name for name in own if f'"{name}"' not in SOURCE] == []
    database, postgres = environment.database_url(VARIABLES["DATABASE_URL"]), SERVICES["postgres"]["environment"]
    assert database["USER"] == database["NAME"] == postgres["POSTGRES_USER"]
    assert SERVICE["volumes"] == [f"data:{VARIABLES['CLUSTER_VIZ_DATA']}"]


@pytest.mark.django_db
def test_the_health_check_needs_no_login_and_the_ports_are_the_defaults(client, settings):
    ports = re.findall(r'port_of\("\w+", "(\d+)"\)', SOURCE)
    assert [row.rpartition(":")[2] for row in SERVICE["ports"]] == IMAGE["EXPOSE"].split() == ports
    port, path = re.search(r'", (\d+)\).*"GET", "(.+?)"', SERVICE["healthcheck"]["test"][-1]).groups()
    settings.IS_SHARED = True
    assert port == ports[0]
    assert client.get(path).status_code == 200


def test_the_image_has_the_supported_python():
    version = (ROOT / ".python-version").read_text().strip()
    assert IMAGE["FROM"] == f"python:{version}-slim"


def test_nothing_runs_as_root_and_the_password_has_no_default():
    users = {IMAGE["USER"].partition(":")[0], SERVICES["postgres"]["user"], SERVICES["redis"]["user"]}
    assert users.isdisjoint({"0", "root"})
    assert set(re.findall(r"\$\{POSTGRES_PASSWORD(..)", COMPOSE)) == {":?"}


def test_the_build_context_is_what_the_wheel_needs():
    lines = [line for line in (ROOT / ".dockerignore").read_text().splitlines() if not line.startswith("#")]
    hatch = PROJECT["tool"]["hatch"]
    files = ["pyproject.toml", "requirements.txt", "constraints.txt", PROJECT["project"]["readme"]]
    wheel = hatch["build"]["targets"]["wheel"]
    needed = {*files, hatch["metadata"]["hooks"]["custom"]["path"], *wheel["only-include"], *wheel["force-include"]}
    assert lines[0] == "*"
    assert {line[1:] for line in lines if line.startswith("!")} == needed


def test_the_manual_explains_each_variable():
    page = (ROOT / "docs" / "deployment.md").read_text().partition("## Run in containers")[2].partition("\n## ")[0]
    assert [name for name in re.findall(r"\$\{(\w+)", COMPOSE) if f"| `{name}` |" not in page] == []


def test_every_setting_reaches_the_container_and_git_ignores_a_backup():
    assert SERVICE["env_file"] == [{"path": ".env", "required": False}]
    assert SERVICE["environment"].keys() >= {f"CLUSTER_VIZ_{name}" for name in ("DATA", "HOST", "PORT", "API_PORT")}
    assert {".env", "/*.zip"} <= set((ROOT / ".gitignore").read_text().split())
