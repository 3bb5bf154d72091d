"""The manifest of a built image. It combines what OCI keeps in an image's manifest and in its configuration."""

import hashlib
from dataclasses import dataclass, field
from typing import Self

import orjson

from core.kubernetes.runtime.layers import BUILT_AT

SCRATCH = "scratch"
MANIFEST_MAX = 128 << 10  # characters
LAYERS_MAX = 125  # as in Docker


@dataclass(frozen=True, slots=True)
class Step:
    """An entry of an image's history. `layer` is a digest, or empty if the instruction only changed the configuration."""

    instruction: str
    created: float
    layer: str = ""
    size: int = 0


@dataclass(frozen=True, slots=True)
class ImageConfig:
    """How a container of the image starts."""

    entrypoint: list[str]
    cmd: list[str]
    env: dict[str, str]
    user: str
    working_dir: str
    stop_signal: int
    volumes: list[str]
    exposed_ports: list[str]
    labels: dict[str, str] = field(default_factory=dict)
    shell: list[str] = field(default_factory=lambda: ["/bin/sh", "-c"])
    healthcheck: list[str] = field(default_factory=list)
    on_build: list[str] = field(default_factory=list)
    author: str = ""


@dataclass(frozen=True, slots=True)
class Manifest:
    """An image. Without `steps`, it is a copy of its base.

    base      the full name of an image that was not built here, or SCRATCH;  description  of that image, if it has one
    accounts  /etc/passwd and /etc/group if a layer changes them, so that the kubelet needs no layer to find the user
    """

    base: str
    description: str
    config: ImageConfig
    steps: tuple[Step, ...] = ()
    accounts: dict[str, str] = field(default_factory=dict)

    @classmethod
    def from_text(cls, text: str) -> Self:
        """Return the manifest that was stored as `text`."""
        row = orjson.loads(text)
        steps = tuple(Step(**step) for step in row["steps"])
        return cls(**row | {"config": ImageConfig(**row["config"]), "steps": steps})

    @property
    def text(self) -> str:
        """The stored form."""
        return orjson.dumps(self).decode()

    @property
    def id(self) -> str:
        """The image ID."""
        return digest_of(self.text)

    @property
    def digest(self) -> str:
        """The digest under which a registry has the image."""
        return digest_of(self.id)

    @property
    def created(self) -> float:
        """When the newest layer was built."""
        return self.steps[-1].created if self.steps else BUILT_AT

    @property
    def layers(self) -> list[Step]:
        """The steps that added a layer, from the bottom up."""
        return [step for step in self.steps if step.layer]


def digest_of(text: str) -> str:
    """Return the digest of some content."""
    return f"sha256:{hashlib.sha256(text.encode()).hexdigest()}"
