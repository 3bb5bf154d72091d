"""Reads the kubelet's flags and its KubeletConfiguration. A flag overrides the same setting in the file.

`options.toml` declares both. Upstream: kubelet `cmd/kubelet/app/options`, `kubeletconfig/configfiles`.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

from core.kubernetes.runtime.node_files import FileTree
from core.lib.kube.go.flags import FlagError, FlagSet, Syntax
from core.lib.kube.go.strconv import quote
from core.lib.kube.settings.fields import Fields, decode
from core.lib.kube.settings.go_types import flag_of, parse_value
from core.lib.kube.settings.setting import Declarations, Setting, read_declarations
from core.lib.kubeadm import documents, paths

API_VERSION, KIND = "kubelet.config.k8s.io/v1beta1", "KubeletConfiguration"
CLIENT_CA, ENDPOINT = "authentication.x509.clientCAFile", "containerRuntimeEndpoint"
DECLARATIONS = Path(__file__).with_suffix(".toml")


class OptionError(ValueError):
    """The kubelet cannot start with these options. The message matches that of the real kubelet."""


@dataclass(slots=True)
class Options:
    """The kubelet's merged flags and configuration file. `unused` lists the given settings that are not simulated.

    `strict_error` names the file's unknown fields, which the kubelet logs and ignores.
    """

    values: dict[str, Any] = field(default_factory=dict)
    unused: list[str] = field(default_factory=list)
    strict_error: str = ""

    def __getitem__(self, name: str) -> Any:
        """Return the value of a setting, or its default, or None."""
        return self.values.get(name, all_settings()[name].default)

    @property
    def endpoint(self) -> str:
        """Where the kubelet expects the container runtime."""
        return self.values.get(ENDPOINT) or paths.CRI_SOCKET


@cache
def all_settings() -> Declarations:
    """Return the declarations of all KubeletConfiguration fields, and of the flags without such a field."""
    tables = read_declarations(DECLARATIONS)
    return {**tables["file"], **tables["flags"]}


def read_options(arguments: Sequence[str], files: FileTree) -> Options:
    """Return the kubelet's options. Raises OptionError."""
    try:
        parsed = _flag_set().parse(arguments)
        given = {flag: _flag_value(flag, text) for flag, text in parsed.values.items()}
    except FlagError as error:
        raise OptionError(f"failed to parse kubelet flag: {error}") from None
    if parsed.operands:
        raise OptionError(f"unknown command {parsed.operands[0]}")
    try:
        fields = _read_file(given["config"], files) if given.get("config") else Fields()
    except ValueError as error:
        raise OptionError(f"failed to load kubelet config file, path: {given['config']}, error: {error}") from None
    values = dict(fields.values)
    unused = [name for name, value in values.items() if not all_settings()[name].is_simulated(value)]
    for flag, value in given.items():
        setting = _by_flag()[flag]
        values[setting.name] = values.get(setting.name, {}) | value if setting.type == "gates" else value
        if not setting.is_simulated(value):
            unused.append(f"--{flag}")
    return Options(values, unused, fields.strict_error)


@cache
def _by_flag() -> dict[str, Setting]:
    tables = read_declarations(DECLARATIONS)
    return {**tables["flags"], **{each.flag: each for each in tables["file"].values() if each.flag}}


@cache
def _flag_set() -> FlagSet:
    return FlagSet(Syntax.PFLAG, {flag: flag_of(each) for flag, each in _by_flag().items()}, allows_underscores=True)


def _flag_value(flag: str, text: str) -> Any:
    try:
        return parse_value(_by_flag()[flag], text)
    except ValueError as error:
        raise FlagError(f'invalid argument {quote(text)} for "--{flag}" flag: {error}') from None


def _read_file(path: str, files: FileTree) -> Fields:
    if (text := files.read(path)) is None:
        raise ValueError(f'failed to read kubelet config file "{path}", error: open {path}: no such file or directory')
    if not text:
        raise ValueError(f'kubelet config file "{path}" was empty')
    try:
        return decode(documents.load_kind(text, KIND, API_VERSION), read_declarations(DECLARATIONS)["file"], KIND)
    except ValueError as error:
        raise ValueError(f"failed to decode: {error}") from None
