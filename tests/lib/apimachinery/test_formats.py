"""Formats of names, numbers and addresses."""

import ipaddress
from random import Random
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from core.lib.apimachinery import formats


@pytest.mark.parametrize(
    ("check", "good", "bad"),
    [
        (formats.dns_subdomain, ["a", "a.b-c", "1.2"], ["", "A", "a_b", "-a", "a.", "x" * 254, "a\n"]),
        (formats.dns_label, ["a", "1-b"], ["", "a.b", "x" * 64, "a\n"]),
        (formats.dns_1035_label, ["a", "a1"], ["1a", ""]),
        (formats.path_segment, ["system:node", "A b"], [".", "..", "a/b", "a%b"]),
        (formats.qualified_name, ["a", "A.b_c", "x.y/Z"], ["", "/a", "a/", "a/b/c", "A/b", "a b", "x" * 64, "é"]),
        (formats.label_value, ["", "a", "A_b.c"], ["-a", "a ", "x" * 64, "é"]),
        (formats.config_key, ["a", ".hidden", "A_b-c"], ["", ".", "..", "..a", "a/b"]),
        (formats.port_name, ["http", "a-1"], ["", "1", "A", "a--b", "-a", "a" * 16]),
        (formats.port_number, [1, 65535], [0, 65536, True, "80", -1]),
        (formats.ip_address, ["10.0.0.1", "::1"], ["10.0.0", "10.0.0.256", "x"]),
        (formats.cidr, ["10.0.0.0/8", "::/0"], ["10.0.0.0", "10.0.0.0/33", ""]),
        (formats.env_name, ["A", "a b", "1-?"], ["a=b", "é", "a\n"]),
        (formats.wildcard_subdomain, ["*.example.com"], ["*", "*.", "a.*.com", "example.com", "*." + "x" * 252]),
        (formats.search_domain, ["example.com", "_tcp.a_b"], ["-a", "a.", "A", "x" * 254]),
        (formats.http_header, ["X-Name"], ["", "a b", "a:"]),
        (formats.sysctl_name, ["net.ipv4.tcp_syncookies", "net/core"], ["", "Net", ".a", "x" * 254]),
        (formats.user_id, [0, 2**31 - 1], [-1, 2**31]),
        (
            formats.special_address,
            ["10.0.0.1", "224.0.1.1", "2001:db8::1"],
            ["0.0.0.0", "127.0.0.1", "fe80::1", "224.0.0.1"],
        ),
        (formats.no_backsteps, ["a/b", "a..b", ""], ["..", "a/../b"]),
    ],
    ids=lambda value: getattr(value, "__name__", None),
)
def test_formats(check: Any, good: list[Any], bad: list[Any]) -> None:
    assert [value for value in good if check(value)] == []
    assert [value for value in bad if not check(value)] == []


@pytest.mark.parametrize(
    ("check", "text", "told"),
    [
        (formats.dns_label, "x" * 64, "must be no more than 63 characters"),
        (formats.path_segment, "..", "may not be '..'"),
        (formats.path_segment, "a/b%", "may not contain '/'"),
        (formats.qualified_name, "", "name part must be non-empty"),
        (formats.qualified_name, "/a", "prefix part must be non-empty"),
        (formats.config_key, "..a", "must not start with '..'"),
        (formats.port_name, "a--b", "must not contain consecutive hyphens"),
        (formats.port_name, "80", "must contain at least one letter (a-z)"),
        (formats.special_address, "::", "may not be unspecified (::)"),
        (formats.special_address, "ff02::1", "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)"),
    ],
)
def test_a_fault_is_told_in_the_real_words(check: Any, text: str, told: str) -> None:
    assert check(text) == told


@given(st.text())
def test_every_check_takes_any_text(text: str) -> None:
    for check in (formats.dns_subdomain, formats.qualified_name, formats.port_name, formats.ip_address, formats.cidr):
        assert check(text) is None or check(text)


def test_the_pattern_for_ipv4_agrees_with_the_standard_library() -> None:
    random = Random(1)
    parts = ["0", "1", "10", "99", "127", "172", "192", "249", "255"] * 4 + ["256", "01", "", "1\n", "٣", "300"]
    for _ in range(2000):
        text = ".".join(random.choices(parts, k=random.choice([3, 4, 4, 4, 5])))
        try:
            address = ipaddress.ip_address(text)
        except ValueError:
            assert formats.ip_address(text) == formats.IP_ADDRESS
        else:
            assert formats.ip_address(text) is None
            assert bool(formats.special_address(text)) == (address.is_loopback or address.is_unspecified)
