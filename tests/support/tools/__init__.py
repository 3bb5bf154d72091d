"""The programs that the tests need besides Python, and the division of the tests that follows from them.

`table.py` lists the programs, `install.py` installs them, and `suites.py` gives each test to one make target.
`selection.py` chooses the files of CI, and `resume.py` lets `make check` and `make soak` continue an earlier run.
"""
