"""Replaces the flags that name files with the contents of those files in the workstation.

Both implementations of kubectl get the result, so neither opens a path that the user wrote.
"""

import posixpath
import re
from dataclasses import replace

from core.terminal.kubectl.cli.arguments import Command, Manifest
from core.terminal.kubectl.cli.files import URL, Files, as_text
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.manifest.documents import size_error

STDIN = "STDIN"
EXTENSIONS = (".json", ".yaml", ".yml")
KEY = re.compile(r"[-._a-zA-Z0-9]+")
TEMPLATE_FILES = {
    "jsonpath-file": "jsonpath",
    "go-template-file": "go-template",
    "templatefile": "go-template",
    "custom-columns-file": "custom-columns",
}

NO_PATH = 'error: the path "{path}" does not exist'
NO_MANIFESTS = "error: error reading [{paths}]: recognized file extensions are [.json .yaml .yml]"
BAD_KEY = (
    'error: "{key}" is not a valid key name: a valid config key must consist of alphanumeric characters, '
    "'-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')"
)
KEY_FOR_DIRECTORY = "error: cannot give a key name for a directory path"
ENV_FILE_ALONE = "error: from-env-file cannot be combined with from-file or from-literal"
TWO_PATCHES = "error: cannot specify --patch and --patch-file together"
BAD_COLUMNS = (
    "error: invalid template, missing spec line. Expected format is one line of space separated headers, "
    "one line of space separated column specs."
)


async def resolve_inputs(files: Files, command: Command) -> Command:
    """Read every file that a command names, except for a kustomization. Raises Failed, Refused."""
    for resolve in (with_manifest_files, with_env_files, with_data, with_patch_file, with_template):
        command = await resolve(files, command)
    return command


async def with_manifest_files(files: Files, command: Command) -> Command:
    """Read `-f` and `-R`."""
    paths = command.listed("filename")
    if not paths:
        return command
    manifests = [each for path in paths for each in await read_manifests(files, path, command.has("recursive"))]
    if not manifests:
        raise Failed(NO_MANIFESTS.format(paths=" ".join(paths)))
    return with_manifests(command, manifests)


def with_manifests(command: Command, manifests: list[Manifest]) -> Command:
    """Return the command as if it had `-f -`. Raises Refused."""
    text = "\n---\n".join(manifest.text for manifest in manifests)
    if too_large := size_error(text):
        raise Refused(too_large)
    command = command.with_flags({"filename": ["-"], "recursive": [], "kustomize": []})
    return replace(command, text=text, manifests=tuple(manifests))


async def read_manifests(files: Files, path: str, is_recursive: bool) -> list[Manifest]:
    """Read standard input, a URL, a file, or the manifests in a directory."""
    if path == "-":
        return [Manifest(STDIN, as_text(STDIN, await files.read_input()))]
    if URL.match(path):
        return [Manifest(path, as_text(path, await files.download(path)))]
    if not path or not await files.exists(path):
        raise Failed(NO_PATH.format(path=path))
    if await files.names(path) is None:
        return [Manifest(path, await files.read_text(path))]
    found = [posixpath.normpath(f"{path}/{name}") async for name in files.walk(path, is_recursive=is_recursive)]
    return [Manifest(each, await files.read_text(each)) for each in found if each.endswith(EXTENSIONS)]


async def with_env_files(files: Files, command: Command) -> Command:
    """Turn `--from-env-file` into `--from-literal`. A name without a value takes it from the shell's environment."""
    paths = command.listed("from-env-file")
    if not paths:
        return command
    if "from-file" in command.flags or "from-literal" in command.flags:
        raise Failed(ENV_FILE_ALONE)
    lines = [line for path in paths for line in env_lines(await files.read_text(path))]
    literals = [line if "=" in line else f"{line}={files.process.env.get(line, '')}" for line in lines]
    return command.with_flags({"from-env-file": [], "from-literal": literals})


def env_lines(text: str) -> list[str]:
    """Return the lines of an env file without comments, blank lines and indentation."""
    return [line for line in map(str.lstrip, text.split("\n")) if line and not line.startswith("#")]


async def with_data(files: Files, command: Command) -> Command:
    """Read `--from-file`, `--cert` and `--key`. As with kubectl, the contents are kept byte for byte."""
    default_key = ".dockerconfigjson" if command.names[1:2] == ("docker-registry",) else ""
    data = [entry for source in command.listed("from-file") for entry in await read_source(files, source, default_key)]
    for flag, key in (("cert", "tls.crt"), ("key", "tls.key")):
        if flag in command.flags:
            data.append((key, await files.read(command.value(flag))))
    for key, _ in data:
        if not KEY.fullmatch(key):
            raise Failed(BAD_KEY.format(key=key))
    return replace(command, data=tuple(data))


async def read_source(files: Files, source: str, default_key: str) -> list[tuple[str, bytes]]:
    """Read `FILE`, `KEY=FILE` or `DIRECTORY`."""
    key, has_key, path = source.rpartition("=")
    if await files.names(path) is None:
        return [(key if has_key else default_key or posixpath.basename(path), await files.read(path))]
    if has_key:
        raise Failed(KEY_FOR_DIRECTORY)
    return [(name, await files.read(f"{path}/{name}")) async for name in files.walk(path, is_recursive=False)]


async def with_patch_file(files: Files, command: Command) -> Command:
    """Turn `--patch-file` into `--patch`."""
    if "patch-file" not in command.flags:
        return command
    if "patch" in command.flags:
        raise Failed(TWO_PATCHES)
    return command.with_flags({"patch-file": [], "patch": [await files.read_text(command.value("patch-file"))]})


async def with_template(files: Files, command: Command) -> Command:
    """Turn `--template` and `-o FORMAT-file=PATH` into `-o FORMAT=TEMPLATE`."""
    if command.verb == "kustomize" or not {"output", "template"} & set(command.flags):
        return command
    name, _, template = command.value("output", "go-template").partition("=")
    template = command.value("template") or template
    if name in TEMPLATE_FILES:
        name, template = TEMPLATE_FILES[name], await files.read_text(template)
        template = column_list(template) if name == "custom-columns" else template
    name = "go-template" if name == "template" else name
    return command.with_flags({"template": [], "output": [f"{name}={template}" if template else name]})


def column_list(text: str) -> str:
    """Convert a line of headers and a line of paths to `HEADER:PATH,…`. Raises Failed."""
    headers, paths, *_ = (line.split() for line in f"{text}\n".split("\n"))
    if not paths or len(headers) != len(paths):
        raise Failed(BAD_COLUMNS)
    return ",".join(f"{header}:{path}" for header, path in zip(headers, paths, strict=True))
