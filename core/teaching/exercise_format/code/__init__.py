"""An interpreter for the subset of Python in which students write a reconcile function.

Python's parser produces the syntax tree, but Python never compiles or runs it. A value is a number, string, list, tuple,
set, dict or function, and methods come from a fixed table, so a program cannot reach attributes such as `__class__`.
There are no imports, classes, exceptions or generators.

One step budget bounds both time and memory: each operation is charged for the data that it reads or creates, before it
runs. No clock is involved, so a program behaves the same on every machine (docs/decisions/0027).

    grammar      parses the source, and rejects unsupported or deeply nested syntax
    budget       the step budget, and the exception that stops a program
    values       comparing, printing and copying values within the budget
    operators    arithmetic and comparison operators
    sets         union, intersection and difference
    formatting   `str.format`
    functions    built-in functions, and the methods of strings, lists, sets and dicts
    interpreter  evaluates the syntax tree

Start with: `interpreter.py`.
"""
