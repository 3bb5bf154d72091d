"""Every program that `make check` and `make lint` need, and where it comes from."""

import os
import sys
from dataclasses import dataclass
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[3] / ".venv/test-tools"
LINKS = FOLDER / "bin"
"""Links to the programs from conda-forge. Their dependencies' programs stay off the PATH."""


@dataclass(frozen=True)
class CondaTool:
    """A conda-forge package. It gets its own folder below `FOLDER`, so it needs no root."""

    package: str
    version: str
    programs: tuple[str, ...]

    @property
    def prefix(self) -> Path:
        return FOLDER / self.package

    @property
    def spec(self) -> str:
        return f"{self.package} {self.version}.*"


@dataclass(frozen=True)
class DebianTool:
    """A Debian package that conda-forge does not have. Only root can install it."""

    package: str
    programs: tuple[str, ...]


@dataclass(frozen=True)
class Library:
    """A package from PyPI or npm that plays the other side of a protocol. `command` takes the folder last."""

    package: str
    command: tuple[str, ...]
    programs: tuple[str, ...] = ()

    @property
    def prefix(self) -> Path:
        return FOLDER / self.package

    @property
    def spec(self) -> str:
        return " ".join(self.command[1:])


PIP = (sys.executable, "-m", "pip", "install", "--no-deps")
NPM = ("npm", "install", "--ignore-scripts", "--no-audit", "--no-fund")

TOOLS: dict[str, CondaTool | DebianTool | Library] = {
    "kubectl": CondaTool("kubernetes-client", "1.32", ("kubectl",)),  # the version that the transcripts record
    "Helm": CondaTool("kubernetes-helm", "4", ("helm",)),
    "Node.js": CondaTool("nodejs", "26", ("node", "npm")),
    "PostgreSQL": CondaTool("postgresql", "17", ("initdb", "pg_ctl", "createdb", "pg_dump", "psql")),
    "nginx": CondaTool("nginx", "1", ("nginx",)),
    "Redis": CondaTool("redis-server", "8", ("redis-server",)),  # `make test` uses the Valkey from PyPI
    "Prometheus": CondaTool("prometheus", "2", ("prometheus",)),
    "jq": CondaTool("jq", "1.6", ("jq",)),  # the version that the simulated jq follows
    "curl": CondaTool("curl", "8", ("curl",)),
    "OpenSSL": CondaTool("openssl", "3", ("openssl",)),
    "ps": CondaTool("procps-ng", "4", ("ps",)),
    "oidc-provider": Library("oidc-provider", (*NPM, "oidc-provider@9.17.0", "--prefix")),
    "Open edX's LTI platform": Library("lti-consumer", (*PIP, "lti-consumer-xblock==11.5.1", "--target")),
    "Chromium": DebianTool("chromium-headless-shell", ("chromium-headless-shell",)),
    "PgBouncer": DebianTool("pgbouncer", ("pgbouncer",)),
    "BusyBox": DebianTool("busybox", ("busybox",)),
    "dash": DebianTool("dash", ("dash",)),
    "Git": DebianTool("git", ("git",)),
    "iptables": DebianTool("iptables", ("iptables-restore",)),
    "iproute2": DebianTool("iproute2", ("ip",)),
    "namespaces": DebianTool("util-linux", ("unshare", "nsenter", "setpriv")),
}

OPTIONAL_TOOLS: dict[str, CondaTool | DebianTool] = {
    "Firefox": DebianTool("firefox-esr", ("firefox-esr",)),
    "geckodriver": CondaTool("geckodriver", "0.37", ("geckodriver",)),
    "WebKit": DebianTool("webkit2gtk-driver", ("WebKitWebDriver",)),
    "Xvfb": DebianTool("xvfb", ("xvfb-run",)),
    "xauth": DebianTool("xauth", ("xauth",)),
}
"""For `make test-browsers`. They are installed only by name."""

BASE_PROGRAMS = (
    *("make", "bash", "sh", "env", "awk", "sed", "cat", "cksum", "tail", "dirname", "basename"),
    *("cp", "mkdir", "rm", "sleep", "diff"),
)
"""All that `make test` finds on its PATH besides Python: make, bash, and POSIX utilities that every system has."""


def system_path() -> str:
    """Return the PATH of the system tests. Debian keeps `ip` and `iptables` off an ordinary user's PATH."""
    return os.pathsep.join([str(LINKS), os.environ["PATH"], "/usr/sbin", "/sbin"])
