"""Checks the files of flags that have no effect. A program checks the files of the other flags when it uses them."""

from core.lib.kube.settings.setting import Setting
from core.lib.kubeadm import documents
from core.linux.kernel.calls import System
from core.linux.programs.control_plane import credentials
from core.linux.programs.control_plane.component import StartError
from core.linux.programs.control_plane.flags import Flags, settings_of


def check(system: System, program: str, flags: Flags) -> None:
    """Raise StartError if such a file is missing, or does not have the `content` that its flag declares."""
    given = [settings_of(program)[name] for name, value in flags.items() if value]
    if files := [each for each in given if each.type == "file" and not each.acts]:
        credentials.checked(system, lambda: _check_all(system, files, flags))


def _check_all(system: System, settings: list[Setting], flags: Flags) -> None:
    for setting in settings:
        try:
            _check_content(system, setting, flags)
        except (StartError, ValueError) as error:
            raise StartError(setting.message(error, "{value}")) from None


def _check_content(system: System, setting: Setting, flags: Flags) -> None:
    text = credentials.read(system, flags[setting.name])
    if setting.content == "certificates":
        credentials.read_authority(system, flags, setting.name)
    elif setting.content == "tokens":
        if short := [line for line in text.splitlines() if line and line.count(",") < 2]:
            found = short[0].count(",") + 1
            raise ValueError(f"token file must have at least 3 columns (token, user name, user uid), found {found}")
    elif setting.content == "yaml":
        documents.load(text)
    elif setting.content:
        documents.load_kind(text, setting.content)
