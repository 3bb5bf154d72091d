"""The commands that the product shows work with every kubectl from 1.32 on, and none draws a warning of deprecation."""

import re
import subprocess
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path

import pytest

from core.linux.programs.manual import real_options
from core.terminal.kubectl.cli.allowlist import ALWAYS_BUILT_IN
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.fallback import needs_newer_kubectl
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.verbs import usage
from core.terminal.kubectl.cli.verbs.table import find_command
from tests.support.structure.code import ROOT
from tests.support.terminal.kubectl.programs import run
from tests.support.terminal.kubectl.shipped_commands import SOURCES, commands_in, text_of

PATTERNS = (
    *SOURCES.values(),
    "core/teaching/catalog/labs/*/solution.txt",
    "core/teaching/catalog/drills/*/lesson.md",
    "core/teaching/catalog/drills/*/scripts.txt",
    "core/teaching/catalog/game_days/*/lesson.md",
    "README.md",
    "docs/*.md",
    "docs/reference/*.md",
)
DEPRECATED = {"autoscale": {"cpu-percent"}, "run": {"filename"}}  # `MarkDeprecated` in kubernetes/kubectl, July 2026
DEPRECATED_FOR_ALL = {"record"}


def texts() -> Iterator[tuple[str, str]]:
    for name, (_, _, *examples) in usage.texts()["commands"].items():
        yield "the built-in help", "\n".join(f"kubectl {name} {example}" for example in examples)
    for pattern in PATTERNS:
        paths = sorted(ROOT.glob(pattern))
        assert paths, pattern
        yield from ((str(path.relative_to(ROOT)), text_of(path)) for path in paths)


@cache
def shown_commands() -> list[tuple[str, Command]]:
    """Return each command with its source. `test_shipped_commands.py` reports those that the terminal refuses."""
    found = []
    for source, text in texts():
        for args in commands_in(text):
            with suppress(Refused):
                found.append((source, parse_command(args)))
    return [(source, command) for source, command in found if command.verb]


def flags_for_the_real_kubectl(command: Command) -> set[str]:
    return set() if needs_newer_kubectl(command) else {f"--{flag}" for flag in command.flags} - {"--help"}


def subcommand_of(command: Command) -> list[str]:
    """Return the words that name a command, such as `create secret tls`."""
    return ["config", *command.names[:1]] if command.verb == "config" else find_command(command)[0].split()


@pytest.mark.quick
def test_no_shown_command_has_a_deprecated_flag() -> None:
    found = {
        (source, command.verb, flag)
        for source, command in shown_commands()
        for flag in {*command.flags} & (DEPRECATED.get(command.verb, set()) | DEPRECATED_FOR_ALL)
    }
    assert found == set()


@pytest.mark.quick
def test_the_oldest_kubectl_has_every_flag_that_the_terminal_passes_to_it() -> None:
    """`real_options` has the flags of kubectl 1.32, which is the oldest that `install_clients` accepts."""
    missing = {
        (source, command.verb, flag)
        for source, command in shown_commands()
        if command.verb not in ALWAYS_BUILT_IN
        for flag in flags_for_the_real_kubectl(command)
        if flag not in (*real_options("kubectl"), *real_options(f"kubectl {command.verb}"), "--v")
    }
    assert missing == set()


@pytest.mark.soak
@pytest.mark.system
def test_the_help_of_the_installed_kubectl_lists_every_flag(tmp_path: Path) -> None:
    """The help leaves out deprecated flags. To check another version, put it first on the PATH."""
    kubeconfig = tmp_path / "config"
    kubeconfig.write_text("{apiVersion: v1, kind: Config}")

    @cache
    def listed(*words: str) -> set[str]:
        text = subprocess.check_output(["kubectl", f"--kubeconfig={kubeconfig}", *words], text=True)
        return set(re.findall(r"^ +(?:-\w, )?(--[\w-]+)", text, re.MULTILINE))

    missing = {
        (source, command.verb, flag)
        for source, command in shown_commands()
        for flag in flags_for_the_real_kubectl(command)
        if flag not in listed("options") | listed(*subcommand_of(command), "--help")
    }
    assert missing == set()


async def test_the_built_in_kubectl_runs_the_flags_that_an_older_one_lacks(cluster, recorder) -> None:
    await run(cluster, "builtin create deployment web --image=nginx")
    process, _ = await run(cluster, "kubectl autoscale deployment web --max=4 --cpu=50%")
    assert process.stdout == b"horizontalpodautoscaler.autoscaling/web autoscaled\n"
    assert recorder.calls() == []
    await run(cluster, "kubectl autoscale deployment web --max=4 --cpu-percent=50")
    assert [call.args[0] for call in recorder.calls()] == ["autoscale"]
