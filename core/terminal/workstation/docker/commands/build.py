"""`docker build`: reads the Dockerfile and the build context from the workstation's files, and stores the result."""

from contextlib import suppress
from dataclasses import replace
from functools import partial

from core.kubernetes.runtime.built.images import language_of
from core.kubernetes.runtime.built.manifest import Manifest, Step
from core.kubernetes.runtime.trees import subtree
from core.linux.kernel.encoding import from_bytes, from_text
from core.linux.kernel.inodes import DEVICE, DIRECTORY, PLAIN_DIRECTORY, Layer, Tree, with_parents
from core.linux.programs.languages import DESCRIBE_INSTEAD
from core.linux.programs.node.crictl_output import size as size_text
from core.linux.programs.options import Options
from core.terminal.workstation.docker import dockerfile
from core.terminal.workstation.docker.builder import Builder, BuildOptions, check_platform
from core.terminal.workstation.docker.client import Client
from core.terminal.workstation.docker.commands.registry import push_image
from core.terminal.workstation.docker.configuration import pairs_text
from core.terminal.workstation.docker.copying import view_of
from core.terminal.workstation.docker.dockerignore import is_ignored, parse_patterns
from core.terminal.workstation.docker.errors import BuildError, DockerError, not_simulated
from core.terminal.workstation.docker.inputs import read_input, variables_in
from core.terminal.workstation.docker.nodes import share_with_nodes
from core.terminal.workstation.docker.progress import Progress
from core.terminal.workstation.docker.run_step import options_in
from core.terminal.workstation.kernel import DirectSystem

RULE = "-" * 20
BATCH = 100  # paths that one slice compares with .dockerignore


async def build(client: Client, options: Options) -> None:
    """Build an image from a Dockerfile."""
    directory = options.operands[0]
    if "://" in directory:
        raise not_simulated("a build context at a URL")
    check_platform(options.get("platform"))
    names = [client.new_name(tag) for tag in options.all("tag")]
    if "push" in options and not names:
        raise DockerError("ERROR: tag is needed when pushing to registry")
    progress = Progress(client, is_quiet="quiet" in options or options.get("progress") == "quiet")
    path, text = "", ""
    try:
        files = await _read_context(client, directory)
        path = options.get("file") or _default_dockerfile(client, directory, files)
        text = await _read_dockerfile(client, path)
        parsed = await client.call(partial(dockerfile.parse, text))
        context = await _without_ignored(client, files, path, progress)
        builder = Builder(client, parsed, await _build_options(client, options, context), progress)
        manifest = await _run(builder, options, names)
    except BuildError as error:
        lines = [progress.hidden.strip(), *_excerpt(path, text, error.line)]
        lines.append(f"Error: building: {error}" if client.is_podman else f"ERROR: failed to solve: {error}")
        raise DockerError("\n".join(filter(None, lines))) from None
    await _report(client, progress, manifest, names)
    if "quiet" in options or client.is_podman:
        await client.print(manifest.id.removeprefix("sha256:" * client.is_podman))
    await share_with_nodes(client, names)
    for name in names if "push" in options else ():
        await push_image(client, name, manifest)


async def _run(builder: Builder, options: Options, names: list[str]) -> Manifest:
    client, records = builder.client, builder.cache.records
    try:
        state = await builder.build(options.get("target"))
    except BuildError:
        await client.call(partial(client.store.write, records))  # the next attempt reuses the steps that succeeded
        raise
    if labels := dict(label.partition("=")[::2] for label in options.all("label")):
        state.configure(labels=state.config.labels | labels)
        state.add_step(Step(f"LABEL {pairs_text(labels)}", state.manifest.created))
    await client.tag(state.manifest, names, more=records)
    return state.manifest


async def _report(client: Client, progress: Progress, manifest: Manifest, names: list[str]) -> None:
    if client.is_podman:
        await progress.note(" ".join(["COMMIT", *names[:1]]), *(f"Successfully tagged {name}" for name in names))
    else:
        await progress.begin("", "exporting to image")
        await progress.note(f"writing image {manifest.id} done", *(f"naming to {name} done" for name in names))
        await progress.end()
    if language := language_of(manifest):
        await client.warn(f"cluster-viz: this image starts {language}, but {DESCRIBE_INSTEAD}")


async def _build_options(client: Client, options: Options, context: Tree) -> BuildOptions:
    secrets = {}
    for secret in map(options_in, options.all("secret")):
        name = secret.get("id", "")
        value = None if "source" in secret else client.process.env.get(secret.get("env", name))
        secrets[name] = from_bytes(
            await read_input(client, secret.get("source", name)) if value is None else value.encode()
        )
    return BuildOptions(
        context=view_of([Layer("context", context)]),
        arguments=variables_in(client, options.all("build-arg")),
        secrets=secrets,
        uses_cache="no-cache" not in options,
        always_pulls="pull" in options,
    )


async def _read_context(client: Client, directory: str) -> Tree:
    def read(system: DirectSystem) -> Tree:
        if system.kind_of(from_text(directory)) != DIRECTORY:
            raise DockerError(f'ERROR: unable to prepare context: path "{directory}" not found')
        root = system.realpath(from_text(directory))
        files = system.task.overlay.walk(root)
        return subtree({path: replace(each, uid=0, gid=0) for path, each in files if each.kind != DEVICE}, root)

    return {} if directory == "-" else await client.process.call(read)


def _default_dockerfile(client: Client, directory: str, files: Tree) -> str:
    names = ["Containerfile"] * client.is_podman + ["Dockerfile", "dockerfile"]
    name = next((each for each in names if f"/{each}" in files), "Dockerfile")
    return "-" if directory == "-" else f"{directory}/{name}".removeprefix("./")


async def _read_dockerfile(client: Client, path: str) -> str:
    try:
        return (await read_input(client, path)).decode(errors="replace")
    except DockerError as error:
        raise BuildError(f"failed to read dockerfile: {error}") from None


async def _without_ignored(client: Client, files: Tree, dockerfile_path: str, progress: Progress) -> Tree:
    names = ["/.containerignore"] * client.is_podman + ["/.dockerignore"]
    text = next((files[name].data for name in names if name in files), "")
    with suppress(OSError):
        text = from_bytes(await client.process.read_file(f"{dockerfile_path}.dockerignore"))
    patterns, paths = parse_patterns(text.removeprefix(from_text("\ufeff"))), list(files)

    def select(start: int) -> Tree:
        return {path: files[path] for path in paths[start : start + BATCH] if not is_ignored(path, patterns)}

    kept = {"/": PLAIN_DIRECTORY}
    for start in range(0, len(paths), BATCH):
        kept |= await client.call(partial(select, start))
    if not client.is_podman:
        size = sum(each.size for each in kept.values() if each.kind != DIRECTORY)
        await progress.begin("internal", "load build context")
        await progress.note(f"transferring context: {size_text(size)} done")
        await progress.end()
    return with_parents(kept)


def _excerpt(path: str, text: str, line: int) -> list[str]:
    nearby = list(enumerate(dockerfile.lines_of(text), 1))[max(line - 3, 0) : line + 2]
    rows = [f"{number:4} | {'>>>' if number == line else '   '} {content[:200]}".rstrip() for number, content in nearby]
    return [f"{'Dockerfile' if path == '-' else path}:{line}", RULE, *rows, RULE] if line else []
