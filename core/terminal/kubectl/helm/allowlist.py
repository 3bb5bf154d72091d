"""The Helm commands and flags that the terminal accepts, in the notation of `cli/allowlist.py`.

Some flags look harmless and are left out on purpose. `--name-template` and `--enable-dns` give templates the functions
`env` and `getHostByName`. cluster-viz itself acts on the flags in SOURCE and on `--dependency-update`, and never
passes them on.
"""

from core.lib.language import marked
from core.terminal.kubectl.cli.allowlist import NO_HOST_FILES, NO_PROGRAMS, ONE_CLUSTER
from core.terminal.kubectl.cli.arguments import Grammar

GLOBAL = "namespace/n= kube-context= kubeconfig= kube-as-user= kube-as-group= debug help/h"
VALUES = "values/f= set= set-string= set-json= set-literal= set-file= skip-schema-validation "
# `--dry-run` and `--wait` take a value only in some versions. `bare` is passed on without one.
BARE = "bare"
CHANGES = "dry-run?bare wait?bare timeout= no-hooks "
APPLIES = CHANGES + "wait-for-jobs force force-replace force-conflicts server-side?true "
SOURCE = "repo= version= devel "
INSTALLS = (
    SOURCE
    + VALUES
    + APPLIES
    + "create-namespace description= labels/l= atomic rollback-on-failure skip-crds take-ownership"
    " disable-openapi-validation dependency-update "
)
REPORTS = "output/o= hide-notes hide-secret render-subchart-notes "
VERBS = {
    "create": "",
    "lint": VALUES + "strict quiet with-subcharts kube-version=",
    "template": INSTALLS
    + "generate-name/g show-only/s= include-crds skip-tests is-upgrade kube-version= api-versions/a=",
    "install": INSTALLS + REPORTS + "generate-name/g replace",
    "upgrade": INSTALLS + REPORTS + "install/i reuse-values reset-values reset-then-reuse-values cleanup-on-fail"
    " history-max=",
    "rollback": APPLIES + "cleanup-on-fail history-max=",
    "list": "all-namespaces/A all/a date/d reverse/r short/q no-headers output/o= filter/f= selector/l= max/m= offset="
    " deployed failed pending superseded uninstalled uninstalling",
    "status": "output/o= revision= show-resources show-desc",
    "history": "output/o= max=",
    "get": "output/o= revision= all/a",
    "test": "filter= logs timeout=",
    "uninstall": CHANGES + "cascade= description= ignore-not-found keep-history",
    "package": "destination/d= version= app-version= dependency-update/u",
    "show": SOURCE,
    "repo": "force-update output/o=",
    "search": "versions/l version= devel output/o=",
    "pull": SOURCE + "destination/d= untar untardir=",
    "dependency": "skip-refresh",
    "version": "short",
    "completion": "",
}
ALIASES = {
    "ls": "list",
    "hist": "history",
    "inspect": "show",
    "fetch": "pull",
    **dict.fromkeys(("dep", "dependencies"), "dependency"),
    **dict.fromkeys(("delete", "del", "un"), "uninstall"),
}
PARTS = {
    "get": ("all", "hooks", "manifest", "metadata", "notes", "values"),
    "show": ("all", "chart", "crds", "readme", "values"),
    "repo": ("add", "list", "ls", "remove", "rm", "update", "up"),
    "search": ("repo",),
    "dependency": ("build", "list", "ls", "update", "up"),
}

NO_REPOSITORIES = marked("the workstation has no internet access, so Helm has only the repositories of a course kit")
WHY_NOT = {
    **dict.fromkeys(("hub", "push", "registry", "username", "password", "enable-dns"), NO_REPOSITORIES),
    **dict.fromkeys(("plugin", "post-renderer"), NO_PROGRAMS),
    **dict.fromkeys(("env", "starter", "output-dir", "keyring", "verify", "sign"), NO_HOST_FILES),
    **dict.fromkeys(("kube-apiserver", "kube-token", "kube-ca-file"), ONE_CLUSTER),
}
HELM = Grammar("helm", VERBS | {alias: VERBS[verb] for alias, verb in ALIASES.items()}, GLOBAL, WHY_NOT)
