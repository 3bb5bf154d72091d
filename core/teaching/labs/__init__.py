"""Labs: lessons that a student works through in a dedicated cluster, graded by what happens in that cluster.

A lab is a folder of text files (docs/reference/labs.md). Goals and correct answers are CEL expressions over the
cluster's state and history, so one lab works for every run. Labs are graded and stored in their original language, by step
id, and translated only for display.

The kinds of exercise register themselves in `kinds.py`, which also lists the parts that a kind can have:

    exams/, game_days/      timed sets of drills, and labs with a chaos experiment
    demo_saving/            *Save as demo*, which captures a cluster as drills do
    frozen/                 copies of a student's work, for the staff of a class
    drills/, demos/         labs that open with a broken cluster, and scripts for a presenter

`learn/` shows them all as one path, `links/` opens and writes links, and `upload_views` installs custom ones.
They share these parts, each of which imports only those below it:

    pages/                  the lab page and its actions
    authoring/, solutions/  `lab check` and uploads, and playing a `solution.txt`
    runs/, records          a student's run, its points and its grade
    loading/                reading labs from `core/teaching/catalog` and from an instructor's folder
    advice/                 the reason below an open goal
    command_tester          testing a `run` or `request` goal, with its `random_values` and `home_files`
    steps/, worlds/, code/  the kinds of step, and the test scenarios and the interpreter of coding steps
    model/, question        what a lab consists of
    runner/                 scripts, and the clusters in virtual time that they run on
    parsing/                fields, Markdown and translations, with errors by file and line
    course/                 the topics of the learning path, and their search terms
    placeholders            what stands for a confidential value in a link or a saved demo
    cel_context             the variables of `expressions`, without the instructor's actions
    expression_mismatch     what an unmet goal found and expected: a `mismatch`, written by `expression_text`
    observations            the sentence about the cluster that a learner gets for an unmet goal

Start with: `kinds.py`.
"""
