"""A variable that misses the other end's value only by whitespace or by a second base64 encoding."""

from core.analysis.references.names import SECRETS
from core.analysis.why.answer import Clause
from core.analysis.why.corrections.derived import Derivation, Derived, repair_between
from core.analysis.why.databases import Running
from core.analysis.why.mismatches import with_correction, wrong_field
from core.analysis.why.view import View
from core.lib.language import marked, tr

LINE_BREAK = marked("On {server}, the value of {name} ends with a line break")
SPACE = marked("On {server}, the value of {name} has a space at its start or end")
ENCODED = marked("On {server}, the value of {name} is still in base64 when the container reads it")
OTHERWISE_EQUAL = marked("Apart from that, the client and the server have the same value")
TRIM_SECRET = marked("Encode the value again with echo -n and without spaces, and then restart the Pods.")
TRIM = marked("Remove the whitespace from the value, and then restart the Pods.")
DECODE = marked("Use base64 only in the data of a Secret, and only once. Then restart the Pods.")
INITIALIZE = marked("The server reads the new value only while its data directory is empty.")


def badly_encoded(view: View, owner: Running, name: str, meant: str) -> Clause | None:
    """Return the clause for a variable whose value would be `meant` if it had been written correctly."""
    variable, written = owner.environment.last(name), owner.values.get(name, "")
    derivation = repair_between(written, meant) if variable and meant else None
    if variable is None or derivation is None:
        return None
    field = variable.key or variable.field._replace(path=(*variable.field.path, "value"))
    if derivation == Derivation.DECODE:
        fault, advice = ENCODED, tr(DECODE)
    else:
        fault = LINE_BREAK if written.endswith(("\n", "\r")) else SPACE
        advice = tr(TRIM_SECRET if field.resource == SECRETS else TRIM)
    if owner.is_database:
        advice += f" {tr(INITIALIZE)}"
    text = f"{tr(fault, server=owner.name, name=name)}. {tr(OTHERWISE_EQUAL)}"
    clause = wrong_field(view, text, advice, field._replace(value=name), variable.field)
    return with_correction(clause, field, Derived(field, derivation))
