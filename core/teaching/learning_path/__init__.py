"""The pages of the learning path. `overview` joins the topics with a visitor's progress, and `views` shows them.

`continue_views` starts or resumes an item. After a topic, it offers one of the `reviews` of earlier `mistakes`.

Start with: `overview.py`.
"""
