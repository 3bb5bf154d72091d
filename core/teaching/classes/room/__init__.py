"""The room view, which an instructor projects, and the polls that it shows.

The console is private, and the room view is public to everybody in the room. `content.py` therefore decides all that the
room view shows, and its templates get only that. `lab_polls.py` and `own_polls.py` turn the lab's questions and the
instructor's own into a `Chart`. `views.py` serves the instructor, and `ballot.py` the students.

Start with: `content.py`.
"""
