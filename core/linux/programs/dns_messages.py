"""The DNS messages that resolvers and the cluster's name servers exchange.

A message is one line of text instead of the binary format. A question is `TYPE NAME`, and a response is a JSON array.
"""

import re
from typing import NamedTuple

import orjson

from core.lib.kube.remembering import remembered

PORT = 53
NOERROR, NXDOMAIN, SERVFAIL, FORMERR = "NOERROR", "NXDOMAIN", "SERVFAIL", "FORMERR"
QUESTIONS_MAX = 40  # that a server answers at once; a search list has at most 32 domains
REVERSE_ZONE = "in-addr.arpa"
WILDCARD_NAME = re.compile(r"(?:^|[.-])([0-9]{1,3}([.-])[0-9]{1,3}\2[0-9]{1,3}\2[0-9]{1,3})\.(?:nip|sslip)\.io$")


class Record(NamedTuple):
    """A resource record. `name` has no final dot, and `data` is written as in a zone file."""

    name: str
    type: str
    data: str
    ttl: int = 30


class Response(NamedTuple):
    """`needs_internet`: a real cluster would have asked a server on the internet."""

    code: str
    answers: tuple[Record, ...] = ()
    authority: tuple[Record, ...] = ()
    additional: tuple[Record, ...] = ()
    needs_internet: bool = False

    def data(self, type: str) -> list[str]:
        """Return the data of the answers of one type."""
        return [record.data for record in self.answers if record.type == type]

    def encode(self) -> str:
        """Return the response as it is sent."""
        return orjson.dumps(self, default=list).decode() + "\n"


def encode_question(type: str, name: str) -> str:
    """Return a question as it is sent."""
    return f"{type} {name}\n"


def decode_question(line: str) -> tuple[str, str]:
    """Return the type and the name. Names are not case-sensitive."""
    type, _, name = line.partition(" ")
    return type, name.lower().removesuffix(".")


@remembered(256, longest=1024)
def decode_response(line: str) -> Response | None:
    """Return a response, or None if the line is something else."""
    try:
        code, *sections, needs_internet = orjson.loads(line)
        answers, authority, additional = (
            tuple(Record(str(name), str(type), str(data), int(ttl)) for name, type, data, ttl in section)
            for section in sections
        )
    except ValueError, TypeError:
        return None
    return Response(str(code), answers, authority, additional, bool(needs_internet))


def reverse_name(address: str) -> str:
    """Return the name of an address's PTR record."""
    return ".".join([*reversed(address.split(".")), REVERSE_ZONE])


@remembered(512)
def is_address(text: str) -> bool:
    """Return whether `text` is an IPv4 address in its usual form."""
    parts = text.split(".") if text.isascii() and len(text) < 16 else []
    return len(parts) == 4 and all(each.isdecimal() and int(each) < 256 and str(int(each)) == each for each in parts)


def embedded_address(name: str) -> str:
    """Return the address in a name such as `shop.10.0.0.1.nip.io`, as that public service does, or nothing."""
    found = WILDCARD_NAME.search(name)
    address = found[1].replace("-", ".") if found else ""
    return address if is_address(address) else ""
