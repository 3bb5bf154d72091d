"""The one filter that decides what is confidential, for everything that leaves a cluster's owner. Pure.

`secrets.py` and `texts.py` collect values, and `names.py` collects the words that an outlet shows anyway.
`ConfidentialValues` finds the values in any text or object, also inside the encodings of `encodings.py`.
docs/internals/confidential.md gives the reasons.

Start with: `values.py`.
"""

from core.lib.confidential.names import names_in_object
from core.lib.confidential.secrets import values_in_entry, values_in_object
from core.lib.confidential.spans import MASK, Span
from core.lib.confidential.texts import values_in_text
from core.lib.confidential.values import ConfidentialValues
from core.lib.confidential.words import Value

__all__ = [
    "MASK",
    "ConfidentialValues",
    "Span",
    "Value",
    "names_in_object",
    "values_in_entry",
    "values_in_object",
    "values_in_text",
]
