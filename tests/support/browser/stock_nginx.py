"""nginx with its default table of types, as the static host of the folder play/."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.support.hosting.nginx import running, temporary_paths
from tests.support.ports import free_port
from tests.support.tools.table import TOOLS

CONFIGURATION = """
events {{}}
http {{
    include "{types}";
    default_type application/octet-stream;
    log_format short '$status $body_bytes_sent $uri';
    access_log "{log}" short;
    {temporary_paths}
    server {{
        listen 127.0.0.1:{port};
        location "/my course/play/" {{ alias "{folder}/"; }}
    }}
}}
"""


@dataclass
class Nginx:
    """Has the attributes of `host.Host` that only observe."""

    server_port: int
    log: Path

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server_port}/my%20course/play/"

    @property
    def sent(self) -> list[tuple[str, int]]:
        return [(path, int(size)) for status, size, path in self._responses() if status == "200"]

    @property
    def missing(self) -> list[str]:
        return [path for status, _, path in self._responses() if status == "404"]

    def _responses(self) -> list[list[str]]:
        return [line.split(" ", 2) for line in self.log.read_text().splitlines()]


@contextmanager
def stock_nginx(folder: Path) -> Iterator[Nginx]:
    port = free_port()
    with TemporaryDirectory() as scratch:
        host = Nginx(port, Path(scratch, "access.log"))
        types = TOOLS["nginx"].prefix / "etc/nginx/mime.types"
        paths = temporary_paths(scratch)
        text = CONFIGURATION.format(types=types, log=host.log, temporary_paths=paths, port=port, folder=folder)
        with running(Path(scratch), text, "127.0.0.1", port):
            yield host
