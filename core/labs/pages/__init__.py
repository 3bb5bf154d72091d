"""The views that all kinds of exercise share.

    views, forms                    the lab catalog, and the lab page with its actions
    picture_views, upload_views     the pictures of a lesson, and the page *Your labs*

Start with: `views.py`.
"""
