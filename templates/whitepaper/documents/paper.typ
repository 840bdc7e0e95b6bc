// The PDF layout. All user text arrives as data in paper.json, so none of it is ever
// parsed as Typst.
#let paper = json("paper.json")
#let is-short = paper.layout == "position"
#let is-booklet = paper.layout == "booklet"
// Published editions keep the look that they had.
#let is-first-design = paper.design == ""
#let is-dense = is-short and not is-first-design
// Minutes fill each page, rather than keep tables, lists and their ending in one piece.
#let is-flowing = paper.at("is_flowing", default: false)

#let ink = rgb("#1b1f27")
#let quiet = rgb("#4d5767")
#let line-colour = rgb("#c9d1dd")
#let accent = rgb(paper.accent)
#let tint = rgb(paper.tint)
#let fonts = ("Open Sans", "Libertinus Serif", "DejaVu Sans Mono", "New Computer Modern")
#let margin = 24mm
#let margin-top = 26mm
#let long-month = regex("January|February|April|August|September|October|November|December")

#set document(
  title: paper.title,
  author: paper.author,
  description: paper.description,
  keywords: paper.keywords,
  date: if paper.date == none { none } else { datetime(..paper.date) },
)
#set text(
  font: fonts, size: 9.5pt, fill: ink,
  lang: paper.language.at(0), region: paper.language.at(1),
)
#set strong(delta: 200)
#set par(leading: 0.7em, spacing: 1.3em, linebreaks: "simple")
#set list(
  indent: 0.2em, body-indent: 0.7em, spacing: 0.95em, marker: text(fill: accent)[•],
)
#set enum(indent: 0.2em, body-indent: 0.7em, spacing: 0.95em)
#set footnote.entry(gap: 0.5em, separator: line(length: 25%, stroke: 0.5pt + quiet))
#show footnote.entry: set text(size: 7.8pt)
#show raw: set text(font: ("DejaVu Sans Mono", ..fonts), size: 0.92em)
#show raw.where(block: true): it => block(
  width: 100%, fill: tint, inset: 8pt, radius: 2pt, it,
)
#show link: set text(fill: accent)
// A number stays on the line of its noun.
#show regex("(Practice|Recommendation) [0-9]{1,4}"): it => if is-first-design { it } else { box(it) }
// A hyphen would become part of the address.
#show link: set text(hyphenate: false) if not is-first-design
#show quote.where(block: true): it => block(
  inset: (left: 12pt, y: 4pt), stroke: (left: 2pt + line-colour),
  text(fill: quiet, it.body),
)

#show heading: set text(fill: accent, weight: 600, hyphenate: false, size: 10pt)
#show heading: set par(leading: 0.55em)
#show heading: set block(above: 1.6em, below: 0.9em, sticky: true)
#show heading.where(level: 1): set text(size: if is-booklet or is-dense { 14.5pt } else { 19pt })
#show heading.where(level: 1): set block(
  width: 100%, above: 30pt, below: 14pt, inset: (bottom: 9pt),
  stroke: (bottom: 1.5pt + accent),
)
#show heading.where(level: 1): set block(above: 20pt, below: 11pt) if is-dense
#show heading.where(level: 2): set text(size: if is-dense { 12.5pt } else { 13.5pt })
#show heading.where(level: 3): set text(size: 11pt)

// Whether nodes are short enough to move to the next page in one piece. The limit counts
// bytes of JSON, which is a little more than their text.
#let fits(nodes, limit) = json.encode(nodes, pretty: false).len() < limit

#let highlight = block.with(
  width: 100%, fill: tint, stroke: (left: 3pt + accent), inset: (x: 12pt, y: 11pt),
)

#let without-stop(node) = if type(node) == str { node.trim(regex("[.:]")) } else { node }

#let has-label(node) = node.at(0) == "par" and node.at(1).at(0).at(0) == "strong"

// A fact with its label in a column of its own; a grid would take longer to lay out.
#let labelled(node, walk, indent) = {
  if not has-label(node) { return pad(left: indent, walk((node,))) }
  let (label, ..words) = node.at(1)
  par(hanging-indent: indent, {
    // The space after the label fills the rest of the indent.
    box(width: indent - 0.26em, strong(walk(label.at(1).map(without-stop))))
    walk(words)
  })
}

// The facts that close a box, in small type.
#let details(nodes, walk) = block(above: 1.1em, breakable: not fits(nodes, 1500), {
  set text(size: 8pt, fill: quiet)
  if not is-first-design {
    set par(leading: 0.5em, spacing: 0.6em)
    let are-short = nodes.filter(has-label).all(node => fits(node.at(1).at(0), 28))
    for node in nodes { labelled(node, walk, if are-short { 21mm } else { 40mm }) }
  } else if nodes.all(node => node.at(0) == "par") {
    let separator = text(fill: accent)[~~|~ ]
    par(nodes.map(node => walk(node.at(1))).join(separator))
  } else { walk(nodes) }
})

// A box's text. A short opening or a subheading stays with what follows it, and the last
// paragraph with the result or the details, so that none of them stands alone.
#let box-text(nodes, walk) = for (index, node) in nodes.enumerate() {
  let next = nodes.at(index + 1, default: none)
  let is-opening = index == 0 and fits(node, 250)
  let is-closing = next != none and next.at(0) == "box" and fits(node, 700)
  let is-subheading = (
    not is-first-design and has-label(node) and node.at(1).len() == 1 and fits(node, 250)
  )
  if next != none and (is-opening or is-closing or is-subheading) {
    block(sticky: true, breakable: false, width: 100%, walk((node,)))
  } else { walk((node,)) }
}

#let case-study(nodes, walk) = block(width: 100%, above: 20pt, below: 22pt, {
  let has-facts = nodes.len() > 1 and nodes.at(1).at(0) == "par"
  show heading: set text(size: 11.5pt, fill: ink)
  block(
    sticky: true, breakable: false, width: 100%, inset: (top: 10pt),
    stroke: (top: 0.6pt + accent),
    {
      walk(nodes.slice(0, 1))
      if has-facts {
        block(text(size: 8.3pt, fill: accent, walk(nodes.slice(1, 2))))
      }
    },
  )
  box-text(nodes.slice(if has-facts { 2 } else { 1 }), walk)
})

// Whether a text is short and has few lines, so that it can stay on one page.
#let is-compact(nodes) = {
  let lines = json.encode(nodes, pretty: false).matches(regex("\\[\"(par|break)\""))
  let is-text = nodes.all(node => node.at(0) not in ("table", "picture"))
  is-text and fits(nodes, 2100) and lines.len() < 20
}

// A closed frame, so that a practice of a few lines looks as finished as a long one.
#let card(nodes, walk) = block(
  width: 100%, above: 12pt, below: 12pt, inset: (x: 11pt, y: 10pt),
  stroke: 0.6pt + line-colour, breakable: not is-compact(nodes),
  {
    let head = if nodes.len() > 1 and nodes.at(1).at(0) == "par" { 2 } else { 1 }
    show heading: set text(size: 11.5pt, fill: ink)
    set text(size: 9pt)
    set par(leading: 0.65em, spacing: 1.1em)
    block(sticky: true, breakable: false, width: 100%, {
      walk(nodes.slice(0, 1))
      text(size: 8.3pt, fill: accent, walk(nodes.slice(1, head)))
    })
    box-text(nodes.slice(head), walk)
  },
)

#let fact-sheet(nodes, walk) = {
  show heading: set block(below: 11pt, inset: (bottom: 8pt))
  set par(spacing: 1.15em)
  // A long sheet continues overleaf rather than leave half a page empty. It starts only
  // where this much room is left, which is enough for its map and most key facts.
  let is-long = not (is-compact(nodes.slice(0, -1)) and fits(nodes, 1900))
  // A picture would fill that room and push the result away from its title.
  let has-picture = nodes.any(node => node.at(0) == "picture")
  let room = if has-picture { 190mm } else { 100mm }
  // With only a few lines of text it stays whole instead, so that two can share a page.
  if has-picture {
    let words = nodes.slice(0, -1).filter(node => node.at(0) != "picture")
    is-long = not (is-compact(words) and fits(words, 900) and fits(nodes.last(), 1200))
  }
  if is-long {
    block(above: 28pt, below: 0pt, height: room, breakable: false)
    v(-room)
  }
  block(width: 100%, above: if is-long { 0pt } else { 28pt }, breakable: is-long, {
    walk(nodes.slice(0, 1))
    grid(
      columns: (1fr, 42mm), column-gutter: 7mm,
      [#walk(nodes.slice(1, -1))], walk(nodes.slice(-1)),
    )
  })
}

#let key-facts(nodes, walk) = {
  set text(size: 8pt)
  set par(leading: 0.5em, spacing: 1.1em)
  show strong: set text(fill: accent)
  walk(nodes)
}

#let key-numbers(node, walk) = {
  let (.., numbers, captions, _) = node
  block(breakable: false, above: 14pt, below: 12pt, grid(
    columns: (1fr,) * numbers.len(), column-gutter: 6pt,
    fill: tint, inset: (x: 4pt, y: 10pt), align: center,
    ..numbers.zip(captions).map(((number, caption)) => {
      text(size: 22pt, weight: 600, fill: accent, walk(number))
      linebreak()
      text(size: 8.5pt, walk(caption))
    }),
  ))
}

// Only the PDF does this: in Word, the capital would be imported as a correction.
#let with-capital(nodes) = {
  if is-first-design or nodes.first().at(0) != "heading" { return nodes }
  let (kind, level, anchor, (title,)) = nodes.first()
  let plain-word = regex("^(\\p{Ll})(\\p{Ll}*[ ,:])") // unlike eHealth
  title = title.replace(plain-word, it => upper(it.captures.at(0)) + it.captures.at(1))
  ((kind, level, anchor, (title,)), ..nodes.slice(1))
}

#let boxed(kind, nodes, walk) = {
  if kind == "details" { details(nodes, walk) }
  else if kind == "numbers" { key-numbers(nodes.first(), walk) }
  else if kind == "facts" { key-facts(nodes, walk) }
  else if kind == "result" and is-booklet {
    set text(size: if fits(nodes, 240) { 13pt } else { 11pt }, fill: accent)
    set par(leading: 0.6em)
    highlight(breakable: not fits(nodes, 900), walk(nodes))
  }
  else if kind == "result" {
    show strong: set text(fill: accent)
    let inset = (x: 12pt, y: if is-first-design { 11pt } else { 8pt })
    highlight(inset: inset, breakable: not fits(nodes, 900), walk(nodes))
  }
  else if kind == "advice" {
    show heading: set text(size: 11.5pt)
    highlight(
      above: 12pt, below: 12pt, breakable: not fits(nodes, 2200),
      box-text(with-capital(nodes), walk),
    )
  }
  else if is-booklet { fact-sheet(nodes, walk) }
  else if is-first-design { case-study(nodes, walk) }
  else { card(nodes, walk) }
}

// Footnotes are placed where they are cited; Python has resolved the citations.
#let walk(nodes) = {
  for node in nodes {
    if type(node) == str {
      // An empty box lets the line break too, but is not copied with a web address.
      if is-first-design or "\u{200b}" not in node { node }
      else { node.split("\u{200b}").join(box()) }
    } else {
      let (kind, ..rest) = node
      if kind == "par" { par(walk(rest.at(0))) }
      else if kind == "strong" { strong(walk(rest.at(0))) }
      else if kind == "em" { emph(walk(rest.at(0))) }
      else if kind == "sup" { super(walk(rest.at(0))) }
      else if kind == "sub" { sub(walk(rest.at(0))) }
      else if kind == "s" { strike(walk(rest.at(0))) }
      else if kind == "code" { raw(rest.at(0)) }
      else if kind == "break" { linebreak() }
      else if kind == "link" { link(rest.at(0), walk(rest.at(1))) }
      else if kind == "ref" { link(label(rest.at(0)), walk(rest.at(1))) }
      else if kind == "plain" { walk(rest.at(0)) }
      else if kind == "anchor" [#metadata(none)#label(rest.at(0))]
      else if kind == "note" {
        let (anchor, body) = rest
        // Keep the number on the same line as the first words.
        let is-text = body.len() > 0 and body.at(0).at(0) == "par"
        let words = if is-text { walk(body.at(0).at(1)) + walk(body.slice(1)) }
          else { walk(body) }
        [#footnote[#words]#label(anchor)]
      }
      else if kind == "again" { footnote(label(rest.at(0))) }
      else if kind == "heading" {
        let (level, anchor, body) = rest
        let it = heading(level: level, walk(body))
        if anchor == none { it } else [#it#label(anchor)]
      }
      else if kind == "list" { list(..rest.at(0).map(item => walk(item))) }
      else if kind == "enum" {
        enum(start: rest.at(0), ..rest.at(1).map(item => walk(item)))
      }
      else if kind == "quote" { quote(block: true, walk(rest.at(0))) }
      else if kind == "listing" { raw(rest.at(0), block: true) }
      else if kind == "rule" { line(length: 100%, stroke: 0.5pt + line-colour) }
      else if kind == "picture" {
        let (file, alt) = rest
        let it = paper.pictures.at(file)
        let width = if "width" in it { it.width * 1mm } else { auto }
        if is-booklet { width = if width == auto { 125mm } else { calc.min(width, 113mm) } }
        let side = if file == "logo.jpg" or "file" in it { left } else { center }
        let source = if "file" in it { it.file } else { bytes(it.data) }
        align(side, image(source, alt: alt, width: width))
      }
      else if kind == "box" { boxed(..rest, walk) }
      else if kind == "landscape" { page(flipped: true, walk(rest.at(0))) }
      else if kind == "table" {
        let (columns, align, size, head, rows, heights) = rest
        let cell(nodes) = [#walk(nodes)]
        set text(size: calc.min(size, 8.5) * 1pt, hyphenate: true)
        set par(leading: 0.5em)
        set text(hyphenate: columns.len() > (if is-flowing { 6 } else { 3 })) if not is-first-design
        show long-month: set text(hyphenate: false) if not is-first-design
        show image: it => layout(room => {
          if it.width == auto or it.width.length <= room.width { it }
          else { image(it.source, alt: it.alt, width: 100%) }
        })
        // A row stays in one piece, unless it might be taller than a page.
        let row((cells, height)) = {
          let is-low = height < 1 and cells.all(nodes => fits(nodes, 2400 / columns.len()))
          let breakable = if is-low and not is-first-design { false } else { auto }
          cells.map(nodes => table.cell(breakable: breakable, cell(nodes)))
        }
        let is-small = rows.len() <= 8 * columns.len() and fits(rows, 2000)
        let is-whole = not is-flowing and is-small and heights.sum(default: 0) < 1
        block(above: 1.2em, below: 1.6em, breakable: not is-whole, table(
          fill: (x, y) => if y == 0 { tint },
          columns: columns.map(width => if width <= 0 { auto } else { width * 1fr }),
          align: align.map(side => (
            left: left, right: right, center: center,
          ).at(side)),
          inset: (x: size * 0.4pt, y: size * 0.6pt),
          stroke: (x, y) => (
            bottom: if y == 0 { 1pt + accent } else { 0.4pt + line-colour },
          ),
          table.header(..head.map(nodes => text(
            fill: accent, weight: 600, cell(nodes),
            hyphenate: is-first-design or columns.len() > 6,
          ))),
          ..rows.chunks(columns.len()).zip(heights).map(row).flatten(),
        ))
      }
    }
  }
}

#let is-picture(words) = words.any(node => type(node) != str and node.at(0) == "picture")
#let logo = paper.cover.lines.filter(is-picture).map(walk).join()
#let cover-lines = paper.cover.lines.filter(words => not is-picture(words)).map(walk)

// The title and the line below it, for a background in the accent colour.
#let cover-title(size) = {
  set text(fill: white)
  show link: set text(fill: white)
  show title: set text(size: size, weight: 600, fill: white)
  // Avoid a single word on the title's last line.
  show title: set par(leading: 0.55em, linebreaks: "optimized")
  show title: set text(costs: (runt: 10000%))
  title(walk(paper.cover.title))
  block(above: size * 0.8, text(size: size * 0.48, cover-lines.at(0, default: none)))
}
#let cover-details = for words in cover-lines.slice(calc.min(1, cover-lines.len())) {
  block(below: 7mm, words)
}

#if not is-short {
  page(paper: "a4", margin: (x: 0mm, y: 16mm), {
    block(height: 26mm, inset: (x: margin), below: 0mm, logo)
    block(width: 100%, fill: accent, inset: (x: margin, y: 20mm), above: 0mm, {
      pdf.artifact(place(top + right, dx: margin, dy: -20mm, box(
        width: 90mm, height: 62mm, clip: true,
        for radius in (58mm, 42mm, 26mm) {
          place(top + left, dx: 90mm - radius, dy: -radius, circle(
            radius: radius, fill: white.transparentize(91%),
          ))
        },
      )))
      v(if fits(paper.cover.title, 120) { 52mm } else { 25mm })
      cover-title(if fits(paper.cover.title, 120) { 29pt } else { 22pt })
    })
    block(above: 14mm, inset: (x: margin), text(size: 10.5pt, fill: quiet, cover-details))
  })
}

#set page(
  paper: "a4",
  margin: (x: margin, top: margin-top, bottom: margin),
  numbering: "1",
  header: context {
    set text(size: 7.5pt, fill: quiet)
    let page = here().page()
    if page == 1 { return }
    // A booklet has a section per practice: querying all on each would take gigabytes.
    let sections = if is-short or is-booklet { () }
      else { query(heading.where(level: 1, outlined: true)) }
    // The section that opens this page, or else the one that continues. Below even one
    // line of text, a heading is more than 35 mm from the edge.
    let is-at-top(it) = is-first-design or it.location().position().y < 35mm
    let here-first = sections.find(it => it.location().page() == page and is-at-top(it))
    let before = sections.filter(it => it.location().page() < page)
    let section = if here-first != none { here-first.body }
      else if before.len() > 0 { before.last().body }
    grid(
      columns: (1fr, auto), align: (left, right), column-gutter: 8mm,
      paper.short_title, text(fill: accent, weight: 600, section),
    )
  },
  footer: context {
    set text(size: 7.5pt, fill: quiet)
    grid(
      columns: (1fr, auto), align: (left, right),
      paper.foot,
      text(fill: accent, weight: 600, counter(page).display("1 / 1", both: true)),
    )
  },
)

// Minutes that would spill a few lines onto another page are set a little tighter.
#show: body => if not is-flowing { body } else { context {
  let height = measure(body, width: page.width - 2 * margin).height
  let pages = height / (page.height - margin-top - margin)
  // Each page break wastes some room.
  let needed = pages + 0.04 * calc.max(0, calc.round(pages) - 1)
  let spills = needed > 1 and calc.fract(needed) < 0.08
  set par(leading: 0.55em, spacing: 0.95em) if spills
  set list(spacing: 0.7em) if spills
  set table.cell(inset: (x: 3.4pt, y: 3.8pt)) if spills
  show heading.where(level: 1): set block(above: 13pt, below: 8pt) if spills
  body
} }

#if is-short {
  logo
  block(width: 100%, fill: accent, inset: 9mm, cover-title(22pt))
  text(fill: quiet, cover-details)
}

#if paper.depth > 0 {
  show outline.entry.where(level: 1): set text(weight: 600) if not is-booklet
  show outline.entry.where(level: 1): set block(above: if is-booklet { 0.75em } else { 1.1em })
  show outline.entry: set text(fill: ink)
  show link: set text(fill: ink)
  outline(title: [Contents], depth: paper.depth, indent: 1.2em)
  if not is-booklet { pagebreak(weak: true) }
}

// The closing paragraphs stay together, so that the last page has more than a few lines.
#let closing = 0
#while not is-flowing and closing < paper.body.len() {
  let last = paper.body.slice(-closing - 1)
  let is-text = last.first().at(0) in ("par", "heading", "list", "enum")
  if not is-text or not fits(last, 1800) { break }
  closing += 1
  // One section is enough; more would leave the page before it half empty.
  if not is-first-design and last.first().at(0) == "heading" and not fits(last, 400) { break }
}
#let split = paper.body.len() - closing
#for (index, node) in paper.body.slice(0, split).enumerate() {
  // A short paragraph stays with the box, list or table that it introduces.
  let next = paper.body.at(index + 1, default: ("end",))
  let kinds = if is-booklet { ("list",) } else { ("box", "list", "table") }
  let introduces = node.at(0) == "par" and next.at(0) in kinds and fits(node, 500)
  // A short list stays with a labelled line after it, like the members with the contact.
  let is-short-list = not is-first-design and node.at(0) == "list" and fits(node, 2000)
  if introduces or (is-short-list and not is-flowing and has-label(next)) {
    block(sticky: true, breakable: false, width: 100%, walk((node,)))
  } else if is-short-list and is-booklet {
    block(breakable: false, walk((node,)))
  } else { walk((node,)) }
}
#if closing > 0 { block(breakable: false, width: 100%, above: 1.3em, {
  // A heading has no space above it at the top of a block.
  if paper.body.at(split).at(0) == "heading" { v(14pt) }
  walk(paper.body.slice(split))
}) }
