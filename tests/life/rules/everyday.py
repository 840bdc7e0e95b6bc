"""Looking around, old buttons and links, time passing, and the server's upkeep."""

from datetime import timedelta

from life.checks import copies
from life.weights import weight

_LOOKUPS = {
    "/practice": ("list", "mine", "search records", "suggest", "export json"),
    "/sig": ("status", "members", "recap", "deadlines", "pending", "ask list"),
    "/meeting": ("next", "list", "agenda", "rsvp", "poll list"),
    "/decision": ("list",),
    "/action": ("mine", "list all", "export"),
    "/whitepaper": ("status", "comments", "recommendations", "history", "check"),
}


@weight(40)
def look_around(group):
    lines = [f"{name} {word}" for name, words in _LOOKUPS.items() for word in words]
    group.someone().type(group.pick(lines)).submit()


@weight(10)
def search(group):
    word = group.pick(["records", "sensors", "vouchers", "thanks"])
    group.someone().type(f"/sig search {word}").submit()


@weight(1)  # once it is open, every change refreshes it
def use_home_tab(group):
    person = group.someone()
    person.do("opens the Home tab", person.client.open_home)
    person.press_any(person.buttons_in([person.client.home]))


@weight(35)
def answer_direct_message(group):
    person = group.someone()
    person.press_any(person.buttons_in(person.client.direct_messages()[-3:]))


@weight(50)
def press_old_button(group):
    person = group.someone()
    buttons = person.buttons_in(person.messages())
    # Choose the kind first, or the few kinds that are everywhere would take every turn.
    kind = group.pick(sorted({button.action_id for button in buttons}))
    person.press_any([button for button in buttons if button.action_id == kind])


@weight(25)
def answer_email(group):
    person = group.pick(person for person in group.present if person.links())
    links = person.links("(?!settings|agree|data)[a-z_]+")
    latest = {link.split("-")[0]: link for link in links}
    person.answer(group.pick(latest.values() if group.chance(0.8) else links))


@weight(8)
def pass_days(group, days=None):
    days = days or group.pick([1, 1, 2, 3, 7])
    # Noon is outside everyone's quiet hours.
    moment = (group.clock() + timedelta(days)).replace(hour=12, minute=0, second=0)
    group.clock.moment = moment
    group.perform(None, f"wakes on {moment:%a %d %b %Y}", group.bot.convenor.tick)


@weight(1)
def restart(group):
    group.bot.stop()
    group.perform(None, "restarts", group.bot.start)


@weight(1)
def back_up_and_restore(group):
    group.perform(None, "is backed up", lambda: copies.check_backup(group))


@weight(2)
def export_and_import(group):
    group.perform(None, "is exported", lambda: copies.check_export(group))
