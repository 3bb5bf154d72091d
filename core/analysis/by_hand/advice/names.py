"""Names objects in the text of a suggestion."""

from core.lib.kube.objects import Key


def short_name(key: Key | str) -> str:
    """Return an object's key, without the namespace if that is `default`."""
    return str(key).removeprefix("default/")
