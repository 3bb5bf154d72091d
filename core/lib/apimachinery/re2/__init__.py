"""Regular expressions in Go's RE2 syntax, matched without backtracking and within the step limit (`steps.py`).

`syntax.py` parses a pattern, and `automaton.py` compiles and runs it. Start with: `automaton.py`.
"""

from core.lib.apimachinery.re2.automaton import Pattern, compile
from core.lib.apimachinery.re2.syntax import PatternError

__all__ = ["Pattern", "PatternError", "compile"]
