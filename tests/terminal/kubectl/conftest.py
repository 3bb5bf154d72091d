from tests.support.terminal.kubectl.fixtures import cluster, recorder

__all__ = ["cluster", "recorder"]  # fixtures
