"""A student's side of a class: the pages, and the run of each assignment.

    student_views, next_assignment   the join form and the list of assignments, and where Continue leads
    runs                             starting and deleting a student's run
    step_checks                      checking labs and game days while their pages are closed
    notices/                         telling an open lab page which of its parts have changed

Start with: `runs.py`.
"""
