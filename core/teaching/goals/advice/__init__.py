"""What an open goal of a lab has found. Nothing here decides whether a step passes.

Start with: `advisor.py`, which chooses among the results of the other modules. `behavior.py` adds what the cluster did with
the student's changes, `commands.py` why the last command has changed nothing, and `refusals.py` the error
of a rejected write.
"""
