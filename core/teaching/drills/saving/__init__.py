"""*Save as drill*: turns a cluster that an instructor broke by hand into a drill's folder.

    suggestions           the goals and exceptions that the form offers
    forms, files          the instructor's input, and the drill's files
    views                 the page, which proves the drill before it installs it

Start with: `views.py`.
"""
