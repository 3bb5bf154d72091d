"""Mutation testing of a drill's check: each repair is changed into false solutions, which must lose points.

    mutant                      a false solution, as commands
    solution, recording         a repair, with its effects and the output that the check gets from its programs
    registry                    the mutations by name
    drop_step, widen_rbac, widen_policy, fake_program, forge_status, forge_endpoints
                                one mutation each
    grading                     running a mutant, and deciding whether it has survived
    report                      what `drill check --mutants` and the tests report

Start with: `report.py`.
"""
