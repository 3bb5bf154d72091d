"""Classes: an instructor assigns work, students join with a code, and each gets a cluster for each assignment.

    courses, assignments, dates                 a class, its assignments and their dates
    topic_assignments, next_assignment          assigning whole topics, and where Continue leads a student
    pinning, edition_preview                    an assignment's edition, and what a newer one would change
    roster, roster_import, roster_file/         the people: joining, and the import of a roster
    runs, scores                                starting a student's run, storing its score, and handing it in
    step_checks                                 checking labs and game days while their pages are closed
    submissions/, review_views                  frozen copies of the work, and their review
    waiting, waiting_credit, load_views         the line for new clusters and the console's warning, under overload
    grades, gradebook, gradebook_csv            grades and lateness, for the gradebook and its export
    weeks, week_views                           grouping assignments into weeks, and their dates and weights
    week_grades, week_changes, week_labels      a week's grade and the weighted total: computing, changing, showing
    grading_rules                               switching a class from the rules of an earlier release
    exam_settings, exam_results                 the tasks that an instructor chooses for an exam, and their results
    grade_changes, grade_history                an instructor's changes to grades, and their history
    exam_corrections, exam_scores               correcting or reopening an exam, and the score that follows
    exam_rules                                  opening the debriefs, and requiring the campus login
    new_names, new_name_views                   the approval that a new name needs to start an exam
    progress, answers, actions                  the live console of the current assignment
    exam_progress, stuck_students               the console's rows for an exam, and its groups for a lab
    cluster_health, pauses                      a row's main incident and failed requests, and its time without pauses
    help_requests, help_views                   a student's request for help, and the staff's answer
    exam_statistics                             how the class did on each task and topic
    room/                                       the room view for the projector, and its polls
    live/                                       live drills, which the class handles in teams
    watching/                                   who reads a student's commands: teammates, the staff and the room
    retention, idle_clusters, orphans           deleting what has expired or belongs to no student
    personal_data                               exporting what is stored about a student

`core.teaching.runs.activities` starts and scores the runs, and
`core.web.common.guards` keeps each student inside their own clusters.

Start with: `roster.py`.
"""
