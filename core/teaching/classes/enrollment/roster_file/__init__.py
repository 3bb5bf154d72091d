"""Reads a roster as a spreadsheet or a learning platform exports it. Pure: bytes in, students and problems out.

`table.py` decodes the file and splits it into rows, `columns.py` finds the header and the columns, `cells.py` cleans one
student ID or name, and `parser.py` checks the rows. Nothing is guessed silently: an ambiguous file gives a problem that
names the row, and a row that is skipped gives a notice. `workbook.py` reads `.xlsx`.

Start with: `parser.py`.
"""

from core.teaching.classes.enrollment.roster_file.cells import NAME_MAX, STUDENT_ID_MAX
from core.teaching.classes.enrollment.roster_file.columns import Columns
from core.teaching.classes.enrollment.roster_file.parser import Entry, Remark, RosterFile, parse_roster
from core.teaching.classes.enrollment.roster_file.table import FILE_MAX

__all__ = ["FILE_MAX", "NAME_MAX", "STUDENT_ID_MAX", "Columns", "Entry", "Remark", "RosterFile", "parse_roster"]
