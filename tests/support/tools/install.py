"""Installs the tools of `table.py`: `python -m tests.support.tools.install [NAME …]`, by default all of them.

It installs all that it can, then names the rest in one message and exits with 1.
"""

import argparse
import asyncio
import fcntl
import os
import shutil
import subprocess
import sys

from core.hosting.clients import download_package
from tests.support.tools.table import FOLDER, LINKS, OPTIONAL_TOOLS, TOOLS, CondaTool, DebianTool, Library, system_path

CACHE = FOLDER / "cache"
APT_GET = ("apt-get", "-o", "DPkg::Lock::Timeout=300", "-qq")  # another test run may hold the lock


def is_installed(tool: CondaTool | DebianTool | Library) -> bool:
    if isinstance(tool, DebianTool):
        return all(shutil.which(program, path=system_path()) for program in tool.programs)
    stamp = tool.prefix / ".installed"
    is_current = stamp.is_file() and stamp.read_text() == tool.spec
    return is_current and all((LINKS / program).exists() for program in tool.programs)


async def download(tool: CondaTool) -> None:
    """Install a package and its dependencies into the tool's prefix."""
    await download_package(tool.spec, tool.prefix, CACHE)


def install_from_conda(tools: dict[str, CondaTool]) -> list[str]:
    """Install each tool, and return a line for each one that failed."""
    problems = []
    for name, tool in tools.items():
        print(f"installing {name} from conda-forge", flush=True)
        shutil.rmtree(tool.prefix, ignore_errors=True)
        try:
            asyncio.run(download(tool))
        except Exception as error:  # rattler's errors have no common base class
            reason = str(error).strip().partition("\n")[0]
            problems.append(f"{name} ({tool.spec} from conda-forge): {reason}")
            continue
        for program in tool.programs:
            link_program(tool, program)
        (tool.prefix / ".installed").write_text(tool.spec)
    return problems


def link_program(tool: CondaTool, program: str) -> None:
    """Link to a program. nginx's `bin` has only a script that cannot be linked to, so `sbin` comes first."""
    target = shutil.which(program, path=f"{tool.prefix}/sbin{os.pathsep}{tool.prefix}/bin")
    assert target, f"{tool.package} has no {program}"
    (LINKS / program).unlink(missing_ok=True)
    (LINKS / program).symlink_to(target)


def install_libraries(tools: dict[str, Library]) -> list[str]:
    """Install each library, and return a line for each one that failed."""
    problems = []
    for name, tool in tools.items():
        print(f"installing {name}", flush=True)
        shutil.rmtree(tool.prefix, ignore_errors=True)
        environment = os.environ | {"PATH": system_path()}
        try:
            subprocess.run([*tool.command, tool.prefix], env=environment, stdout=subprocess.DEVNULL, check=True)
            (tool.prefix / ".installed").write_text(tool.spec)
        except (OSError, subprocess.CalledProcessError) as error:
            problems.append(f"{name}: {error}")
    return problems


def install_from_debian(tools: dict[str, DebianTool]) -> list[str]:
    """Install the packages if this user may. Otherwise return a line with the command that does."""
    if not tools:
        return []
    names = ", ".join(tools)
    packages = [tool.package for tool in tools.values()]
    if os.geteuid() == 0 and shutil.which("apt-get"):
        print(f"installing {names} from Debian", flush=True)
        environment = os.environ | {"DEBIAN_FRONTEND": "noninteractive", "PATH": system_path()}
        subprocess.run([*APT_GET, "update"], env=environment, check=False)
        install = [*APT_GET, "install", "--yes", "--no-install-recommends", *packages]
        if subprocess.run(install, env=environment, stdout=subprocess.DEVNULL, check=False).returncode == 0:
            return []
    return [f"{names}: on Debian, run `sudo apt install {' '.join(packages)}`"]


def check_namespaces() -> list[str]:
    """Return a line if the kernel does not let this user create the namespaces that the tests use."""
    unshare = shutil.which("unshare", path=system_path())
    if unshare is None:
        return []  # reported with the Debian packages
    done = subprocess.run([unshare, "--map-root-user", "--net", "true"], capture_output=True, text=True, check=False)
    if done.returncode == 0:
        return []
    return [f"namespaces: allow unprivileged user namespaces on this system ({done.stderr.strip()})"]


def install(names: list[str]) -> list[str]:
    """Install the named tools that are missing, and return a line for each problem that remains."""
    LINKS.mkdir(parents=True, exist_ok=True)
    with (FOLDER / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        tools = TOOLS | OPTIONAL_TOOLS
        missing = {name: tools[name] for name in names if not is_installed(tools[name])}
        problems = install_from_conda({name: tool for name, tool in missing.items() if isinstance(tool, CondaTool)})
        problems += install_libraries({name: tool for name, tool in missing.items() if isinstance(tool, Library)})
        problems += install_from_debian({name: tool for name, tool in missing.items() if isinstance(tool, DebianTool)})
    if "namespaces" in names:
        problems += check_namespaces()
    return problems


def main(arguments: list[str]) -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(TOOLS))
    names = parser.parse_args(arguments).names or list(TOOLS)
    if unknown := [name for name in names if name not in TOOLS | OPTIONAL_TOOLS]:
        parser.error(f"unknown tool {unknown[0]!r}; choose from: {', '.join(TOOLS)}")
    if problems := install(names):
        sys.exit("\n  ".join(["These tools could not be installed (`make test` needs none of them):", *problems]))


if __name__ == "__main__":
    main(sys.argv[1:])
