"""Every case in which the User-Agent header changes the API server's response, apart from naming the field manager.

A client chooses that header freely, so no case may allow what the client could not do on a real cluster.
"""

from enum import Enum


class AgentRule(Enum):
    """Each value lists the prefixes of the user agents that the rule applies to."""

    INDENT_JSON = ("curl", "Wget", "Mozilla/5.0")
    """People read these responses. Kubernetes has the same rule."""

    HIDE_BUILT_IN_METRICS = ("Helm", "helm")
    """Helm refuses to replace an APIService that no release owns, so it could not install the metrics-server chart."""

    CONNECT_WITHOUT_GET = ("kubectl",)
    """Without `get`, kubectl falls back from WebSocket to SPDY, which needs only `create`. This server has no SPDY."""

    def applies_to(self, user_agent: str) -> bool:
        """Return whether a client gets this treatment."""
        return user_agent.startswith(self.value)
