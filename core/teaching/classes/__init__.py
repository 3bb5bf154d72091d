"""Classes: an instructor assigns work, students join with a code, and each gets a cluster for each assignment.

    class_settings/   creating, ending and deleting a class; its staff, kit and images
    enrollment/       the roster and its import, joining, access words, and a student's personal data
    assigning/        assignments and weeks: their dates, weights, extensions and editions
    assigned_exams/   the tasks, rules, results and corrections of an assigned exam
    student_work/     a student's pages, and starting the student's run of an assignment
    waiting_line/     the line for new clusters while the server is over capacity
    submissions/      frozen copies of the work that was handed in, and their review
    grading/          scores, totals, the gradebook and its export, manual grades and their history
    waivers/          proving stored exercises after an upgrade, and the points for steps that no longer work
    console/          the instructor's live view of the class, its actions, and requests for help
    faults/           the faults that an instructor adds to the clusters of a class
    watching/         who reads a student's commands: teammates, the staff and the room
    room/             the room view for the projector, and its polls
    live_drills/      drills that the whole class handles at once, in teams
    name_masking/     removing students' names from what the room or a download shows
    expiry/           deleting the clusters and logs of an unused class

These packages share `lookup`, `forms` and `dates`. `access_views` has the login page and read-only links.
`core.teaching.runs.activities` starts and scores the runs, and `core.web.common.guards` keeps each student inside their
own clusters.

Start with: `enrollment/roster.py`.
"""
