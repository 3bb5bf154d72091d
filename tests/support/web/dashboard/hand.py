"""A person's hand in a driven cluster: the client that the page has, and commands of the terminal in virtual time."""

from core.terminal.kubectl.cli.invocation import error_text
from core.terminal.kubectl.cli.line import Refused, read
from tests.support.terminal.kubectl.virtual import STEPS_MAX, client_of, run_kubectl
from tests.support.world import World

__all__ = ["client_of", "kubectl"]


def kubectl(world: World, typed: str, *, steps: int = STEPS_MAX, files=None, stdin: bytes = b"") -> str:
    """Return what the built-in kubectl prints on both streams. While it waits, a second passes in the cluster for each
    of `steps`, and then it is interrupted."""
    try:
        words, text = read(f"kubectl {typed}")
    except Refused as error:
        return f"{error_text(error)}\n"
    return run_kubectl(world, words[1:], stdin=text.encode() if text else stdin, files=files, steps=steps).output
