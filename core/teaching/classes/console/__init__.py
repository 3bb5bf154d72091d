"""The console: the instructor's live view of the current assignment.

    views, console_rows              its pages, and its table of students
    progress, exam_progress          how far each student is
    stuck_students, cluster_health   who may need help, and what is wrong in a cluster
    help_requests, help_views        requests for help, which every page of the class lists
    answers, drill_results           what the class has answered, and its results in a drill
    actions                          what an instructor applies to everybody, such as a pause
    load_views                       its warnings about the server

Start with: `views.py`.
"""
