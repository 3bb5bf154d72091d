"""The commands that list, name and delete the workstation's images."""

from fnmatch import fnmatchcase

from core.kubernetes.runtime.built.images import base_of, layer_blobs, repository_digest
from core.kubernetes.runtime.built.manifest import Manifest, Step
from core.kubernetes.runtime.layers import BUILT_AT
from core.kubernetes.runtime.references import parse_reference
from core.linux.programs.node.crictl_output import size as size_text
from core.linux.programs.options import Options
from core.simulator.engine.nodes.image_store import Kind
from core.terminal.workstation.docker.client import ON_WORKSTATION, Client, LocalImage
from core.terminal.workstation.docker.containers import remove_stopped
from core.terminal.workstation.docker.errors import daemon_error, not_simulated
from core.terminal.workstation.docker.formatting import age_text, listing, short_id, truncated
from core.terminal.workstation.docker.nodes import share_with_nodes

NONE = "<none>"
IMAGES = {
    "Repository": "REPOSITORY",
    "Tag": "TAG",
    "Digest": "DIGEST",
    "ID": "IMAGE ID",
    "CreatedSince": "CREATED",
    "Size": "SIZE",
}
HISTORY = {"ID": "IMAGE", "CreatedSince": "CREATED", "CreatedBy": "CREATED BY", "Size": "SIZE", "Comment": "COMMENT"}


async def list_images(client: Client, options: Options) -> None:
    """List images."""
    images = await client.images()
    for condition in (*options.all("filter"), *(f"reference={each}" for each in options.operands)):
        images = [image for image in images if _matches(client, image, condition)]
    rows = await client.call(lambda: [_row(client, image, is_whole="no-trunc" in options) for image in images])
    headings = {name: title for name, title in IMAGES.items() if name != "Digest" or "digests" in options}
    await client.print(*listing(rows, headings, "{{.ID}}" if "quiet" in options else options.get("format")))


def repo_digest(client: Client, image: LocalImage) -> str:
    """Return `repository@digest` if a registry has the image. Call this in a slice."""
    name = f"{parse_reference(image.name).repository_name}@{repository_digest(image.manifest)}"
    return name if client.store.manifest(name) or client.store.get(image.name, Kind.PULLED) else ""


def _row(client: Client, image: LocalImage, *, is_whole: bool) -> dict[str, str]:
    reference, manifest = parse_reference(image.name), image.manifest
    return {
        "Repository": NONE if image.is_dangling else client.display_name(reference.repository_name),
        "Tag": NONE if image.is_dangling else reference.tag or NONE,
        "Digest": repo_digest(client, image).partition("@")[2] or NONE,
        "ID": manifest.id if is_whole else short_id(manifest.id),
        "CreatedSince": f"{age_text(client.now - manifest.created)} ago",
        "Size": size_text(sum(layer.size for layer in layer_blobs(manifest))),
    }


def _matches(client: Client, image: LocalImage, condition: str) -> bool:
    kind, _, value = condition[:512].partition("=")
    if kind == "dangling":
        return image.is_dangling == (value == "true")
    if kind == "label":
        return any(value in (name, f"{name}={each}") for name, each in image.manifest.config.labels.items())
    if kind != "reference":
        raise not_simulated(f"the filter {kind}")
    name = client.display_name(image.name)
    patterns = [value, f"*/{value}"] if client.is_podman else [value]
    return any(fnmatchcase(each, pattern) for each in (name, name.rpartition(":")[0]) for pattern in patterns)


async def history(client: Client, options: Options) -> None:
    """Show the history of an image."""
    manifest = (await client.get(options.operands[0])).manifest
    base = _base_steps(client, manifest)
    rows = [
        {
            "ID": "<missing>" if number else short_id(manifest.id),
            "CreatedSince": f"{age_text(client.now - step.created)} ago",
            "CreatedBy": truncated(step.instruction, None if "no-trunc" in options else 45),
            "Size": size_text(step.size),
            "Comment": "simulated" if step in base else "",
        }
        for number, step in enumerate(reversed([*base, *manifest.steps]))
    ]
    await client.print(*listing(rows, HISTORY, "{{.ID}}" if "quiet" in options else options.get("format")))


def _base_steps(client: Client, manifest: Manifest) -> list[Step]:
    layers, name = enumerate(base_of(manifest).layers, 1), client.display_name(manifest.base)
    return [Step(f"(layer {number} of {name})", BUILT_AT, layer.digest, layer.size) for number, layer in layers]


async def tag(client: Client, options: Options) -> None:
    """Give an image another name."""
    source, target = options.operands
    names = [client.new_name(target)]
    await client.tag((await client.get(source)).manifest, names)
    await share_with_nodes(client, names)


async def remove(client: Client, options: Options) -> None:
    """Remove images."""
    for reference in dict.fromkeys(options.operands):
        image = await client.get(reference)
        same = [each for each in await client.images() if each.manifest == image.manifest]
        is_id = image.manifest.id[7:].startswith(reference.removeprefix("sha256:"))
        conflict = f"conflict: unable to delete {reference} (must be forced) - image is"
        if "force" not in options and is_id and len(same) > 1:
            raise daemon_error(f"{conflict} referenced in multiple repositories")
        if "force" not in options and len(same) == 1 and _is_in_use(client, image):
            raise daemon_error(f"{conflict} being used by a container")
        await _delete(client, same if is_id else [image])


async def prune_images(client: Client, options: Options) -> None:
    """Remove images that have no tag."""
    if await is_confirmed(client, options, "unused images" if "all" in options else "dangling images"):
        await _prune(client, await _unused(client, options), clears_cache=False)


async def prune_cache(client: Client, options: Options) -> None:
    """Remove the build cache."""
    if await is_confirmed(client, options, "build cache"):
        await _prune(client, [], clears_cache=True)


async def prune_system(client: Client, options: Options) -> None:
    """Remove stopped containers, unused images and the build cache."""
    if await is_confirmed(client, options, "stopped containers, unused images and build cache"):
        await client.call(lambda: remove_stopped(client.host.kernel))
        await _prune(client, await _unused(client, options), clears_cache=True)


async def is_confirmed(client: Client, options: Options, what: str) -> bool:
    """Ask before a prune, unless it is forced."""
    if "force" in options:
        return True
    await client.process.write(
        f"WARNING! This will remove all {what}.\nAre you sure you want to continue? [y/N] ".encode()
    )
    return (await client.process.read()).lower().startswith(b"y")


async def _unused(client: Client, options: Options) -> list[LocalImage]:
    images = (each for each in await client.images() if each.is_dangling or "all" in options)
    return [each for each in images if not _is_in_use(client, each)]


async def _prune(client: Client, images: list[LocalImage], *, clears_cache: bool) -> None:
    store = client.store
    if clears_cache:
        await client.call(lambda: store.write({(Kind.CACHE, key): None for key in store.all(Kind.CACHE)}))
    await client.print(f"Total reclaimed space: {size_text(await _delete(client, images))}")


def _is_in_use(client: Client, image: LocalImage) -> bool:
    return any(each.image.manifest == image.manifest for each in list(client.host.kernel.containers.values()))


async def _delete(client: Client, images: list[LocalImage]) -> int:
    await client.call(
        lambda: client.store.write({(kind, each.name): None for each in images for kind in ON_WORKSTATION})
    )
    deleted = {each.manifest.id for each in images} - {each.manifest.id for each in await client.images()}
    await client.print(*(f"Untagged: {client.display_name(each.name)}" for each in images if not each.is_dangling))
    await client.print(*(f"Deleted: {each}" for each in sorted(deleted)))
    return await client.call(client.store.collect_garbage)
