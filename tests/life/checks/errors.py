"""No request ends in an unexpected error."""

_EXPECTED = {
    ("views.publish", "hash_conflict"),  # two updates have crossed; the bot retries
    ("files.getUploadURLExternal", "http_503"),  # only when a rule asks for it
}
_SDK_ON_503 = (
    "Failed to decode Slack API response: Received a response in a non-JSON format: "
    "upstream error"
)


def check(group, event):
    bot = group.bot
    while not bot.errors.empty():
        message = bot.errors.get().getMessage()
        assert message == _SDK_ON_503, f"An error was logged: {message}"
    assert not bot.slack.complaints, f"Slack complains: {bot.slack.complaints}"
    refused = [(call.method, call.error) for call in bot.slack.calls if call.error]
    unexpected = set(refused) - _EXPECTED
    assert not unexpected, f"Slack refused: {unexpected}"
    failures = [item.failure for item in bot.slack.deliveries if item.failure]
    assert not failures, f"A request was not acknowledged: {failures}"
    bot.slack.calls.clear()
    bot.slack.deliveries.clear()
