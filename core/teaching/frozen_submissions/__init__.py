"""Builds a `FrozenSubmission` from a student's work. `exams` and `core.teaching.classes.submissions` decide when to
store one.

    capture     the submission, without its copy of the cluster
    home        the files that it takes from the home directory
    reports     its text and its verdicts, in every language, so that they outlive the exercise
    session     reading and checking a drill from a submission

Start with: `capture.py`.
"""
