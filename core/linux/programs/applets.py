"""Limits a tool to the options of its BusyBox applet, where the real image runs that applet."""

from typing import NoReturn

from core.linux.kernel.calls import System
from core.linux.kernel.spec import BUSYBOX
from core.linux.programs.manual import applet, help_text
from core.linux.programs.packages.database import APK, packages_of
from core.linux.programs.tool import BUSYBOX_BANNER

ALIASES = {"awk": "gawk", "egrep": "grep", "fgrep": "grep", "gunzip": "gzip", "zcat": "gzip"}


def lacks_option(system: System, option: str) -> bool:
    """Return whether the process is an applet that does not have an option. A long option can be abbreviated."""
    if system.spec.family != BUSYBOX or not (recorded := applet(system.name)):
        return False
    name = option.partition("=")[0]
    if name == "--help" or any(each.startswith(name) for each in recorded["options"].split()):
        return False
    return not _may_be_full_tool(system)


def check_option(system: System, option: str) -> None:
    """End with BusyBox's error if the applet does not have an option."""
    if lacks_option(system, option):
        reject_as_applet(system, option)


def reject_as_applet(system: System, option: str) -> NoReturn:
    """End with the error of the image's C library, and the applet's usage."""
    recorded = applet(system.name)
    if option.startswith("--") and recorded.get("parses_long", True):
        name, message = option[2:], f"unrecognized option '{option}'"
    else:
        name, message = option[1], f"invalid option -- '{option[1]}'"
    if system.kind_of("/etc/alpine-release"):
        message = f"unrecognized option: {name}"
    system.error(f"{message}\n{BUSYBOX_BANNER}\n\n{help_text(system.name)}".rstrip())
    system.exit(recorded.get("status", 1))


def _may_be_full_tool(system: System) -> bool:
    """Only the catalog knows an image's tools, and a package can replace them."""
    if not system.spec.application.get("has_applets"):
        return True
    packages, name = packages_of(APK), ALIASES.get(system.name, system.name)
    package = next((each for each in packages.values() if name in each.table.get("tools", ())), packages["coreutils"])
    return bool(system.kind_of(package.list_path))
