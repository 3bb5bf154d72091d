"""Adds advice to the errors of the YAML parser and the API server. Only the editor shows it, never kubectl."""

import re

from core.lib.apimachinery.yamlstream import EMPTY
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.language import marked, tr
from core.terminal.kubectl.manifest.documents import UNKNOWN_KIND, LineError, parse

QUOTE = marked('Put quotes around a value that starts with a symbol such as *, &, @ or a brace, or that contains ": ".')
COLON = marked('Check that each key on this line and the one above ends with a colon and a space, as in "name: web".')
DASH = marked('Put a space after the dash of each list item, as in "- name: web".')
CLOSE_QUOTE = marked("Close the quote that opens on this line or above it.")
CLOSE_BRACKET = marked(
    "Close each bracket or brace and separate its items with commas, or quote the value if it is text."
)
INDENT = marked("Check the indentation here and above: use spaces, and start an object's fields in the same column.")
RECREATE = marked("To make this change, you must delete the object first and then create it again.")
API_VERSION = marked("For the kind {kind}, set apiVersion to {version}.")

NO_MATCHES = re.compile(UNKNOWN_KIND.format(kind=r"(\w+)", version=".*"))
COLUMNS_MAX = 200
STRUCTURE = r"^(mapping \w+ are not allowed|block sequence entries|(did|could) not find expected|found a tab)"
ADVICE = (
    # A pattern for the message, one for its line or the line above, and the advice. The first match applies.
    (
        r"is immutable|updates may not change|updates to \w+ spec|may not change once set|cannot change roleRef",
        "",
        RECREATE,
    ),
    (r"^found character that cannot start", r"^ *\t", INDENT),
    (
        r"^(did not find expected alphabetic|found character that cannot start|anchors, aliases)",
        "",
        QUOTE,
    ),
    (r"^found unexpected (end of stream|document indicator)", "", CLOSE_QUOTE),
    (STRUCTURE, r"""^[^"'#]*(?<!\w)("[^"]*|'[^']*)$""", CLOSE_QUOTE),
    (r"^did not find expected (',' or|node content)", "", CLOSE_BRACKET),
    (STRUCTURE, r"^ *-\w", DASH),
    (r"^could not find expected ':'", "", COLON),
    (r"^mapping values", r"^(?!.*:(\s|$))", COLON),
    (
        f"{STRUCTURE}|key must be a scalar",
        r"""^[^#:]*: +([*&]|- |\{\{|\{.*\} *\w|[^\s"'{\[#][^#]*:(\s|$))""",
        QUOTE,
    ),
    (STRUCTURE, "", INDENT),
)


def with_advice(text: str, fault: LineError, registry: Registry = BUILT_IN) -> LineError:
    """Append a sentence on how to correct an error in the manifest `text`, if the error is a common one."""
    unknown = NO_MATCHES.fullmatch(fault.message)
    if unknown and (row := next((each for each in registry.by_name.values() if each.kind == unknown[1]), None)):
        places = (each.spot.line_of("apiVersion") for each in parse(text)[0] if each.unknown_kind == fault)
        sentence = tr(API_VERSION, kind=row.kind, version=row.api_version)
        return LineError(next(places, fault.line), f"{fault.message}. {sentence}")
    for message, pattern, advice in ADVICE:
        if re.search(message, fault.message):
            lines = [line[:COLUMNS_MAX] for line in text.split("\n")[: fault.line] if not EMPTY.match(line)]
            if any(re.search(pattern, line) for line in lines[-2:]):
                return LineError(fault.line, f"{fault.message.rstrip('.')}. {tr(advice)}")
    return fault
