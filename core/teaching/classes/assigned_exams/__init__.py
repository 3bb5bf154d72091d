"""An exam as an assignment of a class. `core.teaching.exams` draws, times and checks its tasks.

    exam_settings, exam_views       the tasks and the time limit that an instructor chooses
    exam_rules                      opening the debriefs, and requiring the campus login
    exam_results, exam_statistics   the result of each task, and how the class did
    exam_corrections, exam_scores   correcting or reopening an exam, and the score that follows

Start with: `exam_settings.py`.
"""
