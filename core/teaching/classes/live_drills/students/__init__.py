"""What a student sees of a live drill: the invitation, the waiting page, and the team's bar below the lab page.

The team's page itself is the lab page of a drill (`core.teaching.drills.page`).

Start with: `views.py`.
"""
