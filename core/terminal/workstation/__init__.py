"""The learner's workstation: the simulated machine outside the cluster on which the page's terminal runs bash.

It uses the kernel and the programs of the containers, but runs in the web process and on the wall clock.

- `workstation.py` holds one kernel for each learner and cluster, and `runner.py` runs it in slices.
- `terminal.py` is one shell. `screen.py` filters its output, and `completion.py` and `history.py` help to type.
- `process.py` lets Python coroutines such as kubectl act as processes. `programs.py` lists them.
- `network.py` relays connections to the cluster. `home.py` stores the home directory.
- `pending_lines.py` holds entered lines until `line_batches.py` stores them in the history, `command_log.py` and
  `user_log.py`, `command_results.py`. `log_masking.py` masks the commands that others can read.
- `watched_shell.py` observes a student's commands for `watched_log.py` and `watched_output.py`, which others can read.
- `command_errors.py` keeps the errors of failed commands for a lab's feedback.
- `kit_files.py` mounts the course kit, `git` clones it, and `web_hosts.py` serves its URLs to curl and wget.
- `uploads.py` and `download.py` move files between the home directory and the learner's computer.
- `task_files.py` adds the files of a task to the home directory, and reads it for a check.
- `script_shell.py` runs the commands of scripts without a terminal, on the event loop of `virtual_loop.py`.

Start with: `terminal.py`.
"""
