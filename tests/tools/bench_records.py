"""Benchmarks the publications' time and memory, and erasing a person's data."""

import multiprocessing
import resource
import time
from concurrent.futures import ProcessPoolExecutor

from bot.domain.common.outbox import MessageKind
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from bot.memory import budget
from bot.services.group.unit_of_work import UserUnitOfWork
from bot.services.overview import privacy
from bot.services.whitepaper.comments import store_comment
from storage import migrate
from storage.common.database import open_database
from storage.whitepaper import sections
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import publications

from support.paper.factories_paper import AS_OF
from tools.bench_papers import UNLIMITED_MEGABYTES, with_practices
from who_may.scene import Scene, clock
from who_may.seed import seed_scene

SIZES = (20, 200, 1000)


def bench_publications(_folder, _rounds):
    """Render each publication as a PDF in a new process."""
    print(
        f"{'as PDF: s, MB of the typesetter':<36}"
        + "".join(f"{size:>20}" for size in SIZES)
    )
    spawn = multiprocessing.get_context("spawn")
    with ProcessPoolExecutor(1, spawn, max_tasks_per_child=1) as pool:
        for kind in (
            PublicationKind.POSITION,
            PublicationKind.BOOKLET,
            PublicationKind.REPORT,
        ):
            cells = pool.map(_measure_pdf, [kind] * len(SIZES), SIZES)
            print(f"{kind.word:<36}" + "".join(f"{cell:>20}" for cell in cells))


def _measure_pdf(kind, size):
    budget.megabytes = UNLIMITED_MEGABYTES
    snapshot = with_practices(size)
    start = time.perf_counter()
    draft = documents.build_draft(snapshot, as_of=AS_OF)
    publications.files(draft, kind, [], forms=[ExportFormat.PDF])
    # This process's own peak is no use: it starts from that of its parent.
    memory = resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss // 1024
    return f"{time.perf_counter() - start:.1f}, {memory}"


def bench_erasure(folder, _rounds):
    """Erase a person with 10,000 comments, mentions, log entries and messages."""
    url = f"sqlite:///{folder}/erasing.db"
    migrate.upgrade(url)
    scene = seed_scene(Scene(open_database(url, clock=clock)), "Group")
    with scene.database.begin() as session:
        own, other = (
            UserUnitOfWork.for_caller(scene.callers[name], session, clock())
            for name in ("author", "chair")
        )
        section = sections.list_sections(session, scene.sig.id)[1]
        for number in range(2500):
            store_comment(
                own, section, content=("A comment.", ""), nonce=f"own{number}"
            )
            store_comment(
                other, section, content=("Ask <@UAUTHOR>.", ""), nonce=f"other{number}"
            )
            own.enqueue(
                MessageKind.ACTION_DIGEST, 1, to="UAUTHOR", key=f"bench{number}"
            )
    subject = {"person_id": own.actor_id}
    for label, operation in {
        "copy": lambda: scene.do(privacy.copy, "author"),
        "preview": lambda: scene.do(privacy.preview, "author", **subject),
        "delete": lambda: scene.do(privacy.erase, "author", **subject),
        "write the file anew": scene.database.compact,
    }.items():
        start = time.perf_counter()
        operation()
        elapsed = (time.perf_counter() - start) * 1000
        print(f"{'a person with 10,000 traces, ms: ' + label:<62}{elapsed:>18.0f}")
    scene.database.close()
