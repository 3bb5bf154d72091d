"""The instructor's pages of a live drill.

    preparing, exercises    the form for a new live drill, and the exercises that it offers
    views, rows             the live console with its actions, and its row for each team

Start with: `views.py`.
"""
