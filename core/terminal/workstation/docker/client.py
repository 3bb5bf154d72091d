"""One run of docker or podman: its output, and its access to the workstation's images."""

import re
from collections.abc import Callable
from functools import partial
from typing import NamedTuple, TypeVar

import orjson
from django.db import close_old_connections, connection

from core.kubernetes.runtime.built.images import manifest_of
from core.kubernetes.runtime.built.manifest import Manifest
from core.kubernetes.runtime.descriptions.configmaps import SHARED_NAMESPACE, refuses_unknown_images
from core.kubernetes.runtime.images import PullError, find_description, require_known
from core.kubernetes.runtime.references import DOCKER_HUB, BadReference, parse_reference
from core.lib.kube.objects import Obj
from core.linux.kernel.clock import SECOND
from core.models import ClusterObject
from core.simulator.engine.nodes.image_store import STORE_MAX, Changes, ImageStore, Kind, StoreFull
from core.terminal.workstation.docker.credentials import logins_of
from core.terminal.workstation.docker.errors import DockerError, daemon_error
from core.terminal.workstation.process import ClientProcess

T = TypeVar("T")
ON_WORKSTATION = (Kind.LOCAL, Kind.PULLED)
IMAGE_ID = re.compile(r"(?:sha256:)?([0-9a-f]{3,64})")
LOCALHOST = "localhost/"
FULL = (
    f"no space left on device\ncluster-viz: a cluster can store {STORE_MAX >> 20} MiB of built images. "
    "To free space, use docker rmi or docker image prune"
)


class LocalImage(NamedTuple):
    """An image on the workstation. `name` is its full name, or its ID if it has lost its tag."""

    name: str
    manifest: Manifest

    @property
    def is_dangling(self) -> bool:
        """Whether it has no name."""
        return self.name.startswith("sha256:")


class Client:
    """The methods raise DockerError."""

    def __init__(self, process: ClientProcess) -> None:
        self.process, self.host = process, process.host
        self.store = ImageStore(process.cluster.pk)
        self.is_podman = process.name == "podman"

    @property
    def now(self) -> float:
        """The workstation's time."""
        return self.host.kernel.now / SECOND

    async def call(self, function: Callable[[], T]) -> T:
        """Run a function that computes or uses the database in a slice, so that the workstation pays for it."""

        def run() -> T:
            if not connection.in_atomic_block:
                close_old_connections()
            return function()

        try:
            return await self.host.runner.call(run)
        except StoreFull:
            raise DockerError(FULL) from None

    async def print(self, *lines: str) -> None:
        """Write lines to standard output."""
        await self.process.write("".join(f"{line}\n" for line in lines).encode())

    async def warn(self, *lines: str) -> None:
        """Write lines to standard error."""
        await self.process.write_error("".join(f"{line}\n" for line in lines).encode())

    def new_name(self, reference: str) -> str:
        """Return the full name for a new tag. Podman puts one without a registry below `localhost`."""
        name = parsed_name(reference)
        if "@" in name:
            raise DockerError("refusing to create a tag with a digest reference")
        is_short = name.startswith(f"{DOCKER_HUB}/") and DOCKER_HUB not in reference
        return parsed_name(LOCALHOST + reference) if self.is_podman and is_short else name

    def display_name(self, name: str) -> str:
        """Return a full name as the program shows it."""
        return name if self.is_podman else name.removeprefix(f"{DOCKER_HUB}/").removeprefix("library/")

    async def images(self) -> list[LocalImage]:
        """Return the workstation's images, the newest first."""
        return await self.call(self._images)

    async def find(self, reference: str) -> LocalImage | None:
        """Return the workstation's image with a name, or with an ID that starts so."""
        images, name = await self.images(), parsed_name(reference)
        short = LOCALHOST + name.removeprefix(f"{DOCKER_HUB}/").removeprefix("library/")
        found = [each for each in images if each.name == name or (self.is_podman and each.name == short)]
        if not found and (start := IMAGE_ID.fullmatch(reference)):
            found = [each for each in images if each.manifest.id.startswith(f"sha256:{start[1]}")]
        return found[0] if found else None

    async def get(self, reference: str) -> LocalImage:
        """Like `find`, for an image that must exist."""
        if (image := await self.find(reference)) is None:
            raise daemon_error(f"No such image: {self.display_name(parsed_name(reference))}")
        return image

    async def fetch(self, reference: str) -> LocalImage:
        """Return the image that a registry has, without storing it."""
        name = parsed_name(reference)
        logins = await logins_of(self.process, name.partition("/")[0])
        try:
            return LocalImage(name, await self.call(partial(self._pull, name, logins)))
        except PullError as error:
            raise DockerError(error.message.split(f'unpack image "{name}": ')[-1]) from None

    async def tag(
        self, manifest: Manifest, names: list[str], kind: str = Kind.LOCAL, more: Changes | None = None
    ) -> None:
        """Store an image under these names, together with `more` records. An image that loses its last name stays."""

        def write() -> None:
            images = self._images()
            others = {each.manifest.id for each in images if each.name not in names and not each.is_dangling}
            changes = dict(more or {})
            for each in images:
                if each.name in names and each.manifest.id not in others:
                    changes[Kind.LOCAL, each.manifest.id] = each.manifest.text
            changes[Kind.LOCAL, manifest.id] = None if names or manifest.id in others else manifest.text
            changes |= {(each, name): None for each in ON_WORKSTATION for name in names}
            self.store.write(changes | {(kind, name): manifest.text for name in names})

        await self.call(write)

    def description_of(self, name: str) -> str:
        """Return the description that a Pod in the namespace `default` would get. Call this in a slice."""
        return find_description(name, partial(self._object, "default"), partial(self._object, SHARED_NAMESPACE))

    def _images(self) -> list[LocalImage]:
        stored = self.store.all(*ON_WORKSTATION)
        images = (LocalImage(name, Manifest.from_text(text)) for name, text in stored.items())
        return sorted(images, key=lambda image: (-image.manifest.created, image.name))

    def _pull(self, name: str, logins: list[str]) -> Manifest:
        description = self.description_of(name)
        if (manifest := self.store.pull(name, description, logins).manifest) is not None:
            return manifest
        if refuses_unknown_images(partial(self._object, SHARED_NAMESPACE)):
            require_known(name, description)
        return manifest_of(name, description)

    def _object(self, namespace: str, resource: str, name: str) -> Obj | None:
        rows = ClusterObject.objects.filter(
            cluster=self.process.cluster, resource=resource, namespace=namespace, name=name
        )
        return next(map(orjson.loads, rows.values_list("value", flat=True)), None)


def parsed_name(reference: str) -> str:
    """Return a reference in full. Raises DockerError."""
    try:
        return str(parse_reference(reference))
    except BadReference as error:
        repository = reference.partition(":")[0][:80]
        hint = f": repository name ({repository}) must be lowercase" if repository != repository.lower() else ""
        raise DockerError(f"{error}{hint}") from None
