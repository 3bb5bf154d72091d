"""Workbooks, encodings and incomplete rows in a roster."""

import io
import zipfile

import openpyxl
import pytest

from core.classroom.roster_file import parse_roster
from core.labs.authoring.uploads import zipped

SHEET = "xl/worksheets/sheet1.xml"


def students(file):
    assert not file.problems
    return [(entry.student_id, entry.name) for entry in file.entries]


def workbook():
    book, file = openpyxl.Workbook(), io.BytesIO()
    for row in (["Cloud"], [], ["Student ID", "Name"], [7, "Łoś, Ada", "late"], [123456789012, "Bob"]):
        book.active.append(row)
    book.active["A4"].number_format = "000"
    book.save(file)
    return file


def test_a_workbook_keeps_its_ids():
    assert students(parse_roster(workbook().getvalue())) == [("007", "Ada Łoś"), ("123456789012", "Bob")]


@pytest.mark.parametrize(
    ("damage", "message"),
    [
        (lambda xml: xml + b" " * (9 << 20), "too large"),
        (lambda xml: xml.replace(b'<row r="5"', b'<row r="999999999"'), "too large"),
        (lambda xml: b'<!DOCTYPE a [<!ENTITY b "c">]>' + xml, "cannot be read"),
        (lambda xml: xml[:-200], "cannot be read"),
    ],
)
def test_a_hostile_workbook_is_refused(damage, message):
    with zipfile.ZipFile(workbook()) as archive:
        files = {name: archive.read(name) for name in archive.namelist()}
    assert message in parse_roster(zipped(files | {SHEET: damage(files[SHEET])})).problems[0].message


@pytest.mark.parametrize(
    ("encoding", "name"), [("cp1250", "Łoś"), ("cp1251", "Ада"), ("cp1254", "Çağla"), ("gb18030", "王芳")]
)
def test_the_reader_chooses_the_encoding(encoding, name):
    assert students(parse_roster(f"ID,Name\n1,{name}".encode(encoding), encoding=encoding)) == [("1", name)]


def test_missing_ids_and_dropped_students_give_notices():
    file = parse_roster(b"ID number,Name,Email,Status\n1,Ada,,\n,Bob,b@example.com,\n3,Cy,,Dropped\n4,Di,,Waitlisted")
    assert students(file) == [("1", "Ada"), ("b@example.com", "Bob")]
    assert [notice.row for notice in file.notices] == [3, 4, 5]
