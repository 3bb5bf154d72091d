"""Tells a student's changes to a cluster from those of an instructor or a component, so that grading is fair.

    authors          who made each change
    teacher_faults   what an instructor's faults and shell commands did
    teacher_writes   which writes are due to them, and what the objects would be without them

`core.teaching.runs.teacher_undo` undoes an instructor's actions in the copy that a check judges.

Start with: `authors.py`.
"""
