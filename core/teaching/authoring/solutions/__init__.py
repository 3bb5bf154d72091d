"""Plays a lab's `solution.txt` in virtual time. `lab check` and the tests of the built-in labs share it.

    player                  the commands that solutions add to the script language
    editor                  the manifest editor that those commands use
    reasons                 why a step is not passed
    proofs                  the proof of a lab: its mistakes, its solution and its set-ups
    step_proofs             the result of each step, while the solution plays
    goal_trials             whether a task is met when it opens, or after only waiting
    preparation, replay     the request to prepare a learner's step, and its job

Start with: `player.py`.
"""
