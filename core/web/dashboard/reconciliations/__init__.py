"""Describes one reconciliation for *Step* and *Follow*: what woke a control loop, what it compared, and what it wrote.

Everything comes from stored revisions and journal events. `static/js/reconciliations` draws the result, and the text
view and recordings use the same description.

Start with: `document.py`.
"""
