"""The rules for an address as a tree, each way as wide as it is likely."""

import pytest

from core.linux.network.chains import Way, ways
from core.linux.network.dump import parse
from core.linux.network.rules import Table

pytestmark = pytest.mark.quick

RULES = """*nat
:KUBE-SERVICES - [0:0]
:KUBE-MARK-MASQ - [0:0]
:KUBE-SVC-WEB - [0:0]
:KUBE-SVC-OTHER - [0:0]
:KUBE-SEP-A - [0:0]
:KUBE-SEP-B - [0:0]
:KUBE-SEP-C - [0:0]
-A KUBE-MARK-MASQ -j MARK --set-xmark 0x4000/0x4000
-A KUBE-SERVICES -d 10.96.0.7/32 -p tcp -m tcp --dport 80 -j KUBE-SVC-WEB
-A KUBE-SERVICES -d 10.96.0.8/32 -p tcp -m tcp --dport 80 -j KUBE-SVC-OTHER
-A KUBE-SVC-WEB ! -s 10.244.0.0/16 -d 10.96.0.7/32 -j KUBE-MARK-MASQ
{first}-A KUBE-SVC-WEB -m statistic --mode random --probability 0.33333333349 -j KUBE-SEP-A
-A KUBE-SVC-WEB -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-B
-A KUBE-SVC-WEB -j KUBE-SEP-C
-A KUBE-SVC-OTHER -j KUBE-SEP-C
-A KUBE-SEP-A -s 10.244.1.2/32 -j KUBE-MARK-MASQ
-A KUBE-SEP-A -p tcp -m tcp -j DNAT --to-destination 10.244.1.2:80
-A KUBE-SEP-B -p tcp -m tcp -j DNAT --to-destination 10.244.2.2:80
-A KUBE-SEP-C -p tcp -m tcp -j DNAT --to-destination 10.244.3.2:80
COMMIT
"""
STICKY = (
    "-A KUBE-SVC-WEB -m recent --rcheck --seconds 60 --reap --name A --mask 255.255.255.255 --rsource -j KUBE-SEP-A\n"
)


def service(first: str = "") -> Way:
    table: Table = parse(RULES.format(first=first))["nat"]
    (found,) = ways(table, "KUBE-SERVICES", lambda rule: " 10.96.0.7/32 " in rule.text)
    return found


def test_each_endpoint_gets_the_same_share_though_the_dice_differ() -> None:
    assert [way.chain for way in service().below] == ["KUBE-SEP-A", "KUBE-SEP-B", "KUBE-SEP-C"]
    assert [round(way.share or 0, 3) for way in service().below] == [0.333, 0.333, 0.333]
    assert [round(way.before, 3) for way in service().below] == [0, 0.333, 0.667]


def test_what_only_marks_a_packet_is_no_way() -> None:
    assert {way.chain for way in service().every()}.isdisjoint({"KUBE-MARK-MASQ"})


def test_a_way_ends_where_the_packet_gets_its_address() -> None:
    ends = [way.end for way in service().every() if way.end]
    assert ends == ["DNAT 10.244.1.2:80", "DNAT 10.244.2.2:80", "DNAT 10.244.3.2:80"]


def test_who_was_here_lately_takes_no_share_of_the_others() -> None:
    sticky, *others = service(first=STICKY).below
    assert sticky.share is None
    assert [round(way.share or 0, 3) for way in others] == [0.333, 0.333, 0.333]
