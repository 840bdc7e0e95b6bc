"""The message shown when a long-running job is interrupted."""

INTERRUPTED = (
    "Sorry, I was interrupted and couldn't finish what you asked for. Please try again."
)
