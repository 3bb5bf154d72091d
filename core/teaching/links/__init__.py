"""Links that describe what they show, so that they work in another browser (docs/reference/links.md).

The browser reads a link's fragment (`static/js/links/fragment.js`), and posts its fields or its text to `views`. That
text is untrusted. Its script runs as a job, on a cluster and a workstation of its own.

    fragments, description   the formats of a fragment, and of a cluster description
    exercises                resumes or starts an exercise, a demo or a starting point
    setup                    creates the cluster of a description
    draft, trial             describe a cluster as it is now, and test that description
    faults, node_files       the steps of a draft's script, which `timeline` orders
    copy_views               the dialog that copies a link
    access                   which clusters get no link

Start with: `description.py`.
"""
