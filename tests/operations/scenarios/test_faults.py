"""The chair and the monitoring service learn of a fault, for as long as it lasts."""

import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult
from pydantic import SecretStr

from bot.services import inbox
from bot.services.email import subscriptions
from bot.services.group import members
from templates.inbox import listing

from support.clocks import Clock, tick
from support.groups import TEAM
from support.mail.mail_server import FROM, SmtpHandler
from support.processes import free_port, wait_for
from support.slack.setup_forms import direct_messages_with

pytestmark = pytest.mark.extended


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def monitor():
    calls = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            calls.append(self.path)
            self.send_response(200)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever).start()
        yield SecretStr(f"http://127.0.0.1:{server.server_port}/push?status=up"), calls
        server.shutdown()


def do(convenor, use_case, user="UCHAIR", **arguments):
    origin = members.Origin(team_id=TEAM, user_id=user, channel_id="CSIG")
    caller = members.find(convenor.deps.db, origin)
    return use_case(*convenor.deps.db_and_clock, caller, **arguments)


def test_failing_backup_is_in_the_inbox_and_stops_the_heartbeat(
    start, settings, monitor, clock, tmp_path
):
    url, calls = monitor
    folder = tmp_path / "backups"
    folder.write_text("in the way")
    changes = {"convenor_heartbeat_url": url, "convenor_backups": folder}
    convenor = start(settings.model_copy(update=changes))
    wait_for(lambda: not convenor.problems())

    tick(convenor)
    assert "backup has failed" in listing(do(convenor, inbox.read)).text
    assert not do(convenor, inbox.read, "UMEMBER")
    assert not calls

    folder.unlink()
    clock.advance(hours=1)
    tick(convenor)
    wait_for(lambda: calls)
    assert not do(convenor, inbox.read)
    assert set(calls) == {"/push?status=up"}


@pytest.mark.filterwarnings("ignore:Session.login_data")
def test_refused_login_is_reported_at_once(slack, start, settings, clock, request):
    login = AuthResult(success=False, handled=False)
    server = Controller(
        SmtpHandler(),
        hostname="127.0.0.1",
        port=free_port(),
        authenticator=lambda *_: login,
        auth_require_tls=False,
    )
    server.start()
    request.addfinalizer(server.stop)
    changes = {
        "convenor_smtp_url": SecretStr(f"smtp://jo:secret@127.0.0.1:{server.port}"),
        "convenor_mail_from": FROM,
        "convenor_url": "https://convenor.example.eu",
    }
    convenor = start(settings.model_copy(update=changes))
    chair = slack.person("UCHAIR")

    do(convenor, subscriptions.subscribe, address="chair@example.org")
    wait_for(lambda: tick(convenor) or direct_messages_with(chair, "refused the login"))
    clock.advance(days=30)  # the email has been given up
    tick(convenor)
    assert "refused the login" in listing(do(convenor, inbox.read)).text
    assert len(direct_messages_with(chair, "Emails aren't being sent")) == 1

    login.success = True
    clock.advance(days=1)
    tick(convenor)
    assert not do(convenor, inbox.read)
