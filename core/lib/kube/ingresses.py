"""Which Ingresses belong to the cluster's simulated ingress controller."""

from collections.abc import Callable

from core.lib.kube.aliases import NO_ALIASES, SERVED, Aliases
from core.lib.kube.ingress_annotations import CHECKS, PREFIX
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.wellknown import INGRESS_CLASS

INGRESSES, INGRESS_CLASSES = "ingresses.networking.k8s.io", "ingressclasses.networking.k8s.io"
CONTROLLER, CLASS_NAME = "cluster-viz.dev/simulated-ingress", "simulated"
CONTROLLER_ADDRESS = "198.51.100.1"  # TEST-NET-2 of RFC 5737
NGINX_CONTROLLER, NGINX_CLASS = "k8s.io/ingress-nginx", "nginx"
IS_DEFAULT = "ingressclass.kubernetes.io/is-default-class"
INSTALLED = "cluster-viz.dev/installed-controller"  # on an IngressClass that a Pod of ingress-nginx has taken over
PROXY_NAME = "ingress-nginx"
ANNOTATION_PREFIX = PREFIX
ANNOTATIONS = tuple(PREFIX + name for name in CHECKS)
REWRITE_TARGET, USE_REGEX = (PREFIX + name for name in ("rewrite-target", "use-regex"))


def class_of(ingress: Obj) -> str:
    """Return the name of an Ingress's class, or nothing if it has none."""
    return (ingress.get("spec") or {}).get("ingressClassName") or annotations_of(ingress).get(INGRESS_CLASS, "")


def controller_name(ingress_class: Obj) -> str:
    """Return the controller that an IngressClass names."""
    return str((ingress_class.get("spec") or {}).get("controller") or "")


def is_served(ingress: Obj, find_class: Callable[[str], Obj | None], aliases: Aliases = NO_ALIASES) -> bool:
    """Return whether the simulated controller serves an Ingress. It stands in for ingress-nginx until you install that."""
    name = class_of(ingress)
    if name and (found := find_class(name)) is not None:
        controller = controller_name(found)
        is_replaced = controller in (NGINX_CONTROLLER, *aliases.ingress) or name in aliases.ingress
        return controller == CONTROLLER or (is_replaced and INSTALLED not in annotations_of(found))
    return name in ("", NGINX_CLASS, *aliases.ingress)


def controller_warnings(
    ingress: Obj, find_class: Callable[[str], Obj | None], aliases: Aliases = NO_ALIASES
) -> list[str]:
    """Return a warning if an Ingress's class belongs to a controller that the simulator lacks, such as Traefik.

    A controller of example.com exists on no real cluster either.
    """
    controller = controller_name(find_class(class_of(ingress)) or {})
    if is_served(ingress, find_class, aliases) and not is_served(ingress, find_class):
        return [SERVED.format(kind="Ingress", name=controller or class_of(ingress))]
    if controller in ("", CONTROLLER) or PROXY_NAME in controller or controller.startswith("example.com/"):
        return []
    return [
        f"cluster-viz: only ingress-nginx is simulated, and the class of this Ingress has the controller {controller}"
    ]


def service_backends(ingress: Obj) -> list[tuple[str, Obj]]:
    """Return the host and path of each route, or `*` for the default backend, with its reference to a Service."""
    return [(route, service) for _, route, service in backend_fields(ingress)]


def backend_fields(ingress: Obj) -> list[tuple[tuple[str | int, ...], str, Obj]]:
    """Return each entry of `service_backends`, preceded by the path of its field."""
    spec = ingress.get("spec") or {}
    backends: list[tuple[tuple[str | int, ...], str, Obj]] = [
        (
            ("spec", "rules", number, "http", "paths", index, "backend"),
            rule.get("host", "") + (path.get("path") or "/"),
            path.get("backend") or {},
        )
        for number, rule in enumerate(spec.get("rules") or ())
        for index, path in enumerate((rule.get("http") or {}).get("paths") or ())
    ]
    backends.append((("spec", "defaultBackend"), "*", spec.get("defaultBackend") or {}))
    return [(field, route, backend["service"]) for field, route, backend in backends if backend.get("service")]


def ingress_address(ingress: Obj) -> str:
    """Return the address in an Ingress's status, or else that of the simulated controller."""
    published = ((ingress.get("status") or {}).get("loadBalancer") or {}).get("ingress") or [{}]
    return str(published[0].get("ip") or CONTROLLER_ADDRESS)


def is_backend_port(service_port: Obj, port: int | str) -> bool:
    """Return whether a backend's port, which is a name or a number, means this port of a Service."""
    return port in (service_port.get("name"), service_port["port"])
