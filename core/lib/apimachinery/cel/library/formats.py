"""Kubernetes' library for named string formats, such as `format.dns1123Label()`."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from core.lib.apimachinery import formats
from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.functions import declare, regex_cost
from core.lib.apimachinery.cel.library.network import parse_url
from core.lib.apimachinery.cel.library.quantities import succeeds
from core.lib.apimachinery.cel.library.times import parse_timestamp
from core.lib.apimachinery.cel.values import NONE, Opaque, Optional
from core.lib.apimachinery.steps import spend

FORMAT = "kubernetes.NamedFormat"
UUID = re.compile(r"[0-9a-f]{8}(?:-?[0-9a-f]{4}){3}-?[0-9a-f]{12}", re.IGNORECASE | re.ASCII)
BASE64 = re.compile(r"(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{4})")

Check = Callable[[str], str | None]


@dataclass(frozen=True)
class Format(Opaque):
    """`check` returns what is wrong with a string. `pattern_length` determines the cost."""

    type_name = FORMAT
    check: Check
    pattern_length: int


def _prefix(check: Check) -> Check:
    return lambda text: check(text[:-2] + "a" if len(text) > 1 and text.endswith("-") else text)


def _unless(is_valid: Callable[[str], object], message: str) -> Check:
    return lambda text: None if is_valid(text) else message


def _uri(text: str) -> str | None:
    try:
        parse_url(text)
    except EvaluationError as error:
        return str(error).partition(": ")[2]
    return None


def _validate(format_: Format, text: str) -> Optional:
    spend(10 + len(text))
    problem = format_.check(text)
    return NONE if problem is None else Optional([problem])


def _named(name: str) -> Optional:
    return Optional(FORMATS[name]) if name in FORMATS else NONE


FORMATS = {
    "dns1123Label": Format(formats.dns_label, 30),
    "dns1123Subdomain": Format(formats.dns_subdomain, 60),
    "dns1035Label": Format(formats.dns_1035_label, 30),
    "qualifiedName": Format(formats.qualified_name, 60),
    "dns1123LabelPrefix": Format(_prefix(formats.dns_label), 30),
    "dns1123SubdomainPrefix": Format(_prefix(formats.dns_subdomain), 60),
    "dns1035LabelPrefix": Format(_prefix(formats.dns_1035_label), 30),
    "labelValue": Format(formats.label_value, 40),
    "uri": Format(_uri, 1103),
    "uuid": Format(_unless(UUID.fullmatch, "does not match the UUID format"), 70),
    "byte": Format(_unless(BASE64.fullmatch, "invalid base64"), 84),
    "date": Format(_unless(succeeds(lambda text: parse_timestamp(f"{text}T00:00:00Z")), "invalid date"), 71),
    "datetime": Format(_unless(succeeds(parse_timestamp), "invalid datetime"), 71),
}

for _name in FORMATS:
    declare(f"format.{_name}", f"-> {FORMAT}", partial(FORMATS.get, _name))
declare("format.named", f"string -> optional({FORMAT})", _named)
declare(
    ".validate",
    f"{FORMAT}, string -> optional(list(string))",
    _validate,
    lambda format_, text: regex_cost(len(text), format_.pattern_length),
)
