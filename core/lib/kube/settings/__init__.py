"""The settings of the simulated programs, declared as data: flags, fields of configuration files, and directives.

Each program has a TOML file with all settings of the real program. When it starts, it rejects a name that is not declared
and a value that the declaration does not allow. It then reports the valid settings that have no effect in the simulator.

Start with: `setting.py`.
"""
