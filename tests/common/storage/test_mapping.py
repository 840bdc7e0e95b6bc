"""Mapping between domain records and database rows."""

from datetime import date

from bot.domain.actions import ActionItem
from bot.domain.exchange.registers import NetworkRecord
from bot.domain.group.clusters import Cluster, Hub, Theme
from bot.domain.practices import Funding, PracticeContent, Provenance
from bot.domain.whitepaper import Edition
from storage.common.mapping import column_bindings, record_of, values_of
from storage.tables import (
    ActionItemRow,
    ClusterRow,
    EditionRow,
    NetworkRow,
    OrganisationRow,
    PracticeRevisionRow,
    ThemeRow,
)


def test_lists_and_records_within_one_come_back():
    said = Provenance(claim="It works.", status="reported")
    content = PracticeContent(
        title="Triage", links=("https://example.org",), provenance=(said,)
    )
    content = record_of(PracticeContent, content, funding=Funding(total=3))

    values = values_of(content, PracticeRevisionRow)

    assert values["links"] == ["https://example.org"]
    assert values["funding"]["total"] == 3
    assert record_of(PracticeContent, PracticeRevisionRow(**values)) == content


def test_a_record_of_two_rows_has_the_id_of_the_first():
    cluster = Cluster(key="cl-ee", name="A", country="EE", hubs=(Hub(city="Tartu"),))
    row = ClusterRow(id=3, **values_of(cluster, ClusterRow))
    organisation = OrganisationRow(id=8, **values_of(cluster, OrganisationRow))

    found = record_of(Cluster, row, organisation)

    assert found == record_of(Cluster, cluster, id=3)


def test_a_field_stands_in_the_column_that_it_declares():
    edition = Edition(
        version="0.2", as_of=date(2026, 1, 2), sha256="a", fingerprint="b"
    )
    done = ActionItem(number=1, title="Ask", done_by=7)

    assert values_of(edition, EditionRow)["label"] == "0.2"
    assert values_of(done, ActionItemRow)["done_by_id"] == 7
    assert record_of(ActionItem, ActionItemRow(done_by_id=7)).done_by == 7


def test_who_knows_no_names_says_nothing_of_other_records():
    theme = Theme(id=4, slug="ai", label="AI", position=1, merged_into="skills")

    values = values_of(theme, ThemeRow)

    assert "merged_into_id" not in values
    assert {"id", "version"}.isdisjoint(values)
    assert {
        each.field
        for each in column_bindings(NetworkRecord, NetworkRow)
        if each.is_link
    } == {"liaison"}
