"""A page keeps its text and styles, and loses whatever could run or name an address."""

import pytest

from core.lib.kube.page_addresses import parse_address
from core.linux.programs.http import Response
from core.web.dashboard.browser.documents import PROLOGUE, document_of


def page(body, kind="text/html; charset=utf-8"):
    return document_of(Response(200, (("Content-Type", kind),), body))


@pytest.mark.parametrize(
    ("body", "kept"),
    [
        ('<p class="a" style="color:red" onclick="x()">1 &lt; 2</p>', '<p class="a" style="color:red">1 &lt; 2</p>'),
        ("<style>p > b { color: red }</style>", "<style>p > b { color: red }</style>"),
        ("<script>x('<p>')</script>a", "a"),
        ('<a href="/x" ping="/y" target="_top">a</a>', "<a>a</a>"),
        ('<meta http-equiv="refresh" content="0;url=/"><base href="/"><link rel="dns-prefetch" href="//a">', ""),
        ('<form action="/x"><button formaction="/y">a</button></form>', '<form><button disabled="">a</button></form>'),
        ('<img src="/x" srcset="/y"><iframe src="/z"></iframe><object data="/x"></object>', "<img>"),
        ('<img src="data:image/png;base64,AA">', '<img src="data:image/png;base64,AA">'),
        ('<svg><a xlink:href="/x"><set attributeName="href" to="/y"/></a></svg>', "<svg><a></a></svg>"),
        ("<svg><style><meta http-equiv=refresh></style>", r"<svg><style>\3c meta http-equiv=refresh></style>"),
        ("<p title='\"><meta>'><!-- <meta> -->", '<p title="&quot;&gt;&lt;meta&gt;">'),
        ("<math><mtext><mglyph><style><img src=x>", r"<style>\3c img src=x>"),
        ("<noscript><p title='</noscript><meta>'>", '<p title="&lt;/noscript&gt;&lt;meta&gt;">'),
        ("<select><style></select><meta></style>", r'<select disabled=""><style>\3c /select>\3c meta></style>'),
        ("&#60;meta&#x3e;<![CDATA[<meta>]]>", "&lt;meta&gt;"),
        pytest.param(f"<p title='&#{'9' * 5000};'>&#{'9' * 5000};", '<p title="\ufffd">\ufffd', id="huge reference"),
        ("<title><meta></title>", "<title>&lt;meta&gt;</title>"),
    ],
)
def test_only_listed_markup_stays(body, kept):
    assert page(body).html == PROLOGUE + kept


@pytest.mark.parametrize("kind", ["text/plain", "application/json", "image/svg+xml"])
def test_other_types_show_as_text(kind):
    assert page("<b>caf\xc3\xa9</b>", kind).html.endswith("<pre>&lt;b&gt;café&lt;/b&gt;</pre>")


@pytest.mark.parametrize(
    ("text", "url"),
    [
        (" Web ", "http://web/"),
        ("web:8080/a b?c=ä#d", "http://web:8080/a%20b?c=%C3%A4"),
        ("HTTPS://shop.example.com:443", "https://shop.example.com/"),
        *((bad, None) for bad in ("", "a b", "web:0", "web:x", "ftp://web", "a@web", "[", "web/\r\nX: y", "x" * 3000)),
    ],
)
def test_an_address_is_an_http_url(text, url):
    address = parse_address(text)
    assert (address and address.url) == url
