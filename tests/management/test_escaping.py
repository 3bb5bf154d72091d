"""Text from a container or a field reaches the host's terminal with its control characters escaped."""

import io
import json
import logging
from types import SimpleNamespace

import pytest
from django.core.management import call_command, find_commands, load_command_class

from core.lib.instance.paths import ROOT
from core.management.commands._command import ClusterCommand
from core.models import Failure
from core.simulator.processes import supervisor
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import workload
from tests.support.analysis.incidents.readers import why
from tests.support.world import World

pytestmark = pytest.mark.quick

HOSTILE = "\x1b]0;title\x07\x1b[2J\x9b2J\rboom\u202e"
ESCAPED = r"\x1b]0;title\x07\x1b[2J\x9b2J\rboom\u202e"


@pytest.mark.django_db(transaction=True)
def test_why_escapes_a_log_line_and_a_changed_field():
    world = play(World(members=1, workers=1), workload(), 30)
    command = ["sh", "-c", "printf '\x1b]0;title\x07\x1b[2Jboom\n'; exit 1"]
    deployment = world.all("deployments.apps", "default")[0]
    container = deployment["spec"]["template"]["spec"]["containers"][0] | {"command": command}
    change = {"spec": {"strategy": {"type": "Recreate", "rollingUpdate": None}}}
    change["spec"]["template"] = {"spec": {"containers": [container]}}
    world.patch("deployments.apps", "default", deployment["metadata"]["name"], change)
    world.run(90)
    text = why(world)
    assert r"\x1b]0;title\x07\x1b[2Jboom" in text
    assert text.replace("\n", "").isprintable()


def test_every_command_escapes_its_output_and_errors(capsys):
    commands = {name: load_command_class("core", name) for name in find_commands(str(ROOT / "core/management"))}
    others = {name for name, command in commands.items() if not isinstance(command, ClusterCommand)}
    assert others == {"resilience", "up"}  # one escapes each line itself, and one becomes the supervisor
    for name in commands.keys() - others:
        commands[name].stdout.write(HOSTILE)
        commands[name].stderr.write(HOSTILE)
        assert capsys.readouterr() == (f"{ESCAPED}\n", f"{ESCAPED}\n"), name


def test_a_spreadsheet_and_a_name_stay_as_they_are():
    output = io.StringIO()
    text = "\ufeffname,points\r\nGrüße\t\u0645\u06cc\u200c\u0631\u0648\u0645\u00a0,1\r\n"
    ClusterCommand(stdout=output).stdout.write(text)
    assert output.getvalue() == text


def test_the_log_escapes_a_message():
    (handler,) = logging.getLogger("django").handlers[:1]
    record = logging.makeLogRecord({"name": "core", "levelname": "ERROR", "msg": "cannot read %s", "args": (HOSTILE,)})
    assert handler.format(record) == f"ERROR core: cannot read {ESCAPED}"


def test_the_supervisor_escapes_what_a_process_prints(capsys):
    supervisor.forward("worker", SimpleNamespace(stdout=[f"ValueError: {HOSTILE}\n"]))
    assert capsys.readouterr().out.strip() == f"worker | ValueError: {ESCAPED}"


@pytest.mark.django_db(transaction=True)
def test_the_json_of_a_status_stays_valid(capsys):
    cluster, error = World(members=1, workers=1).cluster, f"{HOSTILE}\x7f soft\xadhyphen"
    Failure.objects.create(cluster=cluster, component="scheduler", error=error, since=0, tries=1, next_try=0)
    call_command("status", cluster.name, "--json")
    output = capsys.readouterr().out
    assert output.strip().isprintable()
    assert [failure["error"] for failure in json.loads(output)["failures"]] == [error]
