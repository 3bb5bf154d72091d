"""The frozen submissions of a class (decision 80). `core.teaching.exams.ending` stores those of exams.

    freezing          storing a submission with the score, and then copying its cluster
    closing           the periodic job: it freezes work that has closed, and resumes what was interrupted
    points            which submissions earned the grade, and their points after a regrade
    answer_regrading  judging the answers of a lab again
    drill_regrading   checking the submissions of a drill or a task again
    contents          the files and the objects of a submission, without credentials
    read_only         what an assistant sees of a submission
    views             the page of one submission, its download, and its copy

Start with: `freezing.py`.
"""
