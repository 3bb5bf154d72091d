"""Converts between a manifest and the `Image` that the container runtime works with."""

from dataclasses import replace
from functools import lru_cache

from core.kubernetes.runtime.built.manifest import SCRATCH, ImageConfig, Manifest
from core.kubernetes.runtime.images import Image, Layer, empty_image, full_name, image_of
from core.kubernetes.runtime.records import Config
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.programs.languages import language_in


def container_image(config: Config) -> Image:
    """Return the image that a container was created from."""
    return find_image(config.image, config.image_description, config.image_manifest)


def find_image(reference: str, description: str, manifest: str) -> Image:
    """Return the built image if there is a manifest, or else the described or known one. Raises PullError."""
    return built_image(reference, manifest) if manifest else image_of(reference, description)


def effective_manifest(manifest: str, description: str) -> str:
    """Return nothing if a description replaces the built image, because the simulator cannot run the image's code."""
    if not (manifest and description):
        return manifest
    parsed = Manifest.from_text(manifest)
    return "" if language_of(parsed) or language_in(base_of(parsed).cmd) else manifest


def language_of(manifest: Manifest) -> str:
    """Return the language runtime that the image's command needs, if any."""
    return language_in([*manifest.config.entrypoint, *manifest.config.cmd])


def base_of(manifest: Manifest) -> Image:
    """Return the image below the built layers. Raises PullError."""
    return empty_image() if manifest.base == SCRATCH else image_of(manifest.base, manifest.description)


def manifest_of(base: str, description: str = "") -> Manifest:
    """Return the manifest of an image that was not built here. Raises PullError."""
    image = empty_image() if base == SCRATCH else image_of(base, description)
    config = ImageConfig(
        entrypoint=list(image.entrypoint),
        cmd=list(image.cmd),
        env={"PATH": DEFAULT_PATH, **dict(image.env)},
        user=image.user,
        working_dir=image.working_dir,
        stop_signal=image.stop_signal,
        volumes=list(image.volumes),
        exposed_ports=[f"{port}/tcp" for port in image.application.get("ports", ())],
    )
    return Manifest(base, description, config)


def repository_digest(manifest: Manifest) -> str:
    """Return the digest that a registry reports. A copy of an image keeps that of the original."""
    return manifest.digest if manifest.steps else base_of(manifest).digest


def layer_blobs(manifest: Manifest) -> tuple[Layer, ...]:
    """Return the digests and sizes of all layers, from the bottom up."""
    return (*base_of(manifest).layers, *(Layer(step.layer, step.size) for step in manifest.layers))


@lru_cache(maxsize=64)
def built_image(reference: str, text: str) -> Image:
    """Return the image with this manifest. No stand-in runs in one that a Dockerfile has changed."""
    manifest = Manifest.from_text(text)
    base, config = base_of(manifest), manifest.config
    known = base.known or bool(manifest.steps)
    return replace(
        base,
        name=full_name(reference),
        known=known,
        digest=repository_digest(manifest),
        layers=layer_blobs(manifest),
        entrypoint=tuple(config.entrypoint),
        cmd=tuple(config.cmd),
        env=tuple(config.env.items()),
        user=config.user,
        working_dir=config.working_dir,
        stop_signal=config.stop_signal,
        volumes=tuple(config.volumes),
        program=base.program if known == base.known else "",
        application={**base.application, "known": known},
        manifest=manifest,
    )
