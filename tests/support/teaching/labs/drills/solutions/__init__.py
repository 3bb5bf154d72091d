"""False and unusual solutions of the built-in drills, with the results that they must get. The labels are model-labelled.

`cases/FOLDER.txt` has the solutions of one drill. Each is a script below one of these headings:

    == correct: NAME       earns all points
    == false: NAME         does not earn all points
    == false 2 3: NAME     does not meet these goals of a task
    == cause: NAME         selects the cause for the solutions below it; the default is the first

Two more commands reuse the repairs in `scripts.txt`:

    > repair 1             the commands of the first repair; `repair 1 2-4` takes only some
    > edit OLD => NEW      replaces text in all earlier commands of the solution

To run some, use `python -m tests.support.teaching.labs.drills.solutions 13 143:retry`.
"""
