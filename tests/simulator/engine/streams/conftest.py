"""The API server's application in front of a cluster with running Pods."""

from tests.support.kubernetes.apiserver.http.fixtures import threads
from tests.support.simulator.engine.streams.api import api, live

__all__ = ["api", "live", "threads"]
