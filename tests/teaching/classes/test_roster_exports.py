"""Workbooks, encodings and incomplete rows in a roster."""

import io
import zipfile

import openpyxl
import pytest

from core.teaching.authoring.uploads import zipped
from core.teaching.classes.enrollment.roster_file import parse_roster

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


def roster_with(stored, number_format, *, is_hidden=False):
    """Read a workbook whose first ID has this text in the XML."""
    book, saved, file = openpyxl.Workbook(), io.BytesIO(), io.BytesIO()
    book.active = sheet = book.create_sheet()
    for row in (["Student ID", "Name"], [987654321, "Ada"], [2, "Bob"]):
        sheet.append(row)
    sheet["A2"].number_format = number_format
    sheet.row_dimensions[2].hidden = is_hidden
    book.save(saved)
    with zipfile.ZipFile(saved) as source, zipfile.ZipFile(file, "w") as target:
        for name in source.namelist():
            target.writestr(name, source.read(name).replace(b"987654321", stored.encode()))
    return parse_roster(file.getvalue())


@pytest.mark.parametrize("stored", ["4321", "4321.0", "4.321E3"])
@pytest.mark.parametrize(
    ("number_format", "shown"),
    [
        *((each, "4321") for each in ("General", "@", "0", "00", "0.00", "#,##0", "######", "0_ ", "0.00E+00")),
        ("0000000", "0004321"),
        ("0000000;@", "0004321"),
        ("[$-407]#00000", "04321"),
        ('"S"000000', "S004321"),
        (r"\S000000", "S004321"),
        ('"20;"00000"x"', "20;04321x"),
        ('"S"General', "S4321"),
        (r"000\-00-0000", "000-00-4321"),
    ],
)
def test_a_workbook_gives_the_id_that_its_cell_shows(stored, number_format, shown):
    roster = roster_with(stored, number_format)
    assert students(roster)[0] == (shown, "Ada")
    assert [each for each in roster.notices if each.row] == []


def test_a_hidden_row_and_an_unknown_format_get_a_notice():
    for roster in (roster_with("4321", "0", is_hidden=True), roster_with("4321", "[<100]000;000000")):
        assert students(roster)[0] == ("4321", "Ada")
        assert [each.row for each in roster.notices if each.row] == [2]


@pytest.mark.parametrize(
    ("value", "number_format", "has_notice"),
    [
        (45352, "yyyy-mm", True),
        (12.1, "00.000", True),
        (80, "[$S]0000", True),
        ("77", '"S"@', True),
        ("77", '0;0;0;"S"@', True),
        ("77", "@", False),
        ("77", "000000", False),
        ("77", "0_);(0);0_);_(@_)", False),
    ],
)
def test_an_id_that_its_cell_shows_differently_gets_a_notice(value, number_format, has_notice):
    book, file = openpyxl.Workbook(), io.BytesIO()
    book.active.append(["Student ID", "Name"])
    book.active.append([value, "Ada"])
    book.active["A2"].number_format = number_format
    book.save(file)
    assert [each.row for each in parse_roster(file.getvalue()).notices] == [2] * has_notice
