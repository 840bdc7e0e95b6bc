"""What people are told when long work could not be finished."""

INTERRUPTED = (
    "Sorry, I was interrupted and couldn't finish what you asked for. Please try again."
)
