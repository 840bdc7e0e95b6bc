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


def test_lists_and_nested_records_round_trip():
    provenance = Provenance(claim="It works.", status="reported")
    content = PracticeContent(
        title="Triage", links=("https://example.org",), provenance=(provenance,)
    )
    content = record_of(PracticeContent, content, funding=Funding(total=3))

    values = values_of(content, PracticeRevisionRow)

    assert values["links"] == ["https://example.org"]
    assert values["funding"]["total"] == 3
    assert record_of(PracticeContent, PracticeRevisionRow(**values)) == content


def test_first_row_takes_precedence():
    cluster = Cluster(key="cl-ee", name="A", country="EE", hubs=(Hub(city="Tartu"),))
    row = ClusterRow(id=3, **values_of(cluster, ClusterRow))
    organisation = OrganisationRow(id=8, **values_of(cluster, OrganisationRow))

    record = record_of(Cluster, row, organisation)

    assert record == record_of(Cluster, cluster, id=3)


def test_field_maps_to_declared_column():
    edition = Edition(
        version="0.2", as_of=date(2026, 1, 2), sha256="a", fingerprint="b"
    )
    action = ActionItem(number=1, title="Ask", done_by=7)

    assert values_of(edition, EditionRow)["label"] == "0.2"
    assert values_of(action, ActionItemRow)["done_by_id"] == 7
    assert record_of(ActionItem, ActionItemRow(done_by_id=7)).done_by == 7


def test_values_of_omits_links_and_managed_columns():
    theme = Theme(id=4, slug="ai", label="AI", position=1, merged_into="skills")

    values = values_of(theme, ThemeRow)

    assert "merged_into_id" not in values
    assert {"id", "version"}.isdisjoint(values)
    assert {
        binding.field
        for binding in column_bindings(NetworkRecord, NetworkRow)
        if binding.is_link
    } == {"liaison"}
