"""One installation, several workspaces: adding, using, renewing, removing."""

import http.client
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from dataclasses import dataclass
from urllib.parse import urlsplit

import pytest

from bot import app as composition
from bot.cli import slack_checks
from bot.cli.live import command as live_command
from bot.domain.common.permissions import Role
from bot.domain.group.models import Membership, Person, Sig
from bot.playground.api.oauth import allow
from bot.playground.server import Playground
from bot.playground.transport import LoopbackServer
from bot.settings import SettingsError, load
from bot.slack.oauth import OAuthWorkspaces
from bot.web import routes as web
from storage.group import members, sigs

from support.clocks import RunningClock, tick
from support.groups import onboard
from support.processes import wait_for
from support.slack.fault_scenarios import InProcessTransport
from support.slack.forms import messages_with, share_practice
from support.slack.setup_forms import add_admin, set_up
from who_may.checker import dump

pytestmark = pytest.mark.extended

KEY = "k" * 32
NEW_KEY = "n" * 32
OAUTH_SETTINGS = {
    "slack_client_id": "1.2",
    "slack_client_secret": "playground-client",
    "slack_signing_secret": "playground-signing-secret",
    "convenor_key": KEY,
    "convenor_url": "https://convenor.example.eu",
}
on_both_databases = pytest.mark.parametrize(
    "database_url", ["sqlite", "postgresql"], indirect=True
)


@dataclass
class Host:
    """A bot that serves workspaces A and B; C is not on the allow list."""

    bot: composition.Convenor
    values: dict
    url: str
    slacks: dict[str, Playground]

    def open(self, address, cookie=""):
        parts = urlsplit(address)
        with closing(http.client.HTTPConnection(urlsplit(self.url).netloc)) as browser:
            browser.request(
                "GET", f"{parts.path}?{parts.query}", None, {"Cookie": cookie}
            )
            response = browser.getresponse()
            return response.headers, response.read().decode()

    def authorise(self, name):
        """Authorise in Slack; return the redirect URL and the browser's cookie."""
        headers, _ = self.open("/slack/install")
        redirect = allow(self.slacks[name].site, headers["Location"])
        return redirect, headers["Set-Cookie"].partition(";")[0]

    def install(self, name):
        return self.open(*self.authorise(name))[1]

    def group(self, name):
        """Add the app and set a group up; return its Slack and its chair."""
        assert "/sig setup" in self.install(name)
        slack = self.slacks[name]
        chair = slack.person(f"U{name}ADMIN")
        set_up(slack, chair, f"C{name}", name=f"Group {name}")
        onboard(self.bot.deps.db, f"C{name}", chair.user.id, team=slack.team_id)
        slack.wait_until(lambda: messages_with(chair, f"C{name}", f"Group {name}"))
        return slack, chair

    def remove(self, name):
        self.slacks[name].admin.uninstall()
        wait_for(lambda: self.bot.deps.workspaces.of(f"TEAM{name}") is None)

    def names(self):
        with self.bot.deps.db.read() as session:
            return [sig.name for sig in sigs.all_sigs(session)]

    def second_process(self, **changes):
        """Return the workspaces as a second process sees them."""
        return OAuthWorkspaces(
            load(None, **self.values | changes), *self.bot.deps.db_and_clock
        )


@pytest.fixture
def database_url(request):
    return request.getfixturevalue(f"{getattr(request, 'param', 'sqlite')}_url")


@pytest.fixture
def clock():
    return RunningClock()


@pytest.fixture
def host(database_url, clock):
    with ExitStack() as stack:
        slacks = {}
        for name in "ABC":
            slack = Playground(
                team_id=f"TEAM{name}", bot_user_id=f"UBOT{name}", clock=clock
            )
            slacks[name] = stack.enter_context(slack)
            slack.workspace.add_channel(id=f"C{name}")
            add_admin(slack, f"U{name}ADMIN", channels=[f"C{name}"])
        slacks["A"].site.neighbours += [slacks["B"].site, slacks["C"].site]
        values = OAUTH_SETTINGS | {
            "slack_api_url": slacks["A"].api_url,
            "database_url": database_url,
            "convenor_workspaces": "TEAMA, TEAMB",
        }
        bot = composition.build(load(None, **values), clock=clock)
        stack.callback(bot.close)
        bot.set_up()
        for slack in slacks.values():
            slack.courier._transport = InProcessTransport(bot.slack)
        server = LoopbackServer(host="127.0.0.1", port=0)
        server.start(
            web.create(bot, slack_over_http=True, on_started=int, on_stopped=int)
        )
        stack.callback(server.close)
        yield Host(bot, values, server.url, slacks)


@on_both_databases
def test_workspaces_are_isolated_and_tokens_encrypted(host):
    (first, one) = host.group("A")
    (second, other) = host.group("B")

    share_practice(second, other, channel="CB")
    second.wait_until(lambda: messages_with(other, "CB", "has been accepted"))
    one.open_home()
    first.wait_until(lambda: one.home)

    assert not first.said("Remote heart check")
    assert not first.said("Group B")
    assert "xoxb" not in str(dump(host.bot.deps.db))
    assert [call.error for call in first.calls if not call.ok] == []


def test_new_channel_is_greeted_in_its_workspace(host):
    host.install("A")
    host.install("B")
    slack = host.slacks["B"]
    slack.workspace.add_channel(id="CNEW", bot_is_member=False)

    slack.admin.invite_bot("CNEW")

    slack.wait_until(lambda: slack.said("/sig setup"))


def test_guest_cannot_use_group_from_own_workspace(host):
    host.group("A")
    host.install("B")
    slack = host.slacks["B"]
    guest = host.slacks["B"].person("UBADMIN")
    with host.bot.deps.db.begin() as session:
        person = members.add_person(session, Person(team_id="TEAMB", user_id="UBADMIN"))
        membership = Membership(sig_id=1, person_id=person.id, role=Role.EXTERNAL)
        members.set_membership(session, membership)

    guest.command("/practice", "list", channel="CB")

    slack.wait_until(lambda: messages_with(guest, "CB", "no group in this channel"))


def test_imported_group_is_not_movable_with_several_workspaces(host):
    host.install("A")
    with host.bot.deps.db.begin() as session:
        imported = sigs.add(session, Sig(name="Imported"))
        assert sigs.movable(session, "TEAMA") == (imported,)

    host.install("B")

    with host.bot.deps.db.read() as session:
        assert sigs.movable(session, "TEAMB") == ()


def test_failed_install_changes_nothing_and_explains(host):
    redirect, cookie = host.authorise("A")

    assert "a different browser" in host.open(redirect)[1]
    assert "a different browser" in host.open(f"{redirect}%C3%A4", cookie)[1]
    assert (
        "Permission wasn&#39;t granted"
        in host.open(redirect.replace("code=", "error="), cookie)[1]
    )
    assert (
        "didn&#39;t confirm"
        in host.open(redirect.replace("code=", "code=x"), cookie)[1]
    )
    assert "allow TEAMC" in host.install("C")
    assert not host.bot.deps.workspaces.installations()
    host.slacks["C"].person("UCADMIN").command("/practice", channel="CC")
    assert host.slacks["C"].said("/slack/install")


@on_both_databases
def test_token_is_refreshed_by_one_process_even_after_expiry(host, clock):
    slack = host.slacks["A"]
    slack.installation.rotates = True
    host.install("A")
    barrier = threading.Barrier(2)

    def renew(process):
        (task,) = process.due_tasks()
        barrier.wait()
        task()

    for hours in (7, 7, 100):
        clock.advance(hours=hours)
        with ThreadPoolExecutor(2) as pool:
            list(pool.map(renew, [host.second_process(), host.second_process()]))
        assert host.second_process().of("TEAMA").client.auth_test()["ok"]
    assert [call.ok for call in slack.calls if call.method == "oauth.v2.access"] == [
        True
    ] * 4


@pytest.mark.essential
def test_failed_refresh_is_retried(host, clock):
    slack = host.slacks["A"]
    slack.installation.rotates = True
    host.install("A")
    slack.faults.refuse("service_unavailable", method="oauth.v2.access")

    for minutes in (13 * 60, 2):
        clock.advance(minutes=minutes)
        host.bot.tick()

    assert host.second_process().of("TEAMA").client.auth_test()["ok"]


def test_key_rotation_needs_both_keys_once(host):
    host.install("A")
    with pytest.raises(SettingsError, match="CONVENOR_KEY can't decrypt"):
        host.second_process(convenor_key=NEW_KEY).reencrypt_tokens()

    host.second_process(convenor_key=f"{NEW_KEY}, {KEY}").reencrypt_tokens()

    assert (
        host.second_process(convenor_key=NEW_KEY).of("TEAMA").client.auth_test()["ok"]
    )


@pytest.mark.slow
@on_both_databases
def test_uninstalled_workspace_is_erased_after_thirty_days(host, clock):
    host.group("A")
    share_practice(*host.group("B"), channel="CB")
    tick(host.bot)
    host.remove("B")

    for days in (9, 20):
        clock.advance(days=days)
        tick(host.bot)
    assert (host.names(), host.bot.problems()) == (["Group A", "Group B"], [])
    assert "removed the app" in str(
        [*slack_checks.check_workspaces(load(None, **host.values))]
    )
    clock.advance(days=2)
    tick(host.bot)

    assert host.names() == ["Group A"]
    contents = str(dump(host.bot.deps.db))
    assert not [
        text for text in ("TEAMB", "UBADMIN", "Remote heart") if text in contents
    ]


def test_live_check_uses_the_named_workspace(host):
    host.group("B")
    settings = load(None, **host.values)

    assert live_command._client(settings, "TEAMB").auth_test()["team_id"] == "TEAMB"
    with pytest.raises(SettingsError, match="Add --workspace"):
        live_command._client(settings, "")


def test_reinstall_keeps_data_despite_late_event(host, clock):
    host.group("A")
    host.remove("A")

    host.install("A")
    host.second_process().verify_uninstall("TEAMA")
    clock.advance(days=40)
    tick(host.bot)

    assert host.names() == ["Group A"]


@pytest.mark.parametrize(
    ("error", "remaining"), [("account_inactive", []), ("token_revoked", ["Group A"])]
)
def test_without_event_only_account_inactive_means_uninstall(
    host, clock, error, remaining
):
    slack, _ = host.group("A")
    slack.faults.refuse(error, 10, method="auth.test")

    for days in (1, 31):
        clock.advance(days=days)
        tick(host.bot)

    assert host.names() == remaining


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"slack_client_secret": ""}, "needs SLACK_CLIENT_SECRET"),
        ({"convenor_key": ""}, "needs CONVENOR_KEY"),
        ({"convenor_key": f"{KEY},short"}, "too short"),
        ({"convenor_url": None}, "needs CONVENOR_URL"),
        ({"convenor_channel": "CSIG"}, "only works with a single workspace"),
        ({"convenor_workspaces": "cebr.slack.com"}, "workspace IDs"),
    ],
)
def test_invalid_oauth_setting_is_named(changes, message):
    with pytest.raises(SettingsError, match=message):
        load(None, **OAUTH_SETTINGS | changes)
