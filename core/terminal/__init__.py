"""The learner's command line: a workstation with bash, kubectl and a course's files.

Start with: `workstation/terminal.py`.
"""
