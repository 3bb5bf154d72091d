"""The editor's example manifests, one file each in `templates/`.

Each can be applied unchanged and has a comment that says what to observe.
"""

from functools import cache
from importlib.resources import files
from typing import NamedTuple

from core.lib.language import marked, tr

EXAMPLES = {
    # file → what its button says, and the remark in its first line; in the order of the buttons
    "deployment": ("Deployment", marked("Keeps three identical Pods running. Delete one, and it is replaced.")),
    "service": ("Service", marked("One stable IP address for all Pods with the label app=hello.")),
    "job": ("Job", marked("Runs two Pods at a time until four have succeeded.")),
    "cronjob": ("CronJob", marked("Creates a Job every minute of cluster time. Set the speed to 60× to watch.")),
    "configmap": ("ConfigMap", marked("Configuration stored outside the image, and a Pod that uses it.")),
    "volume": (
        marked("Pod with a volume"),
        marked("A claim requests a volume, which is provisioned where its Pod is scheduled."),
    ),
    "statefulset": ("StatefulSet", marked("Pods with stable names and their own volumes, created in order.")),
}


class Example(NamedTuple):
    """A text, and the words for it."""

    slug: str
    title: str
    text: str


def examples() -> tuple[Example, ...]:
    """All there are, in the reader's language."""
    return tuple(
        Example(slug, tr(title), f"# {tr(remark)}\n{_manifest(slug)}") for slug, (title, remark) in EXAMPLES.items()
    )


@cache
def _manifest(slug: str) -> str:
    return (files("core.terminal.kubectl") / "templates" / f"{slug}.yaml").read_text()
