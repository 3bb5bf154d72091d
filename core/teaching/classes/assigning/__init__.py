"""Assigns exercises to a class, and groups them into weeks.

    assignments, pauses        an assignment, its dates, extensions and pauses
    topic_assignments          assigning whole topics
    weeks, week_views          weeks, and their dates and weights
    pinning, edition_preview   an assignment's edition, and what a newer one would change

Start with: `assignments.py`.
"""
