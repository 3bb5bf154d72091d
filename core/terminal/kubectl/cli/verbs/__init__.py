"""Built-in implementations of kubectl's verbs.

`table.py` lists the commands and the flags that each supports, and `help.yaml` describes them. A verb is a generator: it
yields its output, None while it waits for a change in the cluster, or a step that uses the workstation's streams. So the
same code runs in the terminal and in virtual time. Start with: `table.py`.
"""
