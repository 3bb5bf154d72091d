"""An HTTP client that takes little CPU time, because the load generator shares its cores with what it measures."""

import base64
import gzip
import http.client
import ssl
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import urlsplit

import orjson
import yaml

TIMEOUT = 60  # seconds


class HttpError(Exception):
    """The response has a status of 400 or above."""


class Response(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    body: bytes


class Connection:
    """A persistent connection from the local address `source` to `url`, for one thread. Each request has `headers`."""

    def __init__(
        self, url: str, headers: Mapping[str, str], tls: ssl.SSLContext | None = None, source: str | None = None
    ) -> None:
        parts = urlsplit(url)
        self.prefix, self.headers = parts.path.rstrip("/"), dict(headers)
        options: dict[str, Any] = {"timeout": TIMEOUT, "source_address": source and (source, 0)}
        self.http = (
            http.client.HTTPSConnection(parts.netloc, context=tls, **options)
            if parts.scheme == "https"
            else http.client.HTTPConnection(parts.netloc, **options)
        )

    def request(self, method: str, path: str, body: Any = None, headers: Mapping[str, str] | None = None) -> Response:
        """Send `body` as JSON, and read the whole response. Raises HttpError or OSError."""
        data = None if body is None else orjson.dumps(body)
        sent = {**self.headers, **({"Content-Type": "application/json"} if data else {}), **(headers or {})}
        is_reused = self.http.sock is not None
        try:
            self.http.request(method, self.prefix + path, data, sent)
            reply = self.http.getresponse()
            content = reply.read()
        except OSError as error:
            self.close()
            if is_reused and isinstance(error, ConnectionError | ssl.SSLEOFError | ssl.SSLZeroReturnError):
                return self.request(method, path, body, headers)  # the server had closed the idle connection
            raise
        if reply.status >= 400:
            raise HttpError(f"{method} {path}: {reply.status} {content[:300]!r}")
        is_compressed = content and reply.headers["Content-Encoding"] == "gzip"
        return Response(reply.status, reply.headers, gzip.decompress(content) if is_compressed else content)

    def json(self, method: str, path: str, body: Any = None, headers: Mapping[str, str] | None = None) -> Any:
        return orjson.loads(self.request(method, path, body, headers).body)

    def close(self) -> None:
        self.http.close()


class Kubeconfig:
    """The current context of a kubeconfig with a token or a client certificate. Relative paths start at `folder`."""

    def __init__(self, text: str, folder: Path = Path()) -> None:
        config = yaml.safe_load(text)

        def entry(section: str, name: str) -> dict[str, Any]:
            return dict(next(item[section] for item in config[f"{section}s"] if item["name"] == name))

        context = entry("context", config["current-context"])
        self.cluster, self.user = entry("cluster", context["cluster"]), entry("user", context["user"])
        self.folder = folder

    @classmethod
    def read(cls, path: Path) -> Kubeconfig:
        return cls(path.read_text(), path.parent)

    def connect(self) -> Connection:
        """Raises ValueError if the user has neither a token nor a client certificate."""
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if self.cluster.get("insecure-skip-tls-verify"):
            tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
        elif authority := self._pem(self.cluster, "certificate-authority"):
            tls.load_verify_locations(cadata=authority)
        else:
            tls.load_default_certs()
        if token := self.user.get("token"):
            return Connection(self.cluster["server"], {"Authorization": f"Bearer {token}"}, tls)
        if not (certificate := self._pem(self.user, "client-certificate")):
            raise ValueError("the kubeconfig's user needs a token or a client certificate")
        with tempfile.NamedTemporaryFile("w") as file:  # `ssl` loads a key only from a file
            print(certificate, self._pem(self.user, "client-key"), sep="\n", file=file, flush=True)
            tls.load_cert_chain(file.name)
        return Connection(self.cluster["server"], {}, tls)

    def _pem(self, settings: Mapping[str, str], key: str) -> str:
        if data := settings.get(f"{key}-data"):
            return base64.b64decode(data).decode()
        return (self.folder / settings[key]).read_text() if key in settings else ""
