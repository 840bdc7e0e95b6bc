"""The state of one life: its people, what they have written, and the log."""

from itertools import takewhile
from random import Random

from bot.playground.workspace import direct_id

from life.events import MARKER, Event, Output, Written

CHANNEL = "CSIG"
_SUBJECTS = ("Nurses", "Pharmacies", "Hospitals", "Regions", "Carers", "Start-ups")
_VERBS = ("share", "test", "buy", "fund", "compare", "review")
_OBJECTS = ("records", "sensors", "vouchers", "R&D results", "e-services", "apps")


class NothingToDoError(Exception):
    """The group has nothing that the rule could act on."""


class Group:
    """Runs the ``checks`` after each request."""

    def __init__(self, bot, folder):
        self.bot = bot
        self.clock = bot.clock
        self.folder = folder
        self.workspace = bot.slack.workspace
        self.workspace.add_channel(id=CHANNEL, name="sig")
        self.random = Random(0)  # noqa: S311 - seeded for each step
        self.checks = []
        self.people = []
        self.written = {}
        self.history = []
        self.erased = set()
        self.published = {}
        self.published_files = {}
        self.log = []
        self.requests = 0
        self._displayed = 0

    def pick(self, candidates):
        if not (candidates := list(candidates)):
            raise NothingToDoError
        return self.random.choice(candidates)

    def chance(self, probability):
        return self.random.random() < probability

    def number(self, table, *statuses):
        """Return the number of a record, usually one with such a status."""
        rows = self.bot.rows(
            f"SELECT number, status FROM {table} WHERE number > 0 ORDER BY id"  # noqa: S608 - our tables
        )
        if statuses and self.chance(0.9):
            rows = [row for row in rows if row["status"] in statuses]
        return self.pick(rows)["number"]

    @property
    def present(self):
        return [person for person in self.people if not person.is_erased]

    def someone(self, *roles):
        """Return a person in Slack with one of these roles, or with any or none."""
        in_slack = [person for person in self.present if person.account]
        return self.pick(p for p in in_slack if not roles or p.role in roles)

    @property
    def chair(self):
        return self.someone("chair")

    @property
    def editor(self):
        return self.someone("chair", "editor")

    @property
    def member(self):
        return self.someone("chair", "editor", "member", "reviewer", "alternate")

    @property
    def email_member(self):
        return self.pick(p for p in self.present if not p.account and p.role)

    def author_of(self, number):
        """Return a practice's author, or None if their data has been deleted."""
        ids = self.bot.values(
            "SELECT author_id FROM practice WHERE number=:n", n=number
        )
        return next((p for p in self.present if p.id and p.id in ids), None)

    def write(self, author, form, field="text", *, may_name=True):
        """Return a sentence with a new marker; it may thank someone by name."""
        marker = f"mk{self.people.index(author)}n{len(self.written)}x"
        self.written[marker] = Written(author, form, field)
        words = [self.pick(_SUBJECTS), self.pick(_VERBS), marker, self.pick(_OBJECTS)]
        if may_name and self.chance(0.3):
            words += ["thanks to", self.pick(self.present).name]
        return " ".join(words) + "."

    def shown_before(self, output):
        """Return the markers that a message had before this update of it."""
        if output.kind != "update":
            return set()
        versions = (o for o in self.history if o.body.get("ts") == output.body["ts"])
        earlier = takewhile(lambda version: version is not output, versions)
        return {marker for old in earlier for marker in MARKER.findall(old.text)}

    def perform(self, actor, description, request):
        """Make a request, wait for all that follows, and check it."""
        self.clock.advance(seconds=1)
        if actor and self.bot.has_due_messages():  # these are no result of the request
            self._observe(None, None)
        self.log.append(f"  {actor or 'Convenor'} {description}")
        self.requests += 1
        return self._observe(actor, request())

    def _observe(self, actor, result):
        self.bot.settle()
        outputs = self._new_outputs()
        if isinstance(result, Output):
            outputs.append(result)
        self.history += outputs
        self.log += [f"      {output}" for output in outputs if output.kind != "home"]
        event = Event(actor, outputs)
        for check in self.checks:
            check(self, event)
        return event

    def _new_outputs(self):
        items = self.workspace.published[self._displayed :]
        self._displayed += len(items)
        outputs = [self._output_of(item) for item in items]
        while not self.bot.emails.empty():
            email = self.bot.emails.get()
            reader = next(p for p in self.people if p.address in email.to)
            body = {"text": f"{email.subject}\n{email.text}"}
            outputs.append(Output("email", reader, body))
        return outputs

    def _output_of(self, item):
        readers = (
            p for p in self.people if item.to in {p.account, direct_id(p.account)}
        )
        shared = item.body.get("files", []) if item.kind == "message" else []
        files = tuple(self.workspace.files[file["id"]] for file in shared)
        return Output(item.kind, next(readers, None), item.body, item.to, files)
