"""Where the official nginx image reads its configuration. It fills in each template, and writes it among the sites."""

TEMPLATES, SITES = "/etc/nginx/templates/", "/etc/nginx/conf.d/"
SITE_PATTERN, DEFAULT_SITE = f"{SITES}*.conf", f"{SITES}default.conf"
