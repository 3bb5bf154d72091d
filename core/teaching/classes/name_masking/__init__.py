"""Removes students' names from what the room view, a debrief or a download shows.

    name_filter     masking names in a text
    command_words   the words of a command that stay, even if they equal a name
    former_names    the names of removed and renamed students

Start with: `name_filter.py`.
"""
