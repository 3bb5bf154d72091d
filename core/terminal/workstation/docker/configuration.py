"""The instructions that change an image's configuration, and add no layer. Pure."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from posixpath import join, normpath
from typing import Any

import orjson

from core.kubernetes.runtime.built.manifest import LAYERS_MAX, MANIFEST_MAX, ImageConfig, Manifest, Step
from core.kubernetes.runtime.signals import NUMBERS, signal_named
from core.terminal.workstation.docker.dockerfile import SIZE_MAX, Instruction
from core.terminal.workstation.docker.errors import BuildError
from core.terminal.workstation.docker.words import TOO_LONG, Variables, assignments, expand, words_of

PORT = re.compile(r"(?:[0-9]{1,5}:)?([0-9]{1,5}(?:-[0-9]{1,5})?)(?:/(tcp|udp|sctp))?")


@dataclass(slots=True)
class StageState:
    """The image that a stage has built so far. `cache_key` identifies its files, and how they came about."""

    manifest: Manifest
    cache_key: str
    arguments: dict[str, str] = field(default_factory=dict)
    has_own_cmd: bool = False

    @property
    def config(self) -> ImageConfig:
        """The image's configuration."""
        return self.manifest.config

    @property
    def variables(self) -> dict[str, str]:
        """The build arguments and the environment, which overrides them."""
        return self.arguments | self.config.env

    def absolute(self, path: str) -> str:
        """Return a path relative to the working directory as an absolute one."""
        return "/" + normpath(join(self.config.working_dir, path)).lstrip("/")

    def configure(self, **values: Any) -> None:
        """Change fields of the configuration."""
        self.manifest = replace(self.manifest, config=replace(self.config, **values))

    def add_step(self, step: Step) -> None:
        """Add to the history. Raises BuildError."""
        self.manifest = replace(self.manifest, steps=(*self.manifest.steps, step))
        if len(self.manifest.layers) > LAYERS_MAX:
            raise BuildError("max depth exceeded")
        if len(self.manifest.text) > MANIFEST_MAX:
            raise BuildError(
                f"cluster-viz: the configuration and history of an image can have {MANIFEST_MAX >> 10} KiB"
            )


def declared_arguments(
    instruction: Instruction, variables: Variables, given: Variables, outer: Variables
) -> dict[str, str]:
    """Return the values that an ARG sets: from the command line, or its default, or else from before the first stage."""
    values = {}
    for word in words_of(instruction, variables):
        name, has_default, default = word.partition("=")
        if (value := given.get(name, default if has_default else outer.get(name))) is not None:
            values[name] = value
    if sum(map(len, (*variables.values(), *values.values()))) > SIZE_MAX:
        raise BuildError(TOO_LONG)
    return values


def command_of(state: StageState, instruction: Instruction) -> list[str]:
    """Return the command of an instruction in the exec form or the shell form."""
    words = instruction.exec_form
    return [*state.config.shell, instruction.arguments] if words is None else words


def pairs_text(values: Variables) -> str:
    """Return variables as the history shows them."""
    return " ".join(f"{name}={value}" for name, value in values.items())


def _list_text(words: list[str]) -> str:
    return f"[{' '.join(orjson.dumps(word).decode() for word in words)}]"


def _cmd(state: StageState, instruction: Instruction) -> str:
    state.configure(cmd=command_of(state, instruction))
    state.has_own_cmd = True
    return _list_text(state.config.cmd)


def _entrypoint(state: StageState, instruction: Instruction) -> str:
    """A new entry point discards the CMD of the base image."""
    state.configure(entrypoint=command_of(state, instruction), cmd=state.config.cmd if state.has_own_cmd else [])
    return _list_text(state.config.entrypoint)


def _env(state: StageState, instruction: Instruction) -> str:
    values = assignments(instruction, state.variables)
    state.configure(env=state.config.env | values)
    return pairs_text(values)


def _label(state: StageState, instruction: Instruction) -> str:
    values = assignments(instruction, state.variables)
    state.configure(labels=state.config.labels | values)
    return pairs_text(values)


def _expose(state: StageState, instruction: Instruction) -> str:
    ports = []
    for word in expand(instruction.arguments, state.variables).lower().split():
        if (found := PORT.fullmatch(word)) is None or max(map(int, found[1].split("-"))) > 0xFFFF:
            raise BuildError(f"invalid containerPort: {word}")
        ports.append(f"{found[1]}/{found[2] or 'tcp'}")
    state.configure(exposed_ports=sorted({*state.config.exposed_ports, *ports}))
    return f"[{' '.join(ports)}]"


def _user(state: StageState, instruction: Instruction) -> str:
    state.configure(user=expand(instruction.arguments, state.variables))
    return state.config.user


def _volume(state: StageState, instruction: Instruction) -> str:
    paths = [state.absolute(word) for word in words_of(instruction, state.variables)]
    state.configure(volumes=sorted({*state.config.volumes, *paths}))
    return f"[{' '.join(paths)}]"


def _stop_signal(state: StageState, instruction: Instruction) -> str:
    name = expand(instruction.arguments, state.variables)
    number = signal_named(name.upper()) or next((each for each in NUMBERS.values() if str(each) == name), 0)
    if not number:
        raise BuildError(f"invalid signal: {name}")
    state.configure(stop_signal=number)
    return name


def _shell(state: StageState, instruction: Instruction) -> str:
    if not (words := instruction.exec_form):
        raise BuildError("SHELL requires the arguments to be in JSON form")
    state.configure(shell=words)
    return _list_text(words)


def _healthcheck(state: StageState, instruction: Instruction) -> str:
    kind, _, command = instruction.arguments.partition(" ")
    if kind.upper() not in ("NONE", "CMD"):
        raise BuildError(f'Unknown type "{kind}" in HEALTHCHECK (try CMD)')
    words = instruction._replace(arguments=command).exec_form
    test = ["CMD", *words] if words else ["CMD-SHELL", command.strip()]
    state.configure(healthcheck=["NONE"] if kind.upper() == "NONE" else test)
    return instruction.text.partition(" ")[2]


def _on_build(state: StageState, instruction: Instruction) -> str:
    if (name := instruction.arguments.split()[0].upper()) in ("ONBUILD", "FROM", "MAINTAINER"):
        raise BuildError(f"{name} isn't allowed as an ONBUILD trigger")
    state.configure(on_build=[*state.config.on_build, instruction.arguments])
    return instruction.arguments


def _maintainer(state: StageState, instruction: Instruction) -> str:
    state.configure(author=instruction.arguments)
    return instruction.arguments


SETTERS: dict[str, Callable[[StageState, Instruction], str]] = {
    "CMD": _cmd,
    "ENTRYPOINT": _entrypoint,
    "ENV": _env,
    "EXPOSE": _expose,
    "HEALTHCHECK": _healthcheck,
    "LABEL": _label,
    "MAINTAINER": _maintainer,
    "ONBUILD": _on_build,
    "SHELL": _shell,
    "STOPSIGNAL": _stop_signal,
    "USER": _user,
    "VOLUME": _volume,
}
"""Each applies an instruction, and returns its arguments as the history shows them."""
