"""The grades of a class: scores, lateness, totals and the gradebook.

    scores                         storing a student's score, and handing work in
    grades, week_grades            the grade in one assignment or week, and the weighted total
    gradebook, gradebook_csv       the grades of all students, and their export
    grade_changes, week_changes    an instructor's changes, which `grade_history` records
    total_changes                  the totals that an upgrade has changed, and their confirmation
    grade_labels, week_labels      how pages show a grade
    gradebook_views, grade_views   the gradebook's page, and that of one grade
    written_views                  grading written answers

Start with: `grades.py`.
"""
