"""Explains why something is waiting or failing, from the symptom down to the root cause.

`chains.py` takes a `View` of the cluster, current or past, and a subject. It returns a chain of statements with their
evidence, and what happens next. Each question is one module, such as `pending.py` or `rollout.py`, and one row of
`questions.py`. If the cause is another object, the question names it, and `chains.py` continues there. Questions are
pure, and import their thresholds from the components that apply them. docs/internals/extending.md shows how to add one.

Start with: `chains.py`.
"""
