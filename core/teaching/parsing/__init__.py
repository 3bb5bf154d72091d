"""Parses the text formats that all kinds of exercise share. Every error has a file and a line.

    problems                        the errors, and how a reader collects them
    fields, sections                YAML fields, and the `---` lines between them
    text, pictures, numbers         Markdown, its pictures, and numbers as students type them
    presentation, changed_objects   the fields that arrange the page
    translations, variants          `de.po`, and the seeded values of `{{name}}`

Start with: `fields.py`.
"""
