"""The routes of OpenID Connect and LTI."""

from core.teaching.campus import class_views, entry_views, login_views
from core.web.common.policies import ALWAYS_OPEN, TEACH, route

urlpatterns = [
    route("campus/oidc/<int:number>/", login_views.oidc_login, "oidc-login", ALWAYS_OPEN),
    route("campus/oidc/callback", login_views.oidc_callback, "oidc-callback", ALWAYS_OPEN),
    route("campus/lti/login", login_views.lti_login, "lti-login", ALWAYS_OPEN),
    route("campus/lti/launch", login_views.lti_launch, "lti-launch", ALWAYS_OPEN),
    route("campus/lti/keys", login_views.lti_keys, "lti-keys", ALWAYS_OPEN),
    route("campus/enter/", entry_views.enter, "campus-enter", ALWAYS_OPEN),
    route("class/<slug:code>/campus/", class_views.page, "class-campus", TEACH),
]
