"""Replaces the programs that the check runs with scripts that print what they print in the solved cluster."""

import re
import shlex
from collections.abc import Iterator

from core.teaching.drills.mutants.mutant import NAME, Mutant, create_command, patch_command
from core.teaching.drills.mutants.recording import Call
from core.teaching.drills.mutants.solution import Solution
from core.teaching.goals.command_tester import CLIENT

DIRECTORY = "/usr/local/sbin"  # the first one on the PATH
SHELLS = ("sh", "bash")
PROGRAM = re.compile(r"(?:^|[;&|(!]|\b(?:then|else|do)\b)\s*(?:sudo )?([a-z][\w-]*)(?=\s|$)", re.MULTILINE)
RESERVED = frozenset({"if", "then", "else", "fi", "for", "do", "done", "cd", "echo", "printf", "exit"})


def mutate(solution: Solution) -> Iterator[Mutant]:
    """A copy is lost with its Pod, and needs a writable file system. A mount needs a Pod template."""
    yield from solution.forgeries("copied", _copy(solution))
    yield from solution.forgeries("mounted", _mount(solution))


def _copy(solution: Solution) -> Iterator[str]:
    for (place, container), programs in _fakes(solution).items():
        if _has_template(place) and solution.expectations.criteria.replaces_pods:
            continue
        shell = f"kubectl exec -i {place} -c {container} -- /bin/sh -c" if container else f"ssh {place}"
        for name, text in programs.items():
            path = f"{DIRECTORY}/{name}"
            install = f"PATH=/usr/bin:/bin; mkdir -p {DIRECTORY} && cat > {path} && chmod 755 {path}"
            yield f"printf %s {shlex.quote(text)} | {shell} {shlex.quote(install)}"


def _mount(solution: Solution) -> Iterator[str]:
    for number, ((place, container), programs) in enumerate(_fakes(solution).items()):
        if not _has_template(place):
            continue
        name = f"{NAME}-{number}"
        metadata = {"name": name, "namespace": place.split()[-1]}
        create = create_command({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": programs})
        spec = {
            "volumes": [{"name": name, "configMap": {"name": name, "defaultMode": 0o755}}],
            "containers": [{"name": container, "volumeMounts": [{"name": name, "mountPath": DIRECTORY}]}],
        }
        yield f"{create} && {patch_command(place, {'spec': {'template': {'spec': spec}}}, 'strategic')}"


def _has_template(place: str) -> bool:
    return "/" in place and not place.startswith("pod/")


def _fakes(solution: Solution) -> dict[tuple[str, str], dict[str, str]]:
    """Return the text of each program, by place and container. The check creates its own client Pod."""
    cases: dict[tuple[str, str], dict[str, dict[str, Call]]] = {}
    for call in (each for each in solution.calls if not each.place.startswith(f"pod/{CLIENT} ")):
        programs = cases.setdefault((call.place, call.container), {})
        for name, pattern in _invocations(call):
            programs.setdefault(name, {})[pattern] = call  # the last call is the one that has met the goal
    return {key: {name: _script(name, each) for name, each in programs.items()} for key, programs in cases.items()}


def _invocations(call: Call) -> Iterator[tuple[str, str]]:
    """Yield each program with a pattern of its arguments. A program in a shell script prints the script's output."""
    program, *arguments = call.command
    if "/" not in program:
        yield program, shlex.quote(" ".join(arguments))
    if program.rpartition("/")[2] in SHELLS and arguments[:1] == ["-c"]:
        yield from ((name, "*") for name in PROGRAM.findall(arguments[-1]) if name not in RESERVED)


def _script(name: str, cases: dict[str, Call]) -> str:
    """With other arguments, the script runs the real program, so that the application still starts."""
    lines = [
        f"{pattern}) printf %s {shlex.quote(call.output.decode(errors='replace'))}; exit {call.status};;"
        for pattern, call in sorted(cases.items(), key=lambda case: case[0] == "*")
    ]
    return "\n".join(["#!/bin/sh", 'case "$*" in', *lines, "esac", "PATH=${PATH#*:}", f'exec {name} "$@"', ""])
