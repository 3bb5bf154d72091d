"""The objects that a new cluster starts with.

These are namespaces, RBAC roles and bindings, ServiceAccounts, PriorityClasses, StorageClasses, an IngressClass and
the `kubernetes` Service. The roles follow `plugin/pkg/auth/authorizer/rbac/bootstrappolicy`,
reduced to the resources that exist here. Each controller runs as `system:serviceaccount:kube-system:<name>`, and the
role `system:controller:<name>` grants only what it needs.

Start with: `controllers.py`.
"""

from core.kubernetes.apiserver.access.bootstrap.controllers import CONTROLLERS
from core.kubernetes.apiserver.access.bootstrap.mending import mending
from core.kubernetes.apiserver.access.bootstrap.objects import bootstrap_objects
from core.lib.kube.wellknown import API_SERVER_ADDRESS, API_SERVER_PORT

__all__ = ["API_SERVER_ADDRESS", "API_SERVER_PORT", "CONTROLLERS", "bootstrap_objects", "mending"]
