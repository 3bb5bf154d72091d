"""The checks that kubectl makes on a file before it sends any of its objects. Reference: cli-runtime `pkg/resource`."""

from collections.abc import Iterator

from core.kubernetes.apiserver.verbs.decoding import without_nulls
from core.lib.apimachinery.mismatch import Mismatch, walk
from core.lib.apimachinery.structural.extensions import OBJECT_META
from core.lib.apimachinery.templates.govalues import go_json
from core.lib.kube.objects import Obj
from core.lib.language import tr
from core.terminal.kubectl.manifest.documents import Parsed, parse

NOT_VALID = (
    'error: error validating "{path}": error validating data: {why}; if you choose to ignore these errors, turn validation'
    " off with --validate=false"
)
NOT_DECODED = 'error: unable to decode "{path}": {why}'


def decode_file(path: str, text: str, *, validates: bool) -> Iterator[Parsed | str]:
    """Yield the objects of a file, and an error message for each other document.

    A syntax error or a failed validation ends the file. kubectl still uses the objects before it, and the other files.
    """
    parsed, faults = parse(text, needs_kind=False, ends_lines=True)
    for each in parsed:
        if faults and each.spot.line > faults[0].line:
            break
        if validates and (why := _validation_error(each.obj)):
            yield NOT_VALID.format(path=path, why=why)
            return
        why = _decoding_error(each.obj)
        yield NOT_DECODED.format(path=path, why=why) if why else each
    for line, message in faults:
        yield f"error: error parsing {path}: {tr('line {line}: {message}', line=line, message=message)}"


def _validation_error(obj: Obj) -> str:
    errors = [
        f"{field} not set" if obj.get(field) is None else f"{field} isn't string type"
        for field in ("apiVersion", "kind")
        if not isinstance(obj.get(field), str)
    ]
    return f"[{', '.join(errors)}]" if len(errors) > 1 else "".join(errors)


def _decoding_error(obj: Obj) -> str:
    if not obj.get("kind"):
        return f"Object 'Kind' is missing in '{go_json(obj)}'"
    if obj.get("metadata") is not None:
        try:
            walk(without_nulls(obj["metadata"]), OBJECT_META, "metadata", "metadataOnlyObject", [])
        except Mismatch as error:
            return error.why
    return ""
