"""The version that nginx reports."""

from core.linux.kernel.calls import System

PACKAGED_VERSION = "1.22.1"


def version_of(system: System) -> str:
    """Return the version of the image, or that of Debian's package in an image that came without nginx."""
    application = system.spec.application
    return str(application["version"]) if "nginx" in application.get("adds", ()) else PACKAGED_VERSION
