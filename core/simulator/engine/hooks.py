"""What higher layers provide to the engine. `core.apps` registers it when Django starts."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Protocol


class KitFiles(Protocol):
    """What the engine needs of a course kit."""

    @property
    def hosts(self) -> frozenset[str]:
        """The hosts that the kit stands in for."""

    @property
    def files(self) -> Mapping[str, bytes]:
        """The contents by path."""

    def path_of(self, url: str) -> str | None:
        """Return the path that a URL stands for."""

    def repository(self, remote: str, ref: str) -> str | None:
        """Return the directory of a Git remote at a branch or tag."""

    def files_in(self, directory: str) -> Mapping[str, bytes]:
        """Return the files below a directory, by their path in it."""

    def is_executable(self, path: str) -> bool:
        """Return whether a file is executable."""


@dataclass(slots=True)
class Hooks:
    """`find_kit` takes a digest. Any process may make the `host_calls`, so each handler authorizes its caller."""

    find_kit: Callable[[str], KitFiles | None] = field(init=False)
    read_fault_records: Callable[..., Any] = field(init=False)
    host_calls: dict[str, Callable[..., Any]] = field(default_factory=dict)


hooks = Hooks()
