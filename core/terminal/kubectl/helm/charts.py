"""Reads a chart from the workstation, and removes the ways in which its content could reach the host.

Helm never gets an archive: archives are unpacked here, within the command's limits. It gets `values.schema.json` in a
rewritten form that has no reference to another document, because Helm would open that file or URL.
"""

import json
import posixpath
import re
import tarfile
import unicodedata
import zlib
from collections.abc import Iterator
from functools import partial
from typing import Any

from core.lib.apimachinery import plainyaml
from core.lib.apimachinery.decode import decode_body
from core.lib.kube.errors import ApiError
from core.lib.kube.nesting import DEPTH_MAX
from core.lib.language import marked, tr
from core.simulator.engine.tar_archives import tar_members
from core.terminal.kubectl.cli.files import BYTES_MAX, URL, Files, as_text
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.threads import compute

Chart = dict[str, bytes]
"""The contents of a chart's files, by their path in it."""

NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._+-]{0,249}")
DIALECT = re.compile(r"https?://json-schema\.org/(draft-0[467]/|draft/(2019-09|2020-12)/)?schema#?")
REFERENCES = ("$ref", "$dynamicRef", "$recursiveRef", "$id", "id")
GZIP = 16 + zlib.MAX_WBITS
METADATA_MAX = 64 * 1024  # bytes of Chart.yaml

NO_METADATA = "error: {path}: Chart.yaml file is missing"
NOT_FOUND = marked('the chart "{path}" does not exist')
BAD_ARCHIVE = marked("{path} is not a chart archive with only regular files in one directory")
BAD_NAME = marked("{path}: the {field} must consist of letters, digits and the characters . _ + -")
BAD_METADATA = marked("{path} must be a YAML object of at most {most} KiB")
BAD_SCHEMA = marked("{path} is not valid JSON")
EXTERNAL = marked('{path}: "{keyword}" must not refer to another document')


async def read_chart(files: Files, path: str) -> Chart:
    """Return the checked files of a chart's directory or archive. Raises Failed, Refused."""
    if not path or URL.match(path) or not await files.exists(path):
        raise Refused(tr(NOT_FOUND, path=path))
    if await files.names(path) is None:
        chart = await compute(partial(unpack, files, path, await files.read(path)))
    elif await files.exists(f"{path}/Chart.yaml"):
        chart = {name: await files.read(f"{path}/{name}") async for name in files.walk(path, is_recursive=True)}
    else:
        chart = {}
    if "Chart.yaml" not in chart:
        raise Failed(NO_METADATA.format(path=path))
    return await compute(partial(checked, files, path, chart))


def checked(files: Files, root: str, chart: Chart) -> Chart:
    """Unpack the subcharts, and check the files that Helm interprets."""
    result: Chart = {}
    pending = list(chart.items())
    while pending:
        name, content = pending.pop()
        path = posixpath.join(root, name)
        *parents, base = folded(name).split("/")
        if not is_plain(name):
            raise Refused(tr(BAD_ARCHIVE, path=root))
        if "charts" in parents and base.endswith((".tgz", ".tar.gz")):
            directory = name.rpartition(".")[0]
            pending += ((f"{directory}/{inner}", data) for inner, data in unpack(files, path, content).items())
        elif base == "values.schema.json":
            result[name] = self_contained(path, content)
        else:
            result[name] = content
            if base in ("chart.yaml", "requirements.yaml"):
                check_metadata(path, content)
    return result


def folded(name: str) -> str:
    """Return a name as a case-insensitive file system or Go's JSON decoder compares it."""
    return unicodedata.normalize("NFKC", name).casefold()


def is_plain(name: str) -> bool:
    """Report whether a path stays inside its directory."""
    return name.isprintable() and "\\" not in name and not {"", ".", ".."} & set(name.split("/"))


def unpack(files: Files, path: str, content: bytes) -> Chart:
    """Return the files of a `.tgz`, without their top directory. Raises Refused."""
    chart: Chart = {}
    try:
        data = zlib.decompressobj(GZIP).decompress(content, BYTES_MAX + 1)
        files.charge(len(data))
        for member, text in tar_members(data):
            files.charge()
            if member.isdir():
                continue
            name = member.name.removeprefix("./")
            if not member.isfile() or member.issparse() or not is_plain(name) or "/" not in name:
                raise tarfile.TarError
            chart[name.partition("/")[2]] = text
    except tarfile.TarError, zlib.error:
        raise Refused(tr(BAD_ARCHIVE, path=path)) from None
    return chart


def check_metadata(path: str, content: bytes) -> None:
    """Require a name and a version that are safe in a file name, because `helm package` builds one from them."""
    try:
        metadata, duplicates = plainyaml.load(content, DEPTH_MAX) if len(content) <= METADATA_MAX else (None, [])
    except plainyaml.YamlError as error:
        raise Refused(f"{path}: {error}") from None
    if duplicates:
        raise Refused(f"{path}: {duplicates[0]}")
    if not isinstance(metadata, dict):
        raise Refused(tr(BAD_METADATA, path=path, most=METADATA_MAX // 1024))
    for field, value in metadata.items():
        if folded(field) in ("name", "version") and not NAME.fullmatch(str(value)):
            raise Refused(tr(BAD_NAME, path=path, field=field))


def self_contained(path: str, content: bytes) -> bytes:
    """Return a schema whose references all lead into itself. Raises Refused."""
    try:
        schema = decode_body(as_text(path, content).encode(), "application/json").value
    except ApiError:
        raise Refused(tr(BAD_SCHEMA, path=path)) from None
    if isinstance(schema, dict):  # its own address is only the base for references
        schema = {keyword: value for keyword, value in schema.items() if keyword not in ("$id", "id")}
    for keyword, value in strings_in(schema):
        if (keyword in REFERENCES and not value.startswith("#")) or (
            keyword == "$schema" and not DIALECT.fullmatch(value)
        ):
            raise Refused(tr(EXTERNAL, path=path, keyword=keyword))
    return json.dumps(schema).encode()


def strings_in(value: Any) -> Iterator[tuple[str, str]]:
    """Yield every field that has a string value, at any depth."""
    for key, inner in value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ():
        if isinstance(inner, str):
            yield str(key), inner
        else:
            yield from strings_in(inner)
