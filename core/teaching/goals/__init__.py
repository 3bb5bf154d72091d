"""Tests the goals that run a command, and gives a learner feedback on an unmet goal.

`core.teaching.exercise_format.clauses` defines a goal, and `core.teaching.expressions` evaluates its condition.

    advice/                     the reason below an open goal of a lab
    observations                the sentence about the object at which a goal has failed
    command_tester              testing a `run` or `request` goal in a copy of the cluster
    random_values, home_files   the values and the files that such a command gets

Start with: `command_tester.py`.
"""
