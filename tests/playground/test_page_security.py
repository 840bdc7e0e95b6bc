"""Access control for the demo page's endpoints."""

from urllib.parse import urlsplit

import pytest

from playground.page_client import request_page


@pytest.mark.parametrize(
    "headers",
    [
        pytest.param({"Host": "evil.example"}, id="rebound-name"),
        pytest.param({"Host": "evil.example:80"}, id="rebound-name-with-port"),
        pytest.param({"Host": "127.0.0.1.evil.example"}, id="longer-name"),
        pytest.param({"Host": "[::1"}, id="broken-name"),
        pytest.param({"Sec-Fetch-Site": "cross-site"}, id="another-site"),
        pytest.param({"Sec-Fetch-Site": "same-site"}, id="another-port"),
        pytest.param({"Origin": "http://evil.example"}, id="another-origin"),
        pytest.param({"Origin": "null"}, id="sandboxed-origin"),
    ],
)
@pytest.mark.parametrize("path", ["/play/state", "/play/act/send", "/play/file/F1"])
def test_foreign_host_or_origin_is_forbidden(web_slack, path, headers):
    body = {"text": "hello"} if "act" in path else None

    response = request_page(
        web_slack, path, body, headers=headers, me="UCHAIR", place="CSIG"
    )

    assert response.status == 403
    assert web_slack.person("UCHAIR").messages("CSIG") == []


@pytest.mark.parametrize(
    ("headers", "status"),
    [
        pytest.param({"Origin": None}, 403, id="without-origin"),
        pytest.param({"Content-Type": "text/plain"}, 415, id="not-json"),
        pytest.param({"Content-Type": None}, 415, id="no-type"),
        pytest.param({"Content-Length": "40000000"}, 413, id="too-large"),
    ],
)
def test_actions_require_same_origin_json(web_slack, headers, status):
    query = {"me": "UCHAIR", "place": "CSIG"}

    response = request_page(
        web_slack, "/play/act/send", {"text": "x"}, headers=headers, **query
    )

    assert response.status == status
    assert web_slack.person("UCHAIR").messages("CSIG") == []


def test_actions_require_post(web_slack):
    response = request_page(web_slack, "/play/act/send", me="UCHAIR", place="CSIG")

    assert response.status == 405


@pytest.mark.parametrize("name", ["localhost", "127.0.0.1", "[::1]"])
def test_loopback_host_names_are_accepted(web_slack, name):
    port = urlsplit(web_slack.url).port

    response = request_page(web_slack, "/", headers={"Host": f"{name}:{port}"})

    assert response.status == 200
    assert response.headers["Content-Type"] == "text/html; charset=utf-8"


def test_csp_forbids_external_resources(web_slack):
    response = request_page(web_slack, "/", headers={"Sec-Fetch-Site": "none"})

    policy = response.headers["Content-Security-Policy"]
    assert "default-src 'none'" in policy
    assert "unsafe" not in policy
    assert b"http:" not in response.body
    assert b"https:" not in response.body
    assert response.headers["X-Content-Type-Options"] == "nosniff"


@pytest.mark.parametrize("name", ["page.js", "page.css", "icon.svg", "wire.js"])
def test_static_files_are_served(web_slack, name):
    response = request_page(web_slack, f"/play/{name}")

    assert response.status == 200
    assert response.headers["Content-Type"].startswith(("text/", "image/svg"))


@pytest.mark.parametrize(
    "name", ["nothing.js", "..%2f__init__.py", "%2e%2e", "acts.py"]
)
def test_other_files_are_not_served(web_slack, name):
    assert request_page(web_slack, f"/play/{name}").status == 404
