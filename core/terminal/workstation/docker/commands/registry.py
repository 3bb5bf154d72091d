"""The commands that use the simulated registry: push, pull, login and logout."""

from core.kubernetes.runtime.built.images import base_of, layer_blobs, repository_digest
from core.kubernetes.runtime.built.manifest import Manifest
from core.kubernetes.runtime.images import resolve
from core.kubernetes.runtime.references import parse_reference
from core.kubernetes.runtime.unknown_images import is_private
from core.linux.programs.options import Options
from core.simulator.engine.nodes.image_store import Kind
from core.terminal.workstation.docker.builder import check_platform
from core.terminal.workstation.docker.client import LOCALHOST, Client, LocalImage, parsed_name
from core.terminal.workstation.docker.credentials import CONFIG, key_of, logins_of, set_login
from core.terminal.workstation.docker.errors import DockerError, daemon_error
from core.terminal.workstation.docker.formatting import short_id
from core.terminal.workstation.docker.inputs import read_input

RETAG = "cluster-viz: tag the image with a repository of your own, such as registry.example.com/NAME:TAG"
SIMULATED_LOGIN = "cluster-viz: the registry is simulated, and accepts any login. Do not enter a real password."


async def push(client: Client, options: Options) -> None:
    """Upload an image to a registry."""
    source, *destination = options.operands
    if destination and not client.is_podman:
        raise DockerError("docker: 'docker push' requires 1 argument")
    repository = parse_reference(parsed_name(source)).repository_name
    if "all-tags" in options:
        images = [each for each in await client.images() if each.name.rpartition(":")[0] == repository]
    else:
        images = [image] if (image := await client.find(source)) else []
    if not images:
        raise DockerError(f"An image does not exist locally with the tag: {client.display_name(repository)}")
    for name, manifest in images:
        target = parsed_name(destination[0].removeprefix("docker://")) if destination else name
        await push_image(client, target, manifest, is_quiet="quiet" in options)


async def push_image(client: Client, name: str, manifest: Manifest, *, is_quiet: bool = False) -> None:
    """Store an image in the registry, under its tag and its digest."""
    reference, digest = parse_reference(name), repository_digest(manifest)
    repository = reference.repository_name
    if name.startswith(LOCALHOST):
        raise DockerError(f"dial tcp 127.0.0.1:443: connect: connection refused\n{RETAG}")
    if reference.is_official or reference.digest or resolve(name).known:
        raise DockerError(f"denied: requested access to the resource is denied\n{RETAG}")
    if is_private(repository) and not await logins_of(client.process, reference.registry):
        raise DockerError("no basic auth credentials")

    def write() -> set[str]:
        earlier = {client.store.manifest(each) for each in client.store.repository(repository).pushed}
        client.store.write({(Kind.PUSHED, each): manifest.text for each in (name, f"{repository}@{digest}")})
        return {layer.digest for text in earlier if text for layer in layer_blobs(Manifest.from_text(text))}

    present = await client.call(write)
    layers = (layer.digest for layer in reversed(layer_blobs(manifest)))
    lines = [
        f"The push refers to repository [{repository}]",
        *(f"{short_id(each)}: {'Layer already exists' if each in present else 'Pushed'}" for each in layers),
        f"{reference.tag}: digest: {digest} size: {len(manifest.text)}",
    ]
    await client.print(*([name] if is_quiet else lines))
    if not present and not is_quiet:
        await client.warn("cluster-viz: the registry is simulated, so only this cluster can pull the image")


async def pull(client: Client, options: Options) -> None:
    """Download an image from a registry."""
    check_platform(options.get("platform"))
    image, lines = await pull_image(client, options.operands[0])
    await client.print(*([] if "quiet" in options else lines), image.name)


async def pull_image(client: Client, reference: str) -> tuple[LocalImage, list[str]]:
    """Store a registry's image on the workstation. Return it, and the lines that report the pull."""
    try:
        image = await client.fetch(reference)
    except DockerError as error:
        raise daemon_error(str(error)) from None
    before, parsed = await client.images(), parse_reference(image.name)
    lines = [f"{parsed.digest or parsed.tag}: Pulling from {parsed.repository}"]
    if image not in before:
        await client.tag(image.manifest, [image.name], Kind.PULLED)
        present = {layer for each in before for layer in layer_blobs(each.manifest)}
        for layer in layer_blobs(image.manifest):
            lines.append(f"{short_id(layer.digest)}: {'Already exists' if layer in present else 'Pull complete'}")
    if not base_of(image.manifest).known:
        await client.warn(f'cluster-viz does not know the image "{image.manifest.base}": it contains a stand-in')
    status = "Image is up to date" if image in before else "Downloaded newer image"
    lines += [f"Digest: {repository_digest(image.manifest)}", f"Status: {status} for {client.display_name(image.name)}"]
    return image, lines


async def login(client: Client, options: Options) -> None:
    """Authenticate to a registry."""
    await client.warn(SIMULATED_LOGIN)
    user = options.get("username") or await _ask(client, "Username")
    if "password-stdin" in options:
        password = (await read_input(client, "-")).decode(errors="replace").strip()
    else:
        password = options.get("password") or await _ask(client, "Password")
    if not (user and password):
        raise DockerError("Error: Password Required" if user else "Error: Non-null Username Required")
    await set_login(client.process, "".join(options.operands), f"{user}:{password}")
    await client.warn(f"WARNING! Your credentials are stored unencrypted in '{CONFIG}'.")
    await client.print("Login Succeeded")


async def logout(client: Client, options: Options) -> None:
    """Log out from a registry."""
    server = "".join(options.operands)
    await set_login(client.process, server, None)
    await client.print(f"Removing login credentials for {key_of(server)}")


async def _ask(client: Client, what: str) -> str:
    if not client.process.is_stdin_terminal:
        raise DockerError("Error: Cannot perform an interactive login from a non TTY device")
    await client.process.write(f"{what}: ".encode())
    return (await client.process.read()).decode(errors="replace").strip()
