"""The URL converter for cluster names.

New names are DNS labels (`core.simulator.engine.creation.clusters.check`), but a row can be older than that rule or
edited by hand. You must still be able to open and delete such a cluster, and links to it must not break other pages.
"""

from urllib.parse import quote, unquote

EMPTY = "%"  # no name is quoted to it


class ClusterName:
    """`<cluster:name>` in a route."""

    regex = "[^/]+"

    def to_python(self, value: str) -> str:
        """The name that is meant."""
        return "" if value == EMPTY else unquote(value)

    def to_url(self, value: str) -> str:
        """What is not a letter or digit is quoted, dots too: `..` in a URL means something else."""
        return quote(value, safe="").replace(".", "%2E") or EMPTY
