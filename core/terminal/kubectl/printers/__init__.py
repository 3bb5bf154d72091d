"""kubectl's output formats, as pure functions from objects to text.

`formats.py` maps each value of `-o` to its printer. The user writes the templates, so a `Budget` limits the work that
one may cause. Start with: `formats.py`.
"""
