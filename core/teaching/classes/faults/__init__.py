"""The faults that an instructor adds to all clusters of an assignment or a live drill.

    choices                         the list of faults, and what each does in one cluster
    offers                          the faults whose targets exist, for the form
    outcomes                        in how many clusters a fault was applied, and why not in the others
    assignment_faults, views        *Apply to all clusters*, also for latecomers

`core.simulator.engine.injection.timed_faults` starts and ends them.

Start with: `choices.py`.
"""
