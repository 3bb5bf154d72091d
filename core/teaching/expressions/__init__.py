"""The CEL expressions of exercises and demos: their variables, their evaluation, and why one is false.

    compiling                        compiling and evaluating an expression
    functions                        the functions that it can call
    variables, cel_context           the names of the variables, and their values in a run
    recent_traffic, etcd_snapshots   two of those variables
    query_filters                    which entries of `journal` and `history` an expression needs
    inputs, last_command             what a step's result depends on, so that it is judged only after a change
    expression_mismatch              the comparison that is false, as a `mismatch` that `expression_text` writes

Start with: `compiling.py`.
"""
