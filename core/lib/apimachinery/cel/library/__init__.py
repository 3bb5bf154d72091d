"""The functions of CEL's standard library, and those that Kubernetes adds. Importing a module declares its functions.

Start with: `operators.py`.
"""

from core.lib.apimachinery.cel.library import (
    authorizer,
    conversions,
    formats,
    lists,
    network,
    operators,
    quantities,
    semver,
    strings,
    times,
)

__all__ = [
    "authorizer",
    "conversions",
    "formats",
    "lists",
    "network",
    "operators",
    "quantities",
    "semver",
    "strings",
    "times",
]
