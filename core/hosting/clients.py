"""Installs the real kubectl and Helm from conda-forge, without root."""

import asyncio
import os
import re
import shutil
import subprocess
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import IO, NamedTuple

from core.hosting.python_packages import ensure_importable
from core.lib.instance.outputs import OutputKind, check_replaceable
from core.lib.kube.definitions import RELEASE

RATTLER = "py-rattler==0.30.2"  # the conda client; too large to be a run-time dependency
DOWNLOAD_SECONDS = 900
START_SECONDS = 60
DIGESTS = ".installed"  # the file that lists the SHA-256 digest of each program that was installed into its folder


class ClientPackage(NamedTuple):
    """`spec` selects a conda package. With `version_arguments`, its program prints a version and contacts no server."""

    spec: str
    version_arguments: tuple[str, ...]


CLIENTS = {
    "kubectl": ClientPackage("kubernetes-client >=1.32,<1.38", ("version", "--client")),
    "helm": ClientPackage("kubernetes-helm 4.*", ("version", "--short")),
}


class InstallError(Exception):
    """The message gives the reason in one line."""


async def download_package(spec: str, prefix: Path, cache: Path) -> None:
    """Install a conda-forge package and its dependencies into `prefix`."""
    ensure_importable("rattler", RATTLER, cache / "rattler")
    import rattler

    gateway = rattler.Gateway(cache_dir=cache / "repodata")
    host = rattler.VirtualPackage.detect()
    records = await rattler.solve(["conda-forge"], [spec], gateway=gateway, virtual_packages=host)
    await rattler.install(records, prefix, cache_dir=cache / "packages", show_progress=False)


def check_folder(folder: Path) -> None:
    """Raise ForeignFile if the folder has a kubectl or a Helm that `install_client` did not put there."""

    def recognizes(file: IO[bytes]) -> bool:
        return _digest(file) in (folder / DIGESTS).read_text(errors="replace").split()

    for name in CLIENTS:
        check_replaceable(
            folder / name, OutputKind("recorded as an installed program", recognizes, "move or delete it first")
        )


def _digest(file: IO[bytes]) -> str:
    return sha256(file.read()).hexdigest()


def install_client(name: str, folder: Path) -> str:
    """Install a program into `folder`, and return its version. On InstallError, an earlier copy is unchanged."""
    package = CLIENTS[name]
    try:
        folder.mkdir(parents=True, exist_ok=True)
        # Some network file systems cannot delete rattler's library while it is loaded.
        with TemporaryDirectory(dir=folder, prefix=".download-", ignore_cleanup_errors=True) as temporary:
            work = Path(temporary)
            download = download_package(package.spec, work / "prefix", work / "cache")
            asyncio.run(asyncio.wait_for(download, DOWNLOAD_SECONDS))
            program = work / name
            shutil.copy(work / "prefix" / "bin" / name, program)
            shutil.rmtree(work / "prefix")  # the program must run without the package's libraries
            version = _read_version(program, package)
            with program.open("rb") as file, (folder / DIGESTS).open("a") as digests:
                print(_digest(file), file=digests)
            program.replace(folder / name)
    except TimeoutError:
        raise InstallError("the download timed out") from None
    except Exception as error:  # rattler's errors have no common base class
        raise InstallError(str(error).strip().partition("\n")[0]) from None
    return version


def skew_warning(kubectl_version: str) -> str:
    """Return a warning if kubectl is more than one minor version from the API server, which Kubernetes does not support."""
    client = re.match(r"v1\.(\d+)", kubectl_version)
    server_minor = int(RELEASE.partition(".")[2])
    if client is None or abs(int(client[1]) - server_minor) <= 1:
        return ""
    return (
        f"Warning: kubectl {kubectl_version} is more than one minor version from the cluster's {RELEASE}, "
        "so `kubectl version` warns of version skew, and newer features may be missing. Run this command again when "
        f"conda-forge has a newer one, or set CLUSTER_VIZ_KUBECTL to a kubectl 1.{server_minor - 1} to 1.{server_minor + 1}."
    )


def _read_version(program: Path, package: ClientPackage) -> str:
    environment = {"HOME": str(program.parent), "KUBECONFIG": os.devnull}
    arguments = [str(program), *package.version_arguments]
    output = subprocess.check_output(arguments, env=environment, text=True, timeout=START_SECONDS)
    return output.partition("\n")[0].removeprefix("Client Version: ")
