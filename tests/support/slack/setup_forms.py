"""Helpers for setting up a group as a workspace admin."""

from bot.slack import scopes

GROUP = {"name": "Prevention SIG", "objectives": "Share what keeps people well."}


def add_admin(slack, user_id="UADMIN", *, channels=("CSIG", "CELSE"), **fields):
    """Return an admin of the workspace who is in the channels."""
    fields.setdefault("is_admin", True)
    slack.workspace.add_user(id=user_id, tz="Europe/Tallinn", **fields)
    for channel in channels:
        slack.workspace.channels[channel].members.append(user_id)
    return slack.person(user_id)


def subscribe(slack):
    """Restrict the local Slack to the events listed in the manifest."""
    slack.installation.events = set(scopes.EVENTS)


def open_setup(slack, person, channel):
    """Type the command and wait for the form."""
    assert person.command("/sig", "setup", channel=channel).ok
    slack.wait_until(lambda: person.view is not None)


def fill(person, values):
    """Fill in and submit the open form."""
    person.fill(values)
    return person.submit()


def open_settings_section(slack, person, part):
    """Open a settings section from the overview."""
    person.press(person.view, "Edit", value=str(part))
    slack.wait_until(lambda: "Save" in str(person.view.get("submit")))


def set_up(slack, person, channel, **values):
    """Set up a group in a channel; ``values`` overrides the default answers."""
    open_setup(slack, person, channel)
    assert fill(person, GROUP | values).errors == {}


def texts(person, channel):
    """Return what the person sees in a channel."""
    return [message.text for message in person.messages(channel)]


def direct_messages_with(person, words):
    """Return the direct messages with these words."""
    return [m.text for m in person.direct_messages() if words in m.text]
