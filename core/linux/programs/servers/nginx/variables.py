"""The names of nginx's variables."""

import re

VARIABLE = re.compile(r"\$(?:([1-9])|\{(\w+)\}|(\w+))", re.ASCII)
PREFIXES = (
    "arg_",
    "cookie_",
    "http_",
    "sent_http_",
    "upstream_",
    "ssl_",
    "fastcgi_",
    "realip_",
    "sent_trailer_",
    "geoip_",
    "proxy_protocol_",
)
BUILT_IN = """
    ancient_browser args binary_remote_addr body_bytes_sent bytes_sent connection connection_requests connection_time
    connections_active connections_reading connections_waiting connections_writing content_length content_type
    date_gmt date_local document_root document_uri gzip_ratio host hostname http2 http3 https invalid_referer is_args
    is_request_port limit_conn_status limit_rate limit_req_status modern_browser msec msie nginx_version pid pipe
    proxy_add_via proxy_add_x_forwarded_for proxy_host proxy_port query_string realpath_root remote_addr remote_port
    remote_user request request_body request_body_file request_completion request_filename request_id request_length
    request_method request_port request_time request_uri scheme secure_link secure_link_expires server_addr
    server_name server_port server_protocol slice_range status tcpinfo_rcv_space tcpinfo_rtt tcpinfo_rttvar
    tcpinfo_snd_cwnd time_iso8601 time_local uid_got uid_reset uid_set uri
"""
NAMES = frozenset(BUILT_IN.split())


def is_built_in(name: str) -> bool:
    """Return whether nginx has the variable. One that the simulator does not fill is empty."""
    return name in NAMES or name.startswith(PREFIXES) or name.isdecimal()
