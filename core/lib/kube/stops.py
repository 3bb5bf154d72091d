"""What stopped a call. The code that decides this records it, so an explanation does not have to guess."""

from enum import StrEnum

DETAIL_MAX = 400


class Stop(StrEnum):
    """The values are stored in the journal. A comment says what the call's `stop_detail` holds."""

    # The address
    UNKNOWN_ADDRESS = "unknown-address"
    UNUSED_POD_ADDRESS = "unused-pod-address"
    NO_INTERNET = "no-internet"
    POD_FROM_OUTSIDE = "pod-from-outside"  # the Pod
    CLUSTER_IP_FROM_OUTSIDE = "cluster-ip-from-outside"  # the Service

    # A Service's rules, and policies
    SERVICE_PING = "service-ping"  # the Service
    NO_SERVICE_RULE = "no-service-rule"  # the Service
    NO_ENDPOINTS = "no-endpoints"  # the Service
    NO_LOCAL_ENDPOINTS = "no-local-endpoints"  # the node
    FIREWALL = "firewall"  # the iptables rule
    LOOP = "loop"
    POLICY = "policy"

    # The port. For a Pod, the detail lists its listening sockets.
    CLOSED_PORT = "closed-port"
    LOOPBACK_ONLY = "loopback-only"
    OTHER_PROTOCOL = "other-protocol"
    CLOSED_LOCALHOST = "closed-localhost"
    CLOSED_FORWARDED_PORT = "closed-forwarded-port"
    CLOSED_NODE_PORT = "closed-node-port"  # the node
    CLOSED_BUILTIN_PORT = "closed-builtin-port"  # the ports of that built-in server
    BACKLOG_FULL = "backlog-full"
    NOT_ACCEPTING = "not-accepting"

    # Faults
    NODE_DOWN = "node-down"  # the node, or nothing if none was running
    PARTITION = "partition"  # the targets at both ends of the link, separated by a space
    IMPAIRMENT = "impairment"  # see `core.linux.network.stops.impairment_detail`
    RANDOM_ADDRESS = "random-address"
    PAUSED_DAEMON = "paused-daemon"  # its target, such as `kubelet/worker-1`
    API_SERVER_DOWN = "api-server-down"
    DEAD_CONNECTION = "dead-connection"

    # The workstation and its tunnels
    NOT_FORWARDED = "not-forwarded"  # the ports that were forwarded
    CLOSED_DOCKER_PORT = "closed-docker-port"  # the container's port
    FORWARDED_POD_GONE = "forwarded-pod-gone"
    FORWARDED_TLS = "forwarded-tls"
    PROXY_TLS = "proxy-tls"
    DOCKER_TLS = "docker-tls"
    KUBELET_UNREACHABLE = "kubelet-unreachable"  # the node
    NO_PROXY_PORT = "no-proxy-port"  # the port in the URL

    # TLS
    PLAIN_PORT = "plain-port"
    TLS_PORT = "tls-port"
    UNTRUSTED_ISSUER = "untrusted-issuer"
    SELF_SIGNED = "self-signed"
    WRONG_HOST_NAME = "wrong-host-name"  # the names in the certificate
    EXPIRED_CERTIFICATE = "expired-certificate"

    # An Ingress controller, a Gateway, or another built-in server
    NO_ROUTE = "no-route"  # the resource whose rules the proxy reads
    NO_BACKEND = "no-backend"  # the Service, if the rule leads to one
    SOURCE_RANGE = "source-range"
    LOGIN_REQUIRED = "login-required"
    AUTH_SERVICE = "auth-service"
    INVALID_ACCESS_SETTING = "invalid-access-setting"
    BODY_TOO_LARGE = "body-too-large"
    MALFORMED_REQUEST = "malformed-request"
    BUILTIN_RESPONSE = "builtin-response"  # the message in the response
    NOT_SIMULATED = "not-simulated"  # the simulator's notice

    # The Pod of `kubectl run -i`
    COMMAND_EXITED = "command-exited"  # the last line of its log
    COMMAND_NOT_STARTED = "command-not-started"  # the runtime's message
    POD_NOT_STARTED = "pod-not-started"


OF_COMMANDS = (Stop.COMMAND_EXITED, Stop.COMMAND_NOT_STARTED, Stop.POD_NOT_STARTED)
QUOTING = (Stop.BUILTIN_RESPONSE, Stop.COMMAND_EXITED, Stop.COMMAND_NOT_STARTED)
"""Their details can repeat any text of the caller."""
