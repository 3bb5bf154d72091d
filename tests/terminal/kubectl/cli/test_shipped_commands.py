"""Every kubectl command that the product shows is built in, so that it also works on a server without kubectl.

The labs' and demos' own tests run their commands in order. This one also finds those in hints, panels and cards.
"""

import shlex
from contextlib import suppress

import pytest

from core.analysis.readmodel.cluster_view import NothingThere
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.verbs.table import HELP_ONLY, check_supported, verbs
from core.web.dashboard.inspect.registry import PANELS
from tests.support.structure.code import ROOT
from tests.support.terminal.kubectl.shipped_commands import SOURCES, commands_in, text_of
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.web.dashboard.demo import moment_of, working_world


def refusal(args: list[str]) -> str:
    """Return why a command is not built in. A sentence may name a verb alone."""
    if len(args) == 1:
        return "" if args[0] in (*verbs(), *HELP_ONLY) else "no such verb"
    try:
        command = parse_command(args)
        if command.verb not in HELP_ONLY:
            check_supported(command)
    except Refused as error:
        return "" if "requires a value" in str(error) else str(error)
    return ""


def test_commands_are_found_in_each_form_and_judged() -> None:
    text = "Run `kubectl get pods -A | grep web`.\n> kubectl plugin\n  command: kubectl get po --chunk-size=1\n"
    text += "kubectl is a client."
    found = list(commands_in(text))
    assert found == [["get", "pods", "-A"], ["plugin"], ["get", "po", "--chunk-size=1"]]
    assert [bool(refusal(args)) for args in found] == [False, True, True]


@pytest.mark.quick
@pytest.mark.parametrize("pattern", SOURCES.values(), ids=SOURCES)
def test_every_shipped_command_is_built_in(pattern: str) -> None:
    found = [(path, args) for path in sorted(ROOT.glob(pattern)) for args in commands_in(text_of(path))]
    assert found
    assert [
        (str(path.relative_to(ROOT)), shlex.join(args), why) for path, args in found if (why := refusal(args))
    ] == []


@pytest.mark.django_db(transaction=True)
def test_the_commands_that_panels_suggest_succeed() -> None:
    world = working_world("lab")
    pod, view = world.all("pods", "default")[0]["metadata"]["name"], moment_of(world)
    subjects = ("", "worker-1", "default/web", f"default/{pod}", f"default/{pod}/nginx", "deployments.apps/default/web")
    lines = set()
    for build in PANELS.values():
        for subject in (*subjects, "kubelet/worker-1", "proxy/worker-1", "deployments.apps"):
            with suppress(NothingThere):
                lines.update(build(view, subject).commands)
    commands = [args for args in commands_in("\n".join(sorted(lines))) if not {"FILE", "edit", "delete"} & set(args)]
    assert len(commands) > 20
    results = {shlex.join(args): run_kubectl(world, args, steps=0) for args in commands}
    assert {line: result.stderr for line, result in results.items() if result.status} == {}
