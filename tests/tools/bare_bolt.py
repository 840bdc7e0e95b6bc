"""A minimal Bolt app that opens and saves a form: the benchmark's baseline."""

import importlib
import os
import sqlite3
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

from slack_bolt import App
from slack_bolt.adapter.socket_mode import SocketModeHandler
from slack_sdk import WebClient

THREADS = 32  # same as Convenor
VIEW = {
    "type": "modal",
    "callback_id": "bare",
    "title": {"type": "plain_text", "text": "Bare"},
    "submit": {"type": "plain_text", "text": "Submit"},
    "blocks": [
        {
            "type": "input",
            "block_id": "title",
            "label": {"type": "plain_text", "text": "Title"},
            "element": {"type": "plain_text_input", "action_id": "value"},
        }
    ],
}


def main() -> None:
    """Run the app, also importing the named libraries."""
    for name in sys.argv[1:]:
        importlib.import_module(name)
    lock = threading.Lock()
    database = sqlite3.connect("bare.db", check_same_thread=False)
    database.execute("PRAGMA journal_mode = WAL")
    database.execute("PRAGMA synchronous = FULL")
    database.execute("CREATE TABLE IF NOT EXISTS form (typed)")
    client = WebClient(os.environ["SLACK_BOT_TOKEN"], os.environ["SLACK_API_URL"])
    app = App(
        client=client,
        token_verification_enabled=False,
        listener_executor=ThreadPoolExecutor(THREADS),
    )

    @app.command("/practice")
    def practice(ack, body, client):
        ack()
        client.views_open(trigger_id=body["trigger_id"], view=VIEW)

    @app.view("bare")
    def submitted(ack, view):
        with lock, database:
            database.execute("INSERT INTO form VALUES (?)", [str(view["state"])])
        ack()

    SocketModeHandler(app, os.environ["SLACK_APP_TOKEN"], concurrency=THREADS).connect()
    threading.Event().wait()


if __name__ == "__main__":
    main()
