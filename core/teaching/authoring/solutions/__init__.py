"""Plays a lab's `solution.txt` in virtual time. `lab check` and the tests of the built-in labs share it.

    player                  the commands that solutions add to the script language
    editor                  the manifest editor that those commands use
    reasons                 why a step is not passed
    proofs                  what `lab check` reports about a solution and the set-ups
    preparation, replay     the request to prepare a learner's step, and its job

Start with: `player.py`.
"""
