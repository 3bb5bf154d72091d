"""Headers that would make `tarfile` loop or exhaust memory are refused."""

import tarfile
from itertools import islice

import pytest

from core.simulator.engine.tar_archives import tar_members

pytestmark = pytest.mark.quick

END = bytes(1024)


def header(name="a", size=0, fields=None):
    member = tarfile.TarInfo(name)
    member.size, member.pax_headers = size, fields or {}
    return member.tobuf(tarfile.PAX_FORMAT if fields else tarfile.GNU_FORMAT)


def test_long_names_and_contents():
    data = header("a" * 900, 512) + b"1" * 512 + header("ä", fields={"comment": "b"}) + END
    assert [(member.name, content) for member, content in tar_members(data)] == [("a" * 900, b"1" * 512), ("ä", b"")]


BAD_HEADERS = {
    "negative size": header(size=-512),
    "large header": header(fields={"comment": "a" * 20_000}),
    "long number": header(fields={"comment": "1" * 400}),
    "many global fields": tarfile.TarInfo.create_pax_global_header({f"k{n}": "" for n in range(100)}) + header(),
}


@pytest.mark.parametrize("kind", BAD_HEADERS)
def test_a_bad_header(kind):
    with pytest.raises(tarfile.TarError):
        list(islice(tar_members(BAD_HEADERS[kind] + END), 10))
