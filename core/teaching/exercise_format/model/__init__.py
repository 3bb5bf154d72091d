"""What a lab consists of, after it has been read. The kinds of step are in `core.teaching.exercise_format.steps`.

    lab, step                       a lab, and the base class of its steps
    setups, hidden_parts            the script that runs before a step, and the components that a step hides
    requirements                    the programs of the server that an exercise can require

Start with: `lab.py`.
"""
