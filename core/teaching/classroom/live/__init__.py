"""Live drills: the whole class handles one exercise at the same time, in teams. They are never graded.

    lifecycle, starting             preparing, starting, pausing and ending a live drill
    lookup, teams                   the live drill of a class, and who is in which team
    debrief/                        the steps in the room view after the end, and the download

Start with: `lifecycle.py`.
"""
