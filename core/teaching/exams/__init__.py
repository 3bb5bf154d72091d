"""Exams: timed sets of tasks and repairs, drawn by the weights of the CKA or CKAD curriculum (docs/reference/drills.md).

    formats, weighted       the kinds of exam, and drawing their tasks by competency
    class_draws             one draw for a class, from the topics that it was taught
    plans                   the tasks and the minutes of one student's exam
    running                 starting an exam, and opening a task
    homes                   moving an exam into a home directory of its own
    review                  the list of tasks while the exam runs
    timing, ending          stopping the timer, and ending an exam on time
    early_checks, grading   checking the tasks, before and after the end
    reopening, regrading    continuing from a frozen submission, and checking it again
    results, study_plan     the points, and what to study for those that were lost
    views                   the exam's page and actions
    activity                exams as assignments of a class

Start with: `running.py`.
"""

from core.teaching.kinds import Kind

KIND = Kind(
    "exam",
    activity="core.teaching.exams.activity.ExamActivity",
    urls="core.teaching.exams.urls",
    practice="core.teaching.exams.views.list_context",
)
