"""Checks and installs the labs that an instructor writes.

    checking, concepts              the errors that `lab check` and an upload report
    check                           the checks that run an exercise, which depend on its kind
    solutions/                      playing a `solution.txt`
    uploads, unzipping              installing the labs of a zip file

Start with: `checking.py`.
"""
