"""Applies injected DNS errors and random answers to the questions of one lookup."""

import random
from collections.abc import Sequence

from core.lib.impairments import Links
from core.lib.impairments.impairment import either
from core.lib.impairments.kinds.dns_random import RANDOM_PREFIX
from core.lib.impairments.links import Active, combined
from core.linux.network import dns
from core.linux.network.objects import Objects
from core.linux.programs.dns_messages import NOERROR, QUESTIONS_MAX, SERVFAIL, Record, Response, decode_question

RANDOM_TTL = 10


def faults_of_queried_services(links: Links, data: str) -> list[Active]:
    """Return the faults of the Services whose names a client asks for."""
    services = dict.fromkeys(dns.service_named(name) for _, name in _questions(data))
    return [fault for service in services for fault in links.faults_at(f"service/{service}")]


def injected_responses(faults: Sequence[Active], data: str, objects: Objects | None, draw: random.Random) -> str:
    """Return the responses that replace those of the name server, or an empty string.

    The questions follow the client's search list. The client takes the first answer, so a fault can miss it.
    """
    questions, chance = _questions(data), draw.random()
    injected = [_injected(faults, *question, chance, draw) for question in questions]
    if not any(injected):
        return ""
    responses = [
        each or (dns.answer(objects, *question) if objects else Response(SERVFAIL))
        for each, question in zip(injected, questions, strict=True)
    ]
    first = next((index for index, each in enumerate(responses) if each.answers), None)
    if first is not None and injected[first] is None:
        return ""
    return "".join(each.encode() for each in responses)


def _questions(data: str) -> list[tuple[str, str]]:
    return [decode_question(line) for line in data.split("\n", QUESTIONS_MAX)[:-1]]


def _injected(faults: Sequence[Active], type: str, name: str, chance: float, draw: random.Random) -> Response | None:
    link = combined(fault for fault in faults if fault.settings.matches_name(name))
    if chance < link.dns_errors:
        return Response(SERVFAIL)
    if not link.dns_random or chance >= either(link.dns_errors, link.dns_random):
        return None
    if type != "A":
        return Response(NOERROR if type == "AAAA" else SERVFAIL)
    address = f"{RANDOM_PREFIX}{draw.getrandbits(8)}.{draw.getrandbits(8)}"
    return Response(NOERROR, (Record(name, type, address, RANDOM_TTL),))
