# Every route and command, by what it does with the confidential values of a cluster.
# A new one that shows a cluster's content to someone who cannot read its Secrets is an outlet. List it under `outlets`,
# and read it in tests/support/confidential/outlets.py.
# The test reads the routes of viewers and of assistants by itself, so they are not listed.

# `routes` are read by the test. `alike` are routes and commands that return the result of the same function.
# `code` has the packages and modules that may use the filter.
outlets:
  link:
    routes: [cluster-link]
    code: [core.teaching.links, core.teaching.placeholders]
  saved_demo:
    routes: [material-download]
    code: [core.teaching.history_scripts, core.teaching.material.finding_drill, core.teaching.material.proposals]
  read_only_view:
    routes: [stage, snapshot, replay, text, inspect-subject]
    alike: [shared, shared-page, embed, embed-page]
    code: [core.analysis, core.lib.kube, core.web.dashboard]
  recording:
    routes: [recording]
    alike: [cluster record]
    code: [core.web.dashboard.recording]
  exported_demo:
    routes: [export-demo]
    alike: [demo export]
    code: [core.teaching.demos.export]
  report:
    routes: [report, report-file, report-replay]
    alike: [resilience, resilience-file, resilience-replay, game-day-report]
    code: [core.analysis.resilience, core.web.reports]
  watched_terminal:
    routes: [room-view, follow-student, class]
    code: [core.teaching.classes.watching]
  command_log:
    routes: [review-run, submission]
    code: [core.teaching.classes.submissions, core.terminal.workstation.line_batches, core.terminal.workstation.log_masking]
  debrief:
    routes: [live-console, room-view, live-drill-download]
    code: [core.teaching.classes.live_drills.debrief]

# The filter itself, and the code that only gives it values.
filter:
  - core.lib.confidential
  - core.kubernetes.apiserver.processing.secret_attempts
  - core.migrations
  - core.models.secret_attempts
  - core.teaching.applications.secret_values
  - core.terminal.kubectl.cli.secret_attempts

others:
  a whole copy, whose page or manual says that it includes Secrets:
    [cluster-file, "/api/clusters/{name}/file", hand-in, submission-file, submission-copy, kubeconfig,
     cluster export, backup]
  only for a user who can read the cluster's Secrets anyway:
    [compare, record, by-hand, by-hand-preview, by-hand-advice, cluster-check, cluster-kinds, cluster-schema,
     browser, browser-load, browser-frame,
     "/api/clusters", "/api/clusters/{name}", "/api/clusters/{name}/status", "/api/clusters/{name}/faults",
     "/api/clusters/{name}/faults/{seq}", "/api/clusters/{name}/predictions", "/api/clusters/{name}/programmes",
     "/api/clusters/{name}/admission", "/api/clusters/{name}/why/{subject}", "/api/clusters/{name}/follow/{revision}",
     material-edit, material-parts,
     lab, lab-step, lab-commands, lab-picture, post-mortem, game-day-runs, showing, me, home, assumptions,
     status, why, cluster list, lab grade, lab compare]
  an action, which returns at most a message:
    [open-file, delete, do-fault, do-clock, do-reset, do-fork, do-keep, do-share, do-admission, do-deed, do-by-hand,
     do-hand-back, do-apply, do-save, do-guess, do-look, do-test-cause, do-undo-cause, do-find-fix, do-apply-fix,
     stand-in,
     do-programme, "/api/clusters/{name}/fork", "/api/clusters/{name}/reset", "/api/clusters/{name}/clock/{action}",
     resilience-start, resilience-cancel, resilience-delete, report-start, report-cancel, report-delete,
     resilience-open, report-open, resilience-drill, report-drill, do-users,
     material-new, material-copy, material-edit-upload, material-publish, material-try, material-delete,
     material-do, material-save,
     begin-lab, lab-draft, do-lab, link-exercise, link-manifests, link-cluster, begin-drill, exam-task, exam-flag,
     end-exam, begin-exam, do-challenge, begin-script, do-showing, do-poll, change-teams, do-live-drill, ask-to-project,
     stop-projecting, live-debrief-step, add-live-fault, do-class, allow-changes, allow-team-changes, next-assignment,
     open-assignment, wait-for-cluster, wait-for-approval, hand-in-assignment, switch-team, take-team-role, ask-for-help,
     fault, member, restore, up, chaos start, chaos stop, drill start, cluster create, cluster delete, cluster pause,
     cluster resume, cluster step, cluster speed, cluster sleep, cluster reset, cluster fork, cluster import,
     cluster admission]
  no content of a cluster:
    [admin-login, login, logout, glossary, manual, manual-page, job-position, trouble, check, kinds, schema, nowhere,
     nothing-here, api-docs, api-openapi, learn, learn-continue, learn-step, learn-topic, labs, material, link,
     exercise-link, drills, challenge, demos, classes, new-poll, new-live-drill, watching-status, watching-notice,
     live-fault-form, class-fault-fields, class-settings, class-images, class-kit, class-campus, assign-topics, weights,
     week, assignment, exam-tasks, confirm-totals, import-roster, access-words, add-student, join, join-class, my-labs,
     live-drill, live-invitation, live-team, ballot, word, oidc-login, oidc-callback, lti-login, lti-launch, lti-keys,
     campus-enter, campus list, campus oidc, campus lti, campus key, campus hold, campus remove, doctor, drill list,
     drill check, install_clients, instructor, kit check, kit attach, lab check, lab messages]
