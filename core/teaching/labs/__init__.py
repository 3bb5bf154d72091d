"""The list of labs, and the lab page, which every kind of exercise uses.

    views, forms           the list, and the lab page with its actions
    page                   what a kind of exercise shows differently
    step_state, feedback   the judged step, and what the page says about its goals
    revisits               a step whose cluster has moved on, or has gone back
    lab_list, next_item    the listed labs, and where Continue leads
    lab_references         the titles of the labs that a lesson refers to
    study, study_views     the lab steps to review after a failure
    learned_commands       *Your commands*
    reconciliation         the reconciliation that a step or a scene draws
    picture_views          the pictures of a lesson

Start with: `views.py`.
"""
