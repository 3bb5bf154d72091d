"""Live drills: the whole class handles one exercise at the same time, in teams. They are never graded.

    lifecycle, starting             preparing, starting, pausing and ending a live drill
    lookup, teams                   the live drill of a class, and who is in which team

Start with: `lifecycle.py`.
"""
