"""Benchmarks uploads to a real ``convenor run``: speed, and memory of all processes."""

import itertools
import json
import shutil
import statistics
import subprocess
import threading
import time
from contextlib import closing, contextmanager
from functools import partial
from io import BytesIO

import docx

from bot.cli.demo_group import CAST, CHAIR, CHANNEL, load_sample, seed
from bot.domain.common.clock import system_clock
from bot.playground.server import Playground
from bot.services import exchange
from storage import migrate
from storage.common.database import open_database

from support.costly_files import FILES
from support.processes import environment_of, run_process
from tools.timing import median, print_header, print_row, timed

ROUNDS = 5
PATIENCE = 600  # seconds
NOTICES = ("I'm reading this as", "I'm working on another")


def bench_returned_draft(folder, _rounds):
    """Time an edited Word draft of the sample group from its upload to its preview."""
    with running_group(folder / "returned") as (slack, _):
        chair = slack.person(CHAIR)
        draft = post_draft(chair)
        files = [edited(draft, number) for number in range(ROUNDS + 1)]
        times = [timed(partial(upload, slack, chair, "a.docx", file)) for file in files]
    (folder / "draft.docx").write_bytes(files[0])
    first = times[0] * 1000
    later = statistics.median(times[1:]) * 1000
    if not shutil.which("pandoc"):
        print(f"A returned Word draft: {later:.0f} ms; install pandoc to compare")
        return
    command = ["pandoc", "draft.docx", "-t", "markdown", "-o", "draft.md"]
    pandoc = median(partial(subprocess.run, command, cwd=folder, check=True), ROUNDS)
    print_header("a returned Word draft until its preview, ms", "pandoc")
    print_row("the first, which starts the parser", pandoc, first, 1.5)
    print_row("further ones", pandoc, later, 1.5)


def bench_memory(folder, _rounds):
    """Sample the resident memory of the bot and its children during heavy work."""
    print_header("peak memory of all processes, MB", "aim")
    for name, make in FILES.items():
        data = make()
        with running_group(folder / name) as (slack, bot), sampling(bot.pid) as samples:
            start = time.perf_counter()
            answer = upload(slack, slack.person(CHAIR), name, data)
            seconds = time.perf_counter() - start
        print_row(f"{name}, {len(data) // 1000} kB", 600, max(samples), 1)
        print(f"  after {seconds:.1f} s: {answer[:100]!r}")
    with running_group(folder / "long", practices=250) as (slack, bot):
        chair = slack.person(CHAIR)
        with sampling(bot.pid) as samples:
            draft = edited(post_draft(chair), 0)
            chair.command("/whitepaper", "draft", channel=CHANNEL)
            upload(slack, chair, "a.docx", draft)
            wait(lambda: len(shared_files(chair, ".docx")) == 2)
        print_row("a draft of 250 practices during its upload", 900, max(samples), 1)
        print(f"  {len(shared_files(chair, '.pdf'))} of 2 drafts came with a PDF")


@contextmanager
def running_group(folder, practices=0, **settings):
    """Run the bot for the sample group, with more accepted practices if asked."""
    folder.mkdir()
    url = f"sqlite:///{folder}/bench.db"
    migrate.upgrade(url)
    with Playground() as slack:
        users = [user.user_id for user in CAST]
        for user in users:
            slack.workspace.add_user(id=user)
        slack.workspace.add_channel(id=CHANNEL, name="sig", members=users)
        team = slack.person(CHAIR).user.team_id
        with closing(open_database(url)) as database:
            seed(database, system_clock, team_id=team)
            if practices:
                exchange.import_file(database, system_clock, sample_of(practices, team))
        environment = environment_of(slack, url, channel=CHANNEL)
        environment |= {"LOG_LEVEL": "ERROR", "PORT": "0", **settings}
        with run_process(["-m", "bot", "run"], environment, folder) as bot:
            slack.wait_for_bot()
            yield slack, bot


def sample_of(size, team):
    """Return the sample group's file with ``size`` accepted practices."""
    sample = load_sample(team, today=system_clock().date())
    accepted = [entry for entry in sample["practices"] if entry["status"] == "accepted"]
    copies = itertools.islice(itertools.cycle(accepted), size - len(accepted))
    sample["practices"] += [
        entry | {"id": f"P-{number}", "title": f"Practice number {number}"}
        for number, entry in enumerate(copies, start=100)
    ]
    return json.dumps(sample).encode()


def post_draft(chair):
    """Have a draft posted, and return its Word file."""
    chair.command("/whitepaper", "draft", channel=CHANNEL)
    wait(lambda: shared_files(chair, ".docx"))
    return chair.download(shared_files(chair, ".docx")[0])


def shared_files(person, suffix):
    files = (file for message in person.messages(CHANNEL) for file in message.files)
    return [file for file in files if file.name.endswith(suffix)]


def edited(data, number):
    document = docx.Document(BytesIO(data))
    longest = max(document.paragraphs, key=lambda paragraph: len(paragraph.text))
    longest.add_run(f" This is edit {number}.")
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def upload(slack, person, name, data):
    """Send a file to the bot, and return the text of its answer."""

    def answers():
        texts = (m.text for m in person.direct_messages() if m.user != person.id)
        return [text for text in texts if not text.startswith(NOTICES)]

    before = len(answers())
    person.upload(slack.workspace.direct_channel(person.id).id, name, data)
    wait(lambda: len(answers()) > before)
    return answers()[-1]


def tree_megabytes(pid):
    """Return the resident memory of a process and its children."""
    listing = subprocess.check_output(["/bin/ps", "-A", "-o", "pid=,ppid=,rss="])
    rows = (map(int, line.split()) for line in listing.splitlines())
    kibibytes = sum(size for own, parent, size in rows if pid in {own, parent})
    return kibibytes * 1024 / 10**6


def wait(condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline, "the bot did not answer"
        time.sleep(0.01)


@contextmanager
def sampling(pid):
    """Yield a list that receives the memory of a process tree until the block ends."""
    samples = [tree_megabytes(pid)]
    is_done = threading.Event()

    def sample():
        while not is_done.wait(0.05):
            samples.append(tree_megabytes(pid))

    thread = threading.Thread(target=sample)
    thread.start()
    try:
        yield samples
    finally:
        is_done.set()
        thread.join()
