"""Names the cluster makes up: hashes, suffixes."""

from random import Random
from uuid import UUID

import pytest

from core.lib.apimachinery import formats
from core.lib.kube.names import ALPHABET, fnv32a, generated, safe_encode, template_hash, uid

pytestmark = pytest.mark.quick


def test_hash_is_fnv_1a() -> None:
    assert fnv32a(b"") == 0x811C9DC5
    assert fnv32a(b"a") == 0xE40C292C
    assert fnv32a(b"foobar") == 0xBF9CF968


def test_template_hash_depends_on_content_only() -> None:
    assert template_hash({"a": 1, "b": 2}) == template_hash({"b": 2, "a": 1})
    assert (
        len({template_hash({"a": 1}), template_hash({"a": 2}), template_hash({"a": 1}, 0), template_hash({"a": 1}, 1)})
        == 4
    )


def test_encoding_uses_the_safe_alphabet() -> None:
    assert safe_encode("1234567890") == "56789bcdf4"
    assert set(safe_encode("any text")) <= set(ALPHABET)


def test_generated_names_stay_labels() -> None:
    name = generated("x" * 80, Random(1))
    assert len(name) == 63
    assert formats.dns_label(name) is None
    assert generated("web-", Random(7)) == generated("web-", Random(7))


def test_a_uid_is_the_uuid_of_the_same_random_bits() -> None:
    ours, theirs = Random(1), Random(1)
    assert [uid(ours) for _ in range(200)] == [str(UUID(int=theirs.getrandbits(128), version=4)) for _ in range(200)]
