"""Surveys, offers, registers and mergers."""

from life.weights import weight


@weight(3)
def send_survey(group):
    group.chair.type("/sig ask").submit(kind=...)


@weight(14)
def answer_survey(group):
    group.member.respond("call_.*")


@weight(8)
def post_offer(group):
    group.member.type("/sig offer").submit()


@weight(4)
def match_offers(group):
    group.member.type("/sig match").press_any()


@weight(3)
def answer_introduction(group):
    for _ in range(2):
        group.member.respond(".*introduc.*")


@weight(6)
def edit_register(group):
    changes = ["themes add", "themes merge Skills", "networks add", "funding add"]
    changes += ["clusters add", "clusters edit"]
    group.chair.type(f"/sig {group.pick(changes)}").submit()


@weight(2)
def merge_clusters(group):
    group.chair.type("/sig merge").submit()


@weight(1)
def undo_merger(group):
    group.chair.type("/sig merge list").press_any()


@weight(2)
def import_table(group):
    chair = group.chair
    row = f"{group.write(chair, 'table')};{group.pick(group.present).name};open"
    table = f"Action;Owner;Status\n{row}\n"
    chair.upload("actions.csv", table.encode()).press("Save.*")
