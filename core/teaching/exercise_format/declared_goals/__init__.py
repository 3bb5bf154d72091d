"""Goals such as `ready: deployment/web`, which an author writes without CEL.

Each compiles to an expression, so judging and feedback treat it like a `that` goal. The expressions have the shape that
`goals/advice/` can take apart: a macro over one resource, the object's name first, and then one comparison for each field.

    sentences   what a goal requires, in the reader's language
    compiling   the expression of a goal
    states      the conditions of `ready`, `completed`, `failed` and `uses`
    has         the conditions of the field `has`, checked against the schema of the kind
    values      the condition for one value: wildcards, comparisons, images, quantities and mount paths
    cel_text    literals and field paths; an author's text enters an expression only here
    reading     the fields of a goal
    kinds       the kinds that a goal can name

Start with: `compiling.py`.
"""
