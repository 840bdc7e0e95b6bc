"""The `convenor site` command."""

from bot.cli.site import site
from bot.services.overview import privacy
from bot.services.whitepaper import publishing
from templates.whitepaper.documents.drafts import build_draft

from support.paper.corrected_paper import STATEMENT, seed_records


def test_front_page_omits_a_name_erased_since_publication(
    database, database_url, tmp_path
):
    name = "Anna Quistberg"
    paper = seed_records(database)
    paper.import_draft(paper.draft().replace(STATEMENT, f"Do as {name} proposed."))
    snapshot, as_of, _ = paper.do(publishing.prepare_publication, paper.chair)
    built = build_draft(snapshot, as_of=as_of)
    numbers = {box.number for box in built.document.register}
    request = publishing.PublishRequest(edition=built.edition, practices=numbers)
    paper.do(publishing.publish, paper.chair, publication=request)
    paper.do(
        privacy.erase, paper.author, person_id=paper.author.person.id, names=[name]
    )

    site(tmp_path / "site", database_url=database_url)

    assert "Do as […] proposed." in (tmp_path / "site/index.html").read_text("utf-8")
