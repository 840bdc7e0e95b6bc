<?xml version="1.0" encoding="utf-8"?>
<feed xmlns="http://www.w3.org/2005/Atom">
<id>{{ urn("") }}</id>
<title>Practices from {{ paper.group_name }}</title>
<author><name>{{ paper.group_name }}</name></author>
<link href="index.html"/>
{% set today = paper.as_of ~ "T00:00:00Z" %}
<updated>{{ today }}</updated>
{% for box in paper.register | reverse %}
<entry>
<id>{{ urn(box.ref) }}</id>
<title>{{ titled(box.content.title) }}</title>
<link href="p-{{ box.number }}.html"/>
<updated>{{ box.accepted_at.isoformat() if box.accepted_at else today }}</updated>
<summary>{{ words.with_reservations(box, titled(cards[box.number].lead)) }}</summary>
</entry>
{% endfor %}
</feed>
