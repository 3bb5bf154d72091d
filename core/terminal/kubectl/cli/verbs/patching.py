"""`kubectl patch`: sends a partial update for the API server to merge."""

from core.lib.apimachinery.templates.govalues import quote
from core.lib.kube.customresources import CustomResource
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import PatchType
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output
from core.terminal.kubectl.cli.output import report, send_patch
from core.terminal.kubectl.manifest.documents import decode_document
from core.terminal.kubectl.target import Target

NO_PATCH = "error: must specify --patch or --patch-file containing the contents of the patch"
NO_TYPE = 'error: --type must be one of [json merge strategic], not "{type}"'
NOT_STRATEGIC = (
    "error: application/strategic-merge-patch+json is not supported by {version}, Kind={kind}: the body of the request "
    "was in an unknown format - accepted media types include: application/json-patch+json, "
    "application/merge-patch+json, application/apply-patch+yaml"
)
TYPES = {"json": PatchType.JSON, "merge": PatchType.MERGE, "strategic": PatchType.STRATEGIC}


def patch(call: Invocation) -> Output:
    """Patch each object with the JSON or YAML of `-p`."""
    text, kind = call.command.value("patch"), call.command.value("type", "strategic")
    if not text:
        raise Failed(NO_PATCH)
    if kind not in TYPES:
        raise Failed(NO_TYPE.format(type=kind))
    try:
        body = decode_document(text)
    except ApiError as error:
        raise Failed(f"error: unable to parse {quote(text)}: {error.message}") from None

    def patch_one(call: Invocation, target: Target) -> Output:
        before = call.get(target)
        if (
            kind == "strategic"
            and isinstance(target.row, CustomResource)
            and call.command.value("subresource") != "scale"
        ):
            raise Failed(NOT_STRATEGIC.format(version=target.row.api_version, kind=target.row.kind))
        after = send_patch(call, target, before, body, TYPES[kind])
        yield report(call, after, "patched (no change)" if after == before else "patched", has_suffix=False)

    yield from call.for_each(patch_one)
