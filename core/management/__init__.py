"""The commands of `manage.py`.

Each file in `commands/` parses its arguments, calls the packages below, and prints the result. `make run` runs `up`.

Start with: `commands/up.py`.
"""
