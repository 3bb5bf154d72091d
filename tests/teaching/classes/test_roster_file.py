"""A roster imports like a clean one, however it was exported; an ambiguous one names the row and the cause."""

import random

import pytest

from core.teaching.classes.enrollment.roster_file import FILE_MAX, Columns, parse_roster
from core.teaching.classes.enrollment.roster_file.table import COLUMNS_MAX, ROWS_MAX

STUDENTS = [("007", "Ada Lovelace"), ("0815", "Jürgen Groß"), ("4711", "Ada Lovelace")]
CLEAN = "Student ID,Name\n007,Ada Lovelace\n0815,Jürgen Groß\n4711,Ada Lovelace\n"
BODY = CLEAN.partition("\n")[2]


def export(header: str, row: str, end: str = "") -> str:
    parts = ((number, *name.split()) for number, name in STUDENTS)
    return "\n".join([header, *(row.format(id=number, first=first, last=last) for number, first, last in parts), end])


EXPORTS = {
    "clean": CLEAN,
    "Moodle": export(
        '"First name","Last name","ID number",Institution,"Email address"', "{first},{last},{id},,{id}@x.test"
    ),
    "Moodle in German": export("Vorname;Nachname;ID-Nummer;E-Mail-Adresse", "{first};{last};{id};{id}@x.test"),
    "Canvas": export(
        "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (12)\n,,,,,Manual Posting\n    Points Possible,,,,,10.00",
        '"{last}, {first}",9{id},{id},u{id},K8s,',
        '"Student, Test",99,,5f3a,K8s,',
    ),
    "Blackboard": export(
        '"Last Name"\t"First Name"\t"Username"\t"Student ID"\t"Total [Total Pts: 10] |1"',
        '"{last}"\t"{first}"\t"u{id}"\t"{id}"\t""',
        '"Hopper_PreviewUser"\t"Grace"\t"grace_previewuser"\t""\t""',
    ),
    "ILIAS": export("Name;Benutzername;Matrikelnummer;Rolle/Status", "{last}, {first};u{id};{id};Kursmitglied"),
    "Stud.IP": export(
        "Status;Titel;Vorname;Nachname;Nutzernamen;Privatadr;Matrikelnummer\ndozent;Dr.;Grace;Hopper;gh;;",
        'autor;;{first};{last};u{id};"Weg 1\nOrt";{id}',
    ),
    "Name is the last name": export("Nr.;Name;Vorname;Matr.-Nr.", "1;{last};{first};{id}"),
    "Name is the full name": export("Name;First name;ID", "{first} {last};{first};{id}"),
    "sep=": export("sep=;\nID;Name", "{id};{last}, {first}"),
    "formulas": export("NAME,student_id", '{first} {last},="{id}"'),
    "quoted formulas": export("Name,ID", '{first} {last},"=""{id}"""'),
    "apostrophes and spaces": export("Name , ID", " {first}\u00a0 {last} , '{id}"),
    "titles, blank rows and a total": export(
        "Kubernetes, winter\nName:;K8s\n;;\n\nID;Name;;", "{id};{first} {last};;\n", "Total: 3"
    ),
    "two exports in one file": CLEAN + CLEAN,
    "no header": BODY,
    "no header, a title": "Class of 2026\n" + BODY,
    "no header, other order": export("", "{last}, {first};{id}@x.test;{id}"),
    "unknown header": "Matricule,Nom\n" + BODY,
}
ENCODINGS = ("utf-8", "utf-16", "cp1252", "mac_roman", "cp850")


def students_in(text: str, columns: Columns | None = None) -> list[tuple[str, str]]:
    roster = parse_roster(text.encode(), columns)
    assert roster.problems == []
    return [(entry.student_id, entry.name) for entry in roster.entries]


@pytest.mark.parametrize("text", EXPORTS.values(), ids=EXPORTS)
def test_an_export_imports_like_a_clean_file(text):
    for encoding in ENCODINGS:
        for line_end in ("\n", "\r\n", "\r"):
            roster = parse_roster(text.replace("\n", line_end).encode(encoding), encoding=encoding)
            found = [(entry.student_id, entry.name) for entry in roster.entries]
            assert (found, roster.problems) == (STUDENTS, []), (encoding, line_end)


@pytest.mark.parametrize(
    ("text", "student"),
    [
        ("Name\nLovelace, Ada", ("", "Ada Lovelace")),
        ("Ada Lovelace", ("", "Ada Lovelace")),
        ("ID;Name\n1;King, Martin, Jr.", ("1", "Martin King, Jr.")),
        ("ID;Name\n1;Martin King, Jr.", ("1", "Martin King, Jr.")),
        ("ID,First name,Last name\n1,Sukarno,.\n,,", ("1", "Sukarno")),
        ("ID,Name\n1001.0,JOÃO Åsa", ("1001", "JOÃO Åsa")),
        ("ID;Name\n1.234.567;Ada", ("1234567", "Ada")),
        ("Last name,First name,ID\nSum,Li,1\nSum,,1", ("1", "Li Sum")),
        ("ID,Name\n12E3,李明", ("12E3", "李明")),
        ("Name,ID number,Email address\nAda,,ada@x.test", ("ada@x.test", "Ada")),
    ],
)
def test_ids_and_names_are_cleaned(text, student):
    assert students_in(text) == [student]


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (
            b"\nStudent ID,Name,Matrikelnummer\n1,Ada,2",
            "Row 2: Columns A (Student ID) and C (Matrikelnummer) could both",
        ),
        (b"1001,Ada,2002", "Row 1: Columns A and C could both hold the student ID"),
        (b"1001,Lovelace,Ada", "Row 1: Without a known header, the order of the first and last name"),
        (b"Kennziffer,Name\n1001,Ada", "Row 1: Column A (Kennziffer) may hold the student ID"),
        (b"ID,First name\n1,Ada", "Row 1: No column holds the full name"),
        (b"ID,Name\na1,Ada\n\nA1,Grace", "Row 4: The student ID “A1” is also in row 2"),
        (b"Name\nAda\nADA", "Row 3: The name “ADA” is also in row 2"),
        (b"ID,Name\n1.23E+11,Ada", "Row 2: A spreadsheet has rounded the student ID to “1.23E+11”"),
        (b"1,23457E+11;Ada", "Row 1: A spreadsheet has rounded"),
        (b"ID,Name\n#N/A,Ada", "Row 2: A cell holds the spreadsheet error “#N/A”"),
        (b"ID,Name\n1,Ada\n2,", "Row 3: The name is missing"),
        (b"ID,Name\n1,Ada\n,Grace", "Row 3: The student ID is missing"),
        (b"ID,Name\n1,?ukasz", "Row 2: “?ukasz” has damaged characters"),
        (b"ID,Name\n1,Lovelace, Ada", "Row 2: There are more cells than headings"),
        (b'ID,Name,Note\n1,Ada,"late\n2,Grace,\n', "Row 2: A quotation mark is not closed"),
        (b"ID,Name\n1," + b"a" * 101, "Row 2: The name is longer than 100"),
        (b"ID,Name\n" + b"1" * 101 + b",Ada", "Row 2: The student ID is longer than 100"),
        (b"PK\x03\x04\x14\x00", "The workbook cannot be read"),
        (b"<html><table>", "The file is not CSV text"),
        (b"", "The file lists no students"),
        (b"ID,Name\n", "The file lists no students"),
        (b"a" * (FILE_MAX + 1), "The file is larger than 1024 KiB"),
        (b"a\n" * (ROWS_MAX + 1), "The file has more than 2000 rows"),
        (b"a," * (COLUMNS_MAX + 1), "Row 1: There are more than 1000 columns"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_problem_names_the_row_and_the_cause(data, message):
    (problem,) = parse_roster(data).problems
    assert problem.message.startswith(message)


def test_the_caller_can_choose_the_columns():
    text = "1001,Lovelace,Ada"
    roster = parse_roster(text.encode())
    assert (roster.columns, roster.labels) == (Columns(0, 1, 2), ["A (1001)", "B (Lovelace)", "C (Ada)"])
    assert students_in(text, Columns(0, 2, 1)) == [("1001", "Ada Lovelace")]
    assert students_in(EXPORTS["Canvas"], Columns(3, 0))[0] == ("u007", "Ada Lovelace")
    for columns in (Columns(0), Columns(0, 0), Columns(0, 3), Columns(-1, 1)):
        assert "Choose a column" in parse_roster(text.encode(), columns).problems[0].message


def test_skipped_rows_and_a_selected_encoding_are_reported():
    notices = parse_roster(f"Winter term\n{CLEAN}007,Ada Lovelace".encode("cp1252"), encoding="cp1252").notices
    assert [notice.message for notice in notices] == [
        "The file was read as Windows-1252 (Excel, CSV). Check the names that have accents.",
        "Row 1: Skipped, because it is not a student: “Winter term”.",
        "Row 6: Skipped, because it repeats row 3.",
    ]


@pytest.mark.parametrize("encoding", ENCODINGS[1:])
def test_a_file_that_is_not_utf_8_asks_for_its_encoding(encoding):
    roster = parse_roster("ID,Name\n1,Jürgen".encode(encoding))
    assert (roster.entries, roster.needs_encoding) == ([], True)
    assert "not in the encoding UTF-8" in roster.problems[0].message


@pytest.mark.parametrize("name", ["Jürgen", "Zoë", "Özge", "René", "Weiß", "Ömer Çelik", "Łoś", "Ада", "王芳"])
def test_a_name_that_a_spreadsheet_has_garbled_is_refused(name):
    garbled = name.encode().decode("cp1252", "replace")
    (problem,) = parse_roster(f"ID,Name\n1,{garbled}".encode()).problems
    assert "damaged characters" in problem.message


@pytest.mark.parametrize("name", ["Groß\u00a0Meier", "Strauß\u2013Meier", "RENÉ\u00a0DUPONT"])
def test_a_correct_name_that_looks_garbled_is_accepted(name):
    assert students_in(f"ID,Name\n1,{name}") == [("1", name.replace("\u00a0", " "))]


def test_a_byte_order_mark_is_not_part_of_the_first_cell():
    assert students_in("\ufeff" + BODY) == STUDENTS


def test_utf_16_without_a_byte_order_mark_asks_for_its_encoding():
    data = b"".join(bytes([byte, 0]) for byte in b"ID,Name\n1,Ada")
    assert parse_roster(data).needs_encoding
    assert [entry.name for entry in parse_roster(data, encoding="utf-16").entries] == ["Ada"]


def test_an_unknown_encoding_names_the_known_ones():
    (problem,) = parse_roster(CLEAN.encode(), encoding="latin-9").problems
    assert problem.message.startswith("The encoding must be one of utf-8, cp1252, utf-16")


def test_a_damaged_file_gives_students_or_a_problem():
    chance = random.Random(22)
    for text in list(EXPORTS.values()) * 20:
        encoding = chance.choice(ENCODINGS)
        data = bytearray(text.encode(encoding))
        for _ in range(5):
            data[chance.randrange(len(data))] = chance.choice(b'\0\n\r\t",;=\xff\xd8 1')
        roster = parse_roster(bytes(data), encoding=encoding)
        assert roster.entries or roster.problems
