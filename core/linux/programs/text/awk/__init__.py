"""awk. `syntax.py` parses a program, `interpreter.py` evaluates it, and `main.py` feeds it the input.

Start with: `main.py`.
"""
