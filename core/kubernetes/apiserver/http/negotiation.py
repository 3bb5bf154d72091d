"""Negotiates the format of a response from the `Accept` header and the `pretty` parameter.

JSON or YAML, and besides the object itself its views `Table` and `PartialObjectMetadata(List)`. A client that accepts
protobuf only is refused with 406; those that list it before JSON get JSON. Reference: apiserver
`pkg/endpoints/handlers/negotiation`.
"""

from dataclasses import dataclass

from core.lib.kube.errors import NotAcceptable
from core.lib.kube.remembering import remembered
from core.lib.kube.user_agents import AgentRule

JSON, YAML = "application/json", "application/yaml"
MEDIA_TYPES = {JSON: JSON, YAML: YAML, "*/*": JSON, "application/*": JSON, "": JSON}
UNACCEPTABLE = f"406: Not Acceptable\n\nAvailable representations: {JSON}, {YAML}"

ACCEPT_MAX = 1024  # characters of a header whose meaning is remembered

META = "meta.k8s.io"
META_VERSIONS = ("v1", "v1beta1")
TABLE = "Table"
VIEWS = (TABLE, "PartialObjectMetadata", "PartialObjectMetadataList")
DISCOVERY = "apidiscovery.k8s.io"
DISCOVERY_VERSIONS = ("v2",)
DISCOVERY_VIEW = "APIGroupDiscoveryList"


@dataclass(frozen=True, slots=True)
class Form:
    """A negotiated response format: a media type and, optionally, a `view` such as Table with its `version`."""

    media_type: str = JSON
    view: str = ""
    version: str = ""


@remembered(512, ACCEPT_MAX)
def negotiate(accept: str, *, has_tables: bool = True) -> Form:
    """Return the supported format that an Accept header prefers. Raises NotAcceptable.

    `has_tables` is false for resources that are never stored, such as reviews, which have no Table view.
    """
    clauses = [_clause(text) for text in accept.split(",")]
    for media_type, parameters in sorted(clauses, key=lambda clause: -_weight(clause[1])):
        form = _form(media_type, parameters)
        if form is not None and _weight(parameters) > 0 and (has_tables or form.view != TABLE):
            return form
    raise NotAcceptable(UNACCEPTABLE)


def _clause(text: str) -> tuple[str, dict[str, str]]:
    media_type, *rest = text.split(";")
    parameters = {}
    for part in rest:
        name, _, value = part.partition("=")
        parameters[name.strip().lower()] = value.strip().strip('"')
    return media_type.strip().lower(), parameters


def _weight(parameters: dict[str, str]) -> float:
    try:
        return float(parameters.get("q", "1"))
    except ValueError:
        return 0.0


def _form(media_type: str, parameters: dict[str, str]) -> Form | None:
    media = MEDIA_TYPES.get(media_type)
    if media is None:
        return None
    view, group, version = parameters.get("as", ""), parameters.get("g", ""), parameters.get("v", "")
    if not view:
        return Form(media)
    if view in VIEWS and group == META and version in META_VERSIONS:
        return Form(media, view, version)
    if view == DISCOVERY_VIEW and group == DISCOVERY and version in DISCOVERY_VERSIONS:
        return Form(media, view, version)
    return None


def is_pretty(asked: list[str] | None, user_agent: str) -> bool:
    """Return whether to indent JSON: as the `pretty` parameter says, or else depending on the user agent."""
    if asked and asked[0]:
        return asked[0].lower() not in ("0", "f", "false")
    return AgentRule.INDENT_JSON.applies_to(user_agent)
