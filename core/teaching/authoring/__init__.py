"""Checks and installs the labs that an instructor writes.

    checking, concepts              the errors that `lab check` and an upload report
    proving                         the proof of any exercise, which the editor, uploads and `lab check` share
    check                           starting an upload once, which depends on its kind
    mistakes                        the step of each error, and its wording for the editor
    solution_file, solutions/       reading and playing a `solution.txt`
    uploads, unzipping              installing the labs of a zip file

Start with: `checking.py`.
"""
