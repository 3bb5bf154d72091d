"""A student's run of a lab, from its first step to its grade.

    lab_run, records, record_store  a student's actions, and how they are stored
    teacher_undo                    undoing an instructor's actions in the copy that a check judges
    stand_ins                       refusing a pass that may rest on the learner's own stand-ins
    result                          how the runs of a kind of exercise count
    setup_runner                    runs the set-up of a step
    step_position                   whether the cluster is past a visited step, or back before it
    task_start                      where the history starts for a task that was opened out of order
    points, written_answers         what a run has earned, and the answers that an instructor grades
    waivers                         the points of a step that an upgrade has made impossible
    progress, attempts, first_try   a visitor's progress in every kind of exercise
    activities, start_lock          what a class can assign, and the lock around a start
    policy, downloads               what an assignment allows
    submissions, grading, report    exporting a run as a file, and grading that file

Start with: `lab_run.py`.
"""
