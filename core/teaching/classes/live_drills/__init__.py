"""Live drills: the whole class handles one exercise at the same time, in teams. They are never graded.

    lifecycle, starting             preparing, starting, pausing and ending a live drill
    clocks, upkeep                  keeping all clusters awake and at one time, also after a crash
    locking, deletion               one change at a time, and deleting a live drill with its clusters
    challenge/                      *Be the control plane* as a live exercise, with a role for each teammate
    console/                        the instructor's pages
    lookup, teams                   the live drill of a class, and who is in which team
    board/                          each team's failed requests over time, for the room view
    debrief/                        the steps in the room view after the end, and the download
    students/                       what a student sees: the invitation, the waiting page and the team's bar

Start with: `lifecycle.py`.
"""
