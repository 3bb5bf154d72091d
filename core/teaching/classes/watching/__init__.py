"""Lets teammates and the staff of a class read a student's commands, and the room with that student's consent.

    notice         telling a student who can read their commands; nothing is stored before that
    commands       reading the log, which `core.terminal.workstation.watched_log` writes
    failures       the failed commands of an assignment, for its console
    following      the cluster that the staff follow, and who is following now
    projection     the request for consent, and what the room view then shows
    staff_views, student_views

Start with: `commands.py`.
"""
