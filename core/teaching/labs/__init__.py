"""The views that all kinds of exercise share.

    views, forms                    the lab catalog, and the lab page with its actions
    page                            what a kind of exercise shows differently
    step_state                      the judged step, and a cache that tells when it is unchanged
    lab_list, next_item             the catalog's numbered labs, and where Continue leads
    lab_references                  the titles of the labs that a lesson refers to
    study, study_views              the lab steps to review after a failure
    reconciliation                  the reconciliation that a step or a scene draws
    picture_views                   the pictures of a lesson

Start with: `views.py`.
"""
