"""The short privacy notice on the forms that newcomers see."""

from slack_sdk.models.blocks import SectionBlock

from templates.common.messages import button, section

READ = "privacy_read"
SHORT = (
    "*Your data:* I store your Slack ID and what you enter here so that the group can "
    "run. You can view, correct or delete it at any time."
)


def short_notice(sig_id: int) -> SectionBlock:
    """Return the one-line privacy notice, with a button for the full text."""
    return section(SHORT, button("Read more", READ, sig_id))
