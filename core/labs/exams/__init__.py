"""Exams: timed sets of drills, drawn by the weights of the CKA or CKAD curriculum. docs/drills.md has the rules.

    formats     the kinds of exam, and drawing their tasks
    running     starting an exam, and opening a task
    ending      ending an exam on time, and checking its repairs
    results     the points, by task and by domain
    views       the exam's page and actions
    activity    exams as assignments of a class

Start with: `running.py`.
"""

from core.labs.kinds import Kind

KIND = Kind(
    "exam",
    activity="core.labs.exams.activity.ExamActivity",
    urls="core.labs.exams.urls",
    practice="core.labs.exams.views.list_context",
)
