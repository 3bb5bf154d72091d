"""Builds the target stage of a Dockerfile, and the stages that it needs."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import partial

from core.kubernetes.runtime.built.images import base_of, manifest_of
from core.kubernetes.runtime.built.layers import stacked_layers
from core.kubernetes.runtime.built.manifest import SCRATCH, Manifest, Step
from core.linux.kernel.overlay import Overlay
from core.linux.programs.languages import DESCRIBE_INSTEAD
from core.terminal.workstation.docker import run_step, steps
from core.terminal.workstation.docker.cache import BuildCache, key_of
from core.terminal.workstation.docker.client import Client, parsed_name
from core.terminal.workstation.docker.configuration import SETTERS, StageState, declared_arguments, pairs_text
from core.terminal.workstation.docker.copying import view_of
from core.terminal.workstation.docker.dockerfile import INSTRUCTIONS_MAX, Dockerfile, Instruction, instructions_in
from core.terminal.workstation.docker.errors import BuildError, DockerError, not_simulated
from core.terminal.workstation.docker.progress import Progress
from core.terminal.workstation.docker.words import expand

PLATFORM = "linux/amd64"
PREDEFINED = {
    side + name: value
    for side in ("BUILD", "TARGET")
    for name, value in (("PLATFORM", PLATFORM), ("OS", "linux"), ("ARCH", "amd64"))
}
OPERATIONS = {"RUN": run_step.run, "COPY": steps.copy, "ADD": steps.copy, "WORKDIR": steps.workdir}
UNKNOWN_BASE = "cluster-viz: the files of {name} are unknown, so you cannot build on it. Also, " + DESCRIBE_INSTEAD
ASSUMED_BASE = "cluster-viz: the files of {name} are unknown; it has a shell and common tools instead"


@dataclass(frozen=True, slots=True)
class BuildOptions:
    """The build context, and what the command line adds to a Dockerfile."""

    context: Overlay
    arguments: Mapping[str, str]
    secrets: Mapping[str, str]
    uses_cache: bool
    always_pulls: bool


class Builder:
    """One build. The methods raise DockerError."""

    def __init__(self, client: Client, dockerfile: Dockerfile, options: BuildOptions, progress: Progress) -> None:
        self.client, self.dockerfile, self.options, self.progress = client, dockerfile, options, progress
        self.cache = BuildCache(client.store)
        self._global_arguments = dict(PREDEFINED)
        self._built: dict[int, StageState | None] = {}  # None while a stage is being built

    async def build(self, target: str) -> StageState:
        """Return the stage with this name, or else the last one."""
        known, count = self._global_arguments, len(self.dockerfile.stages)
        for instruction in self.dockerfile.arguments:
            with _located(instruction):
                known |= declared_arguments(instruction, known, self.options.arguments, known)
        index = self._index_of(target, count) if target else count - 1
        if index is None:
            raise BuildError(f'target stage "{target}" could not be found')
        return await self._stage(index)

    def _index_of(self, name: str, before: int) -> int | None:
        stages = enumerate(self.dockerfile.stages[:before])
        return next((index for index, stage in stages if name.lower() in (stage.name, str(index))), None)

    async def _stage(self, index: int) -> StageState:
        if index not in self._built:
            self._built[index] = None
            self._built[index] = await self._build_stage(index)
        if (state := self._built[index]) is None:
            raise BuildError(f"circular dependency detected on stage: {self.dockerfile.stages[index].name or index}")
        return replace(state, arguments=dict(state.arguments), has_own_cmd=False)

    async def _build_stage(self, index: int) -> StageState:
        stage = self.dockerfile.stages[index]
        with _located(stage.start):
            check_platform(expand(stage.start.flag("platform"), self._global_arguments))
            base = expand(stage.base, self._global_arguments)
            state = await self._start(base, index)
            triggers = list(instructions_in("\n".join(state.config.on_build)))[:INSTRUCTIONS_MAX]
        state.configure(on_build=[])
        instructions = [*(each._replace(line=stage.start.line) for each in triggers), *stage.instructions]
        origins = await self._origins(instructions)
        context = steps.StepContext(self.client, self.cache, self.progress, state, origins, self.options.secrets)
        total = 1 + sum(map(self._is_shown, instructions))
        label = stage.name or (f"stage-{index}" if len(self.dockerfile.stages) > 1 else "")
        positions = (f"{label} {number}/{total}".lstrip() for number in range(1, total + 1))
        await self.progress.begin(next(positions), f"FROM {base}")
        await self.progress.end()
        for instruction in instructions:
            if self._is_shown(instruction):
                await self.progress.begin(next(positions), instruction.text)
            with _located(instruction):
                if instruction.name in OPERATIONS:
                    await self._add_layer(context, instruction)
                else:
                    await self.client.call(partial(self._configure, state, instruction))
        return state

    def _is_shown(self, instruction: Instruction) -> bool:
        return instruction.name in OPERATIONS or self.client.is_podman

    async def _start(self, name: str, before: int) -> StageState:
        """Return the stage or image that FROM or `--from` names."""
        if not name:
            raise BuildError("base name should not be blank")
        if (index := self._index_of(name, before)) is not None:
            return await self._stage(index)
        manifest = manifest_of(SCRATCH) if name == SCRATCH else await self._base_image(name)
        return StageState(manifest, manifest.id)

    async def _base_image(self, name: str) -> Manifest:
        local = None if self.options.always_pulls else await self.client.find(name)
        manifest = (local or await self.client.fetch(name)).manifest
        if not (base := base_of(manifest)).known:
            if not base.application.get("is_base"):
                raise BuildError(UNKNOWN_BASE.format(name=parsed_name(name)))
            await self.client.warn(ASSUMED_BASE.format(name=base.name))
        return manifest

    async def _origins(self, instructions: list[Instruction]) -> dict[str, Overlay]:
        origins = {"": self.options.context}
        for instruction in instructions:
            with _located(instruction):
                mounted = (options.get("from", "") for options in run_step.mounts_of(instruction))
                for name in (each for each in (instruction.flag("from"), *mounted) if each not in origins):
                    state = await self._start(name, len(self.dockerfile.stages))
                    layers = await self.client.call(partial(stacked_layers, state.manifest, self.cache))
                    origins[name] = view_of(layers, base_of(state.manifest))
        return origins

    def _configure(self, state: StageState, instruction: Instruction) -> None:
        if instruction.name == "ARG":
            values = declared_arguments(instruction, state.variables, self.options.arguments, self._global_arguments)
            state.arguments |= values
            shown = pairs_text(values) or instruction.arguments
        elif instruction.name in SETTERS:
            shown = SETTERS[instruction.name](state, instruction)
        else:
            raise BuildError(f"{instruction.name} isn't allowed as an ONBUILD trigger")
        state.add_step(Step(f"{instruction.name} {shown}", state.manifest.created))

    async def _add_layer(self, context: steps.StepContext, instruction: Instruction) -> None:
        def prepare() -> tuple[steps.Operation, str, Step | None]:
            operation = OPERATIONS[instruction.name](context, instruction)
            key = key_of(context.state.cache_key, operation.history, operation.inputs)
            return operation, key, self.cache.find(key) if self.options.uses_cache else None

        operation, key, cached = await self.client.call(prepare)
        if (step := cached) is None:
            changes = await operation.execute()
            step = await self.client.call(partial(self.cache.add, key, operation.history, changes, self.client.now))
        await self.client.call(partial(self.cache.apply, context.state, key, step))
        await self.progress.end(step.layer, is_cached=cached is not None)


def check_platform(platform: str) -> None:
    """Raises DockerError for any platform but that of the nodes."""
    if platform not in ("", PLATFORM, "amd64", "linux"):
        raise not_simulated(f"the platform {platform}")


@contextmanager
def _located(instruction: Instruction) -> Iterator[None]:
    try:
        yield
    except DockerError as error:
        line = error.line if isinstance(error, BuildError) else 0
        raise BuildError(str(error), line or instruction.line) from None
