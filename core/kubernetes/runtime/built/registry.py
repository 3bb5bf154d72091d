"""The registry inside the simulation, as a node sees it. It serves every host name that a learner pushes to."""

from collections.abc import Iterable
from typing import NamedTuple

from core.kubernetes.runtime.built.images import built_image
from core.kubernetes.runtime.images import (
    ASSUMED,
    DENIED,
    ERR_IMAGE_PULL,
    NO_SUCH_TAG,
    UNAUTHORIZED,
    Image,
    PullError,
    full_name,
    pull,
    resolve,
)
from core.kubernetes.runtime.references import DOCKER_HUB, parse_reference
from core.kubernetes.runtime.unknown_images import is_private
from core.linux.kernel.inodes import Tree

NOT_PUSHED = " (cluster-viz: this image is on the workstation, but it was not pushed)"


class Repository(NamedTuple):
    """The full names of a repository's images: those in the registry, and those that were built or tagged locally."""

    pushed: frozenset[str] = frozenset()
    local: frozenset[str] = frozenset()


class Registry:
    """An empty registry. The engine overrides the three methods that read."""

    def repository(self, name: str) -> Repository:
        """Return what exists of a repository."""
        return Repository()

    def manifest(self, name: str) -> str:
        """Return the manifest that was pushed under a full name, or nothing."""
        return ""

    def layer(self, digest: str) -> Tree:
        """Return the files and whiteouts of a layer."""
        return {}

    def is_own(self, reference: str) -> bool:
        """Return whether the learner builds the images of this repository. Raises PullError."""
        return any(self._repository_of(reference))

    def pull(self, reference: str, description: str = "", logins: Iterable[str] = ()) -> Image:
        """Return a pushed image, or else a public one. Raises PullError.

        A repository of the learner's has only what was pushed or described, and never a stand-in.
        """
        name, repository = full_name(reference), self._repository_of(reference)
        parsed = parse_reference(name)
        if name in repository.pushed and (manifest := self.manifest(name)):
            if is_private(parsed.repository_name) and not any(logins):
                raise PullError(ERR_IMAGE_PULL, UNAUTHORIZED.format(parsed, parsed.digest or parsed.tag) + ASSUMED)
            return built_image(name, manifest)
        if description or not any(repository):
            return pull(reference, description, logins)
        message = DENIED if parsed.registry == DOCKER_HUB and not repository.pushed else NO_SUCH_TAG
        hint = NOT_PUSHED if name in repository.local else ""
        raise PullError(ERR_IMAGE_PULL, message.format(parsed) + hint)

    def _repository_of(self, reference: str) -> Repository:
        if resolve(reference).known:  # nobody can push there, so most pulls need no query
            return Repository()
        return self.repository(parse_reference(reference).repository_name)


EMPTY_REGISTRY = Registry()
