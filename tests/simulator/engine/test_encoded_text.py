"""The search for secrets changes nothing else, and its work is limited."""

import base64
import gzip
import io
import random
import tarfile

from core.linux.programs.etcdctl import snapshot_file
from core.models.fields import dump_json, load_json
from core.simulator.engine.history import encoded_text
from core.simulator.engine.history.encoded_text import GZIP, SNAPSHOT, Rewriter

SECRET, OTHER = "Secret" * 8, "Public" * 8


def rewriter():
    return Rewriter(lambda word: word.replace(SECRET, OTHER), bytes)


def test_only_the_secret_changes():
    chance = random.Random(1)
    packed = gzip.compress(b"Text" * 30, mtime=0).decode("latin-1")
    pieces = [
        GZIP,
        f"{SNAPSHOT}{{}}\n",
        packed,
        packed[:20],
        "Ab" * 23,
        "H4sI" * 12,
        f" {SECRET} ",
        *'\n\r\\"=.-n \0\x1a€',
    ]
    for _ in range(2000):
        text = "".join(chance.choices(pieces, k=12))
        assert load_json(rewriter().in_json(dump_json([text]))) == [text.replace(SECRET, OTHER)]


def test_the_search_stops_at_its_limit(monkeypatch):
    monkeypatch.setattr(encoded_text, "DECODED_MAX", 100_000)
    bomb = base64.b64encode(gzip.compress(bytes(1 << 20))).decode()
    for values in ([bomb], [f"{OTHER}{number}" for number in range(1000)]):
        limited = rewriter()
        assert load_json(limited.in_json(dump_json([SECRET, *values, SECRET]))) == [OTHER, *values, OTHER]
        assert limited.is_exhausted


def test_one_large_archive_does_not_end_the_search_in_other_text(monkeypatch):
    monkeypatch.setattr(encoded_text, "DECODED_MAX", 100_000)
    large = gzip.compress(bytes(1 << 20)).decode("latin-1")
    assert load_json(rewriter().in_json(dump_json([large, SECRET]))) == [large, OTHER]


def test_a_stored_archive_stays_valid_when_its_files_change_their_size():
    for size in range(0, 600, 7):
        noise, archive = random.Random(size).randbytes(size), io.BytesIO()
        packed = gzip.compress(noise + f" {SECRET}".encode(), 0)
        with tarfile.open(fileobj=archive, mode="w") as tar:
            for name in "ab":
                member = tarfile.TarInfo(name)
                member.size = len(packed)
                tar.addfile(member, io.BytesIO(packed))
        with tarfile.open(fileobj=io.BytesIO(rewritten_file(archive.getvalue()))) as tar:
            files = [rewritten_file(packed), *(tar.extractfile(name).read() for name in "ab")]
        assert {gzip.decompress(each) for each in files} == {noise + f" {OTHER}".encode()}


def test_a_stored_snapshot_stays_valid_if_its_hash_ends_in_nul():
    files = (snapshot_file.encode(snapshot_file.Snapshot(number, {"/key": f'"{SECRET}"'})) for number in range(1, 9999))
    new = rewritten_file(next(each for each in files if each.endswith(b"\0")))
    snapshot_file.check_hash(new)
    assert snapshot_file.decode(new).values == {"/key": f'"{OTHER}"'}


def rewritten_file(content):
    """An inode stores only the number of its trailing NUL bytes."""
    stored = content.rstrip(b"\0").decode("latin-1")
    return load_json(rewriter().in_json(dump_json(stored))).encode("latin-1") + content[len(stored) :]
