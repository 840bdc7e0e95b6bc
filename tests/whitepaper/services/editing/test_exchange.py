"""Section settings round-trip through an exchange file."""

import pytest

from bot.domain.whitepaper import SectionState
from bot.services.whitepaper import outline, sections
from storage.whitepaper import sections as section_rows

from support.exchange.exchange_files import export_json, import_json


@pytest.mark.slow
def test_states_and_removed_sections_round_trip(group, second_database, tmp_path):
    for key in ("analysis", "outlook"):
        stored = group.section(key)
        group.do(
            sections.save,
            "chair",
            section_id=stored.id,
            base_revision=stored.section.revision,
            body=f"Text of {key}.\r\n",
        )
    agreed = group.section("analysis")
    revision = agreed.section.revision
    group.do(
        outline.change_state,
        "chair",
        section_id=agreed.id,
        revision=revision,
        state=SectionState.AGREED,
    )
    group.do(outline.remove, "chair", section_id=group.section("outlook").id)

    first = export_json(group.database, tmp_path / "first")
    report = import_json(second_database, first)
    second = export_json(second_database, tmp_path / "second")

    assert second == first
    with second_database.read() as session:
        (removed,) = section_rows.list_sections(session, report.sig.id, is_removed=True)
    assert removed.body == "Text of outlook.\r\n"
    states = {
        section["key"]: section.get("state")
        for section in first["white_paper"]["sections"]
    }
    assert (states["analysis"], states["outlook"]) == ("agreed", None)


def test_file_without_state_keeps_state(group, tmp_path):
    stored = group.section("practices")
    group.do(
        outline.change_state,
        "chair",
        section_id=stored.id,
        revision=stored.section.revision,
        state=SectionState.AGREED,
    )
    older = export_json(group.database, tmp_path / "out")
    for section in older["white_paper"]["sections"]:
        section.pop("state", None)

    import_json(group.database, older)

    assert group.section("practices").section.state is SectionState.AGREED
