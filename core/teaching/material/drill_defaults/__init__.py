"""Fills in a drill from its recorded fault and repair, so that its author writes little more than the ticket.

    addresses    the addresses that a drill can test, with their goals and their users
    symptoms     the command that shows the problem, and the one that shows its cause
    trial        the job, which compares the healthy, the broken and the repaired cluster
    fields       writes the result into the folder, and keeps what the author has written
    variables    keeps the copy of a drill with variants valid for every seed

Start with: `trial.py`.
"""
