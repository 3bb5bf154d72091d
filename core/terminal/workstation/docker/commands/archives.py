"""`docker save` and `docker load`.

An archive has Docker's layout, so tar shows the files of each layer. Its programs are simulated, so only the simulator can
run it. `load` reads one more file, RECORDS, which has the images as the cluster stores them.
"""

import hashlib
import zlib
from functools import partial
from typing import Any

import orjson

from core.kubernetes.runtime.built.images import base_of
from core.kubernetes.runtime.built.layers import layer_text
from core.kubernetes.runtime.built.manifest import Manifest
from core.kubernetes.runtime.rootfs import layers_of
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.inodes import FILE, Inode, Tree, with_parents
from core.linux.programs.options import Options
from core.simulator.engine.history.clusterfile.images import MALFORMED, is_valid_image_record
from core.simulator.engine.nodes.image_store import Changes, Kind
from core.terminal.workstation.docker import tarballs
from core.terminal.workstation.docker.client import IMAGE_ID, Client, LocalImage
from core.terminal.workstation.docker.commands.inspect import oci_config, time_text
from core.terminal.workstation.docker.errors import DockerError, not_simulated
from core.terminal.workstation.docker.inputs import read_input
from core.terminal.workstation.docker.nodes import share_with_nodes

RECORDS = "/cluster-viz.json.gz"
OCI = "application/vnd.oci.image"
IMAGES_MAX = 16


async def save(client: Client, options: Options) -> None:
    """Save images to a tar archive."""
    if options.get("format") not in ("", "docker-archive", "oci-archive"):  # one archive has both layouts
        raise not_simulated(f"the format {options.get('format')}")
    if "output" not in options and client.process.is_stdout_terminal:
        raise DockerError("cowardly refusing to save to a terminal. Use the -o flag or redirect")
    images = [_as_selected(await client.get(name), name) for name in options.operands]
    if (
        len(images) > IMAGES_MAX
        or sum(step.size for each in images for step in each.manifest.layers) > tarballs.SIZE_MAX
    ):
        raise DockerError(
            f"cluster-viz: an archive can hold {IMAGES_MAX} images with {tarballs.SIZE_MAX >> 20} MiB of built layers"
        )
    archive = Archive(client)
    for image in images:
        await client.call(partial(archive.add, image))
    data = await client.call(archive.pack)
    await (
        client.process.write_file(options.get("output"), data) if "output" in options else client.process.write(data)
    )


def _as_selected(image: LocalImage, reference: str) -> LocalImage:
    """As in Docker, an image that you select by its ID is saved without a name."""
    start = IMAGE_ID.fullmatch(reference)
    is_id = start is not None and image.manifest.id.startswith(f"sha256:{start[1]}")
    return image._replace(name=image.manifest.id) if is_id else image


async def load(client: Client, options: Options) -> None:
    """Load images from a tar archive."""
    images = await load_archive(client, options.get("input", "-"))
    await client.print(
        *(f"Loaded image{' ID' * each.is_dangling}: {client.display_name(each.name)}" for each in images)
    )
    await share_with_nodes(client, [each.name for each in images if not each.is_dangling])


async def load_archive(client: Client, path: str) -> list[LocalImage]:
    """Store the images of an archive on the workstation, and return them."""
    images, layers = await client.call(partial(_parse, await read_input(client, path)))
    for image in images:
        kind = Kind.PULLED if image.name == image.manifest.base and not image.manifest.steps else Kind.LOCAL
        await client.tag(image.manifest, [] if image.is_dangling else [image.name], kind, layers)
    return images


def _parse(data: bytes) -> tuple[list[LocalImage], Changes]:
    try:
        records = orjson.loads(tarballs.decompress(to_bytes((tarballs.unpack(data) or {})[RECORDS].data)))
        rows = [(kind, name, text) for kind in (Kind.LOCAL, Kind.LAYER) for name, text in records[kind].items()]
        if len(records[Kind.LOCAL]) <= IMAGES_MAX and all(is_valid_image_record(*row) for row in rows):
            images = [LocalImage(name, Manifest.from_text(text)) for name, text in records[Kind.LOCAL].items()]
            digests = (step.layer for image in images for step in image.manifest.layers)
            return images, {(Kind.LAYER, digest): records[Kind.LAYER][digest] for digest in digests}
    except (*MALFORMED, zlib.error):
        pass
    raise DockerError("cluster-viz: this is not an archive that docker save has written in the simulator")


class Archive:
    """Collects the files of an archive. Use it in a slice."""

    def __init__(self, client: Client) -> None:
        self._client = client
        self._files: Tree = {}
        self._index: list[dict[str, Any]] = []
        self._entries: list[dict[str, Any]] = []
        self._manifests: dict[str, str] = {}
        self._layers: dict[str, str] = {}

    def add(self, image: LocalImage) -> None:
        """Add an image with its layers. Raises DockerError."""
        manifest = image.manifest
        built = {step.layer: self._client.store.layer(step.layer) for step in manifest.layers}
        base = [dict(layer.tree) for layer in layers_of(base_of(manifest))]
        trees = [*base, *(built[step.layer] for step in manifest.layers)]
        if sum(inode.size for tree in trees for inode in tree.values()) > tarballs.SIZE_MAX:
            raise DockerError(tarballs.TOO_LARGE)
        tars = [tarballs.pack(tree) for tree in trees]
        layers = [self._blob("layer.v1.tar+gzip", tarballs.compress(each)) for each in tars]
        config = self._blob("config.v1+json", orjson.dumps(_configuration(manifest, tars, len(base))))
        self._index.append(
            self._blob("manifest.v1+json", orjson.dumps({"schemaVersion": 2, "config": config, "layers": layers}))
        )
        tags = None if image.is_dangling else [self._client.display_name(image.name)]
        self._entries.append({"Config": _path(config), "RepoTags": tags, "Layers": list(map(_path, layers))})
        self._manifests[image.name] = manifest.text
        self._layers |= {digest: layer_text(tree) for digest, tree in built.items()}

    def pack(self) -> bytes:
        """Return the archive."""
        records = {Kind.LOCAL.value: self._manifests, Kind.LAYER.value: self._layers}
        self._put("/oci-layout", orjson.dumps({"imageLayoutVersion": "1.0.0"}))
        self._put("/index.json", orjson.dumps({"schemaVersion": 2, "manifests": self._index}))
        self._put("/manifest.json", orjson.dumps(self._entries))
        self._put(RECORDS, tarballs.compress(orjson.dumps(records)))
        return tarballs.pack(with_parents(self._files))

    def _blob(self, media_type: str, data: bytes) -> dict[str, Any]:
        descriptor = {"mediaType": f"{OCI}.{media_type}", "digest": _digest(data), "size": len(data)}
        self._put(f"/{_path(descriptor)}", data)
        return descriptor

    def _put(self, path: str, data: bytes) -> None:
        self._files[path] = Inode(FILE, from_bytes(data))


def _configuration(manifest: Manifest, tars: list[bytes], base_layers: int) -> dict[str, Any]:
    steps = ({"created_by": step.instruction, "empty_layer": not step.layer} for step in manifest.steps)
    return {
        "architecture": "amd64",
        "os": "linux",
        "created": time_text(manifest.created),
        "config": oci_config(manifest.config),
        "history": [*[{"comment": f"simulated files of {manifest.base}"}] * base_layers, *steps],
        "rootfs": {"type": "layers", "diff_ids": list(map(_digest, tars))},
    }


def _digest(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


def _path(descriptor: dict[str, Any]) -> str:
    return f"blobs/{descriptor['digest'].replace(':', '/')}"
