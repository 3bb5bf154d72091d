"""How far tests search. `make check` tries a few cases; `make soak` sets SOAK and tries more."""

import os

IS_SOAK = bool(os.environ.get("SOAK"))


def cases(usual: int, soak: int) -> range:
    """Return the seeds of a search."""
    return range(soak if IS_SOAK else usual)
