"""The views that all kinds of exercise share.

    views, forms                    the lab catalog, and the lab page with its actions
    page                            what a kind of exercise shows differently
    picture_views, upload_views     the pictures of a lesson, and the page *Your labs*

Start with: `views.py`.
"""
