"""The formats and IDs of etcdctl. The expected values are what etcd 3.4.23 printed."""

import pytest

from core.lib.kube.etcd import cluster_id, member_id
from core.linux.programs.etcdctl.output import human_bytes, table

pytestmark = pytest.mark.quick


def test_ids_are_those_of_etcd():
    members = [member_id(f"http://127.0.0.1:4380{number}") for number in (1, 2, 3)]

    assert members == ["4cbe697a30dfbe95", "370ee9f3e5e404a1", "3f33512cc3fc4028"]
    assert cluster_id(members) == "cc351eb851f33287"


@pytest.mark.parametrize(("size", "text"), [(20480, "20 kB"), (1_228_800, "1.2 MB"), (2 << 30, "2.1 GB")])
def test_sizes_have_decimal_units(size, text):
    assert human_bytes(size) == text


def test_a_table_centers_its_header_and_wraps_long_cells():
    assert table(("db size", "ID", "errors"), [("1.2 MB", "4cbe6", "memberID:5529973365984444053 alarm:NOSPACE ")]) == [
        "+---------+-------+--------------------------------+",
        "| DB SIZE |  ID   |             ERRORS             |",
        "+---------+-------+--------------------------------+",
        "|  1.2 MB | 4cbe6 |   memberID:5529973365984444053 |",
        "|         |       |                 alarm:NOSPACE  |",
        "+---------+-------+--------------------------------+",
    ]
