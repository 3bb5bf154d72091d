"""Links that describe what they show, so that they work in another browser (docs/reference/links.md).

The browser reads a link's fragment (`static/js/links/fragment.js`), and posts its fields or its text to `views`. That
text is untrusted. Its script runs as a job, on a cluster and a workstation of its own.

    fragments, description   the formats of a fragment, and of a cluster description, whose size `limits` checks
    exercises                resumes or starts an exercise, a demo or a starting point
    setup                    creates the cluster of a description
    draft                    describes a cluster, with the parts of `history_scripts`
    trial, comparison        open a draft, and list how its cluster differs
    copy_views               the dialog that copies a link
    access                   which clusters get no link

Start with: `description.py`.
"""
