"""The people of a class: the roster, joining, and what is stored about a student.

    roster, roster_views          joining, returning and leaving, and the instructor's pages about people
    roster_file/, roster_import   reading a CSV or Excel file, and applying it to a class
    names, recovery_words         a student's name and access word
    new_names, new_name_views     the approval that a new name needs to start an exam
    personal_data                 exporting what is stored about a student

Start with: `roster.py`.
"""
