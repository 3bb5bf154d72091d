"""Exercises and classes: labs, drills, exams, demos, grades and campus logins.

An exercise is a folder of text files (docs/reference/labs.md). Its goals and correct answers are CEL expressions over the
cluster's state and history, so one text works for every run. Each kind of exercise registers itself in `kinds.py`.
A package imports only those below it:

    upgrade/                 converting what an earlier release stored, once
    campus/                  logins through OpenID Connect and LTI, and the scores that a learning platform gets
    classes/                 assignments, the roster, grades, the console and live drills
    applications/            opening your own manifests as a running cluster
    material/                *Your material*: drafts of labs, drills and demos, and their editor
    links/                   links that open an exercise, or build a cluster, in another browser
    learning_path/           the pages of *Learn*, *Continue* and reviews
    exams/, challenges/      timed sets of tasks, and doing the jobs of control loops against Kubernetes
    game_days/               labs in which a chaos experiment spends an error budget
    frozen_submissions/      building the copy of the work that a student hands in
    uploads/                 uploading a zip of exercises
    history_scripts/         turning a cluster and its history into manifests and a script
    drills/, demos/          exercises that open with a broken cluster, and scripts for a presenter
    labs/                    the list of labs, and the lab page, which every kind of exercise uses
    authoring/               `lab check`, playing a solution, and installing a zip of exercises
    runs/                    a learner's run of an exercise: its actions, progress and points
    goals/                   testing a goal that runs a command, and the feedback on an unmet goal
    exercise_format/         what `lab.yaml` and `lesson.md` can say, and loading them
    scripts/                 the language of set-ups, solutions and demos, and its interpreter
    parsing/                 YAML fields, Markdown and translations, with errors by file and line
    expressions/             CEL: its variables, its evaluation, and why a comparison is false
    attribution/             whether the student, an instructor or a component made a change
    topics/                  the topics of the learning path, and their search terms
    kit_check/               `kit check`, which finds the pages of a course that will not work
    catalog/                 the built-in lessons, as text files

Start with: `kinds.py`.
"""
