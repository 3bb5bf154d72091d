"""The programs that the tests need besides Python, and the plugins that set up a run.

`table.py` lists the programs, and `install.py` installs them.
"""
