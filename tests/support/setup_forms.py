"""What admins type and press when they set a group up."""

from bot.slack import scopes

GROUP = {"name": "Prevention SIG", "objectives": "Share what keeps people well."}


def an_admin(slack, user_id="UADMIN", *, channels=("CSIG", "CELSE"), **fields):
    """Return an admin of the workspace who is in the channels."""
    fields.setdefault("is_admin", True)
    slack.workspace.add_user(id=user_id, tz="Europe/Tallinn", **fields)
    for channel in channels:
        slack.workspace.channels[channel].members.append(user_id)
    return slack.person(user_id)


def subscribe(slack):
    """Let the local Slack send only the events that the manifest names."""
    slack.installation.events = set(scopes.EVENTS)


def open_setup(slack, person, channel):
    """Type the command and wait for the form."""
    assert person.command("/sig", "setup", channel=channel).ok
    slack.wait_until(lambda: person.view is not None)


def fill(person, values):
    """Fill in the form that is open, and send it."""
    person.fill(values)
    return person.submit()


def change(slack, person, part):
    """Open a part of the settings, from their overview."""
    person.press(person.view, "Edit", value=str(part))
    slack.wait_until(lambda: "Save" in str(person.view.get("submit")))


def set_up(slack, person, channel, **typed):
    """Set a group up in a channel; ``typed`` replaces the usual answers."""
    open_setup(slack, person, channel)
    assert fill(person, GROUP | typed).errors == {}


def texts(person, channel):
    """Return what the person sees in a channel."""
    return [message.text for message in person.messages(channel)]


def told(person, words):
    """Return the direct messages with these words."""
    return [m.text for m in person.direct_messages() if words in m.text]
