"""Plays a lab's `solution.txt` in virtual time. `lab check` and the tests of the built-in labs share it.

    player, placeholders    the commands of a solution, and names such as LEADER
    terminal, editor        the shell and the manifest editor that those commands use
    reasons                 why a step is not passed
    proofs                  what `lab check` reports about a solution and the set-ups

Start with: `player.py`.
"""
