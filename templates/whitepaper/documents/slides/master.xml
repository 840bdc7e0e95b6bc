{# The parts of an empty presentation (ECMA-376), one macro each. #}
{% set OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships" %}
{% set NAMESPACES = {
  "xmlns:a": "http://schemas.openxmlformats.org/drawingml/2006/main",
  "xmlns:p": "http://schemas.openxmlformats.org/presentationml/2006/main",
  "xmlns:r": OFFICE,
} | xmlattr %}
{% set MASTER_ID = 2147483648 %}

{% macro fill(colour) %}<a:solidFill><a:schemeClr val="{{ colour }}"/></a:solidFill>{% endmacro %}

{% macro bounds(left, top, width, height) %}
<a:xfrm><a:off x="{{ emu(left) }}" y="{{ emu(top) }}"/><a:ext cx="{{ emu(width) }}" cy="{{ emu(height) }}"/></a:xfrm>
{% endmacro %}

{% macro levels(frame) %}
{% for level in Style %}
{% set style = frame.resolve(level) %}
{% set indent = emu(layouts.BULLET_INDENT) if level.name == "BULLET" else 0 %}
<a:lvl{{ loop.index }}pPr marL="{{ indent }}" indent="{{ -indent }}" algn="{{ "r" if frame.kind == "sldNum" else "l" }}">
  <a:spcBef><a:spcPts val="{{ level.space_above * 100 }}"/></a:spcBef>
  {% if indent %}<a:buClr><a:schemeClr val="accent1"/></a:buClr><a:buChar char="•"/>{% else %}<a:buNone/>{% endif %}
  <a:defRPr sz="{{ font_size(frame, level) * 100 }}" b="{{ style.is_bold | int }}">
    {{ fill("bg1" if frame.is_white else style.colour) }}<a:latin typeface="+mn-lt"/>
  </a:defRPr>
</a:lvl{{ loop.index }}pPr>
{% endfor %}
{% endmacro %}

{% macro decoration(id) %}
<p:sp>
  <p:nvSpPr><p:cNvPr id="{{ id }}" name="Decoration {{ id }}"/><p:cNvSpPr/><p:nvPr userDrawn="1"/></p:nvSpPr>
  <p:spPr>{{ caller() }}<a:ln><a:noFill/></a:ln></p:spPr>
</p:sp>
{% endmacro %}

{% macro bar(id, left, top, width, height) %}
{% call decoration(id) %}{{ bounds(left, top, width, height) }}<a:prstGeom prst="rect"/>{{ fill("accent1") }}{% endcall %}
{% endmacro %}

{# The paper's cover: a band with quarter circles in its corner. #}
{% macro band() %}
{{ bar(100, 0, 0, layouts.WIDTH, 376) }}
{% for radius in (230, 166, 102) %}
{% call decoration(100 + loop.index) %}
{{ bounds(layouts.WIDTH - radius, 0, radius, radius) }}
<a:custGeom><a:pathLst><a:path w="10000" h="10000">
  <a:moveTo><a:pt x="10000" y="0"/></a:moveTo><a:lnTo><a:pt x="10000" y="10000"/></a:lnTo>
  <a:arcTo wR="10000" hR="10000" stAng="5400000" swAng="5400000"/><a:close/>
</a:path></a:pathLst></a:custGeom>
<a:solidFill><a:schemeClr val="bg1"><a:alpha val="9000"/></a:schemeClr></a:solidFill>
{% endcall %}
{% endfor %}
{% endmacro %}

{% macro shapes(layout, decorations) %}
<p:spTree>
  <p:nvGrpSpPr><p:cNvPr id="1" name=""/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>
  {{ decorations }}
  {% for name, frame in layout.frames.items() %}
  {% set x, y = frame.padding %}
  <p:sp>
    <p:nvSpPr>
      <p:cNvPr id="{{ loop.index + 1 }}" name="{{ name }}"/><p:cNvSpPr><a:spLocks noGrp="1"/></p:cNvSpPr>
      <p:nvPr><p:ph type="{{ frame.kind }}"{% if not loop.first %} idx="{{ loop.index0 }}"{% endif %}/></p:nvPr>
    </p:nvSpPr>
    <p:spPr>
      {{ bounds(frame.left, frame.top, frame.width, frame.height) }}<a:prstGeom prst="rect"/>
      {% if frame.fill %}{{ fill(frame.fill) }}{% endif %}
    </p:spPr>
    <p:txBody>
      <a:bodyPr wrap="square" lIns="{{ emu(x) }}" rIns="{{ emu(x) }}" tIns="{{ emu(y) }}" bIns="{{ emu(y) }}" anchor="{{ frame.anchor }}"><a:noAutofit/></a:bodyPr>
      {# Ordinary titles and text follow the master, so they can be restyled there. #}
      <a:lstStyle>{% if frame.kind != "title" and not frame.is_plain %}{{ levels(frame) }}{% endif %}</a:lstStyle>
      {% if frame.kind == "sldNum" %}
      <a:p><a:fld id="{C1FF6DA9-008F-8B48-92A6-B652298478BF}" type="slidenum"><a:t>#</a:t></a:fld></a:p>
      {% else %}
      <a:p><a:r><a:t>{{ footer if frame.kind == "ftr" else name }}</a:t></a:r></a:p>
      {% endif %}
    </p:txBody>
  </p:sp>
  {% endfor %}
</p:spTree>
{% endmacro %}

{% macro slide_layout(layout) %}
<p:sldLayout{{ NAMESPACES }} preserve="1" showMasterSp="{{ 0 if layout.is_cover else 1 }}"{% if layout == layouts.COVER %} type="title"{% endif %}>
  <p:cSld name="{{ layout.name }}">{{ shapes(layout, band() if layout.is_cover else "") }}</p:cSld>
  <p:clrMapOvr><a:masterClrMapping/></p:clrMapOvr>
</p:sldLayout>
{% endmacro %}

{% macro slide_master() %}
{% set title = layouts.MASTER.frames.Title %}
<p:sldMaster{{ NAMESPACES }}>
  <p:cSld>
    <p:bg><p:bgRef idx="1001"><a:schemeClr val="bg1"/></p:bgRef></p:bg>
    {{ shapes(layouts.MASTER, bar(100, title.left, title.top + title.height + 2, title.width, 2)) }}
  </p:cSld>
  <p:clrMap bg1="lt1" tx1="dk1" bg2="lt2" tx2="dk2" accent1="accent1" accent2="accent2" accent3="accent3" accent4="accent4" accent5="accent5" accent6="accent6" hlink="hlink" folHlink="folHlink"/>
  <p:sldLayoutIdLst>
    {% for _ in layouts.ALL %}<p:sldLayoutId id="{{ MASTER_ID + loop.index }}" r:id="rId{{ loop.index }}"/>{% endfor %}
  </p:sldLayoutIdLst>
  <p:hf hdr="0" dt="0"/>
  <p:txStyles>
    <p:titleStyle>{{ levels(title) }}</p:titleStyle>
    <p:bodyStyle>{{ levels(layouts.MASTER.frames.Text) }}</p:bodyStyle>
    <p:otherStyle/>
  </p:txStyles>
</p:sldMaster>
{% endmacro %}

{% macro theme(colours) %}
<a:theme{{ NAMESPACES }} name="White paper"><a:themeElements>
  <a:clrScheme name="White paper">
    {% for name, code in colours.items() %}<a:{{ name }}><a:srgbClr val="{{ code }}"/></a:{{ name }}>{% endfor %}
  </a:clrScheme>
  <a:fontScheme name="White paper">
    {% for name in ("majorFont", "minorFont") %}
    <a:{{ name }}><a:latin typeface="Calibri"/><a:ea typeface=""/><a:cs typeface=""/></a:{{ name }}>
    {% endfor %}
  </a:fontScheme>
  <a:fmtScheme name="Flat">
    <a:fillStyleLst>{{ fill("phClr") * 3 }}</a:fillStyleLst>
    <a:lnStyleLst>{% for width in (1, 2, 3) %}<a:ln w="{{ emu(width) }}">{{ fill("phClr") }}</a:ln>{% endfor %}</a:lnStyleLst>
    <a:effectStyleLst>{% for _ in range(3) %}<a:effectStyle><a:effectLst/></a:effectStyle>{% endfor %}</a:effectStyleLst>
    <a:bgFillStyleLst>{{ fill("phClr") * 3 }}</a:bgFillStyleLst>
  </a:fmtScheme>
</a:themeElements></a:theme>
{% endmacro %}

{% macro presentation() %}
<p:presentation{{ NAMESPACES }}>
  <p:sldMasterIdLst><p:sldMasterId id="{{ MASTER_ID }}" r:id="rId1"/></p:sldMasterIdLst>
  {# The notes master is added later, as the sixth relationship. #}
  <p:notesMasterIdLst><p:notesMasterId r:id="rId6"/></p:notesMasterIdLst>
  <p:sldSz cx="{{ emu(layouts.WIDTH) }}" cy="{{ emu(layouts.HEIGHT) }}"/>
  <p:notesSz cx="6858000" cy="9144000"/>
  <p:defaultTextStyle/>
</p:presentation>
{% endmacro %}

{% macro properties() %}<p:presentationPr{{ NAMESPACES }}/>{% endmacro %}

{% macro view_properties() %}<p:viewPr{{ NAMESPACES }}/>{% endmacro %}

{% macro table_styles() %}<a:tblStyleLst{{ NAMESPACES }} def="{5C22544A-7EE6-4342-B048-85BDC9FD1C3A}"/>{% endmacro %}

{% macro relationships(parts) %}
<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">
  {% for part in parts %}<Relationship Id="rId{{ loop.index }}" Type="{{ OFFICE }}/{{ part.kind }}" Target="/{{ part.path }}"/>{% endfor %}
</Relationships>
{% endmacro %}

{% macro content_types(parts) %}
{% set types = {"theme": "theme", "officeDocument": "presentationml.presentation.main"} %}
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
  {% for part in parts %}
  <Override PartName="/{{ part.path }}" ContentType="application/vnd.openxmlformats-officedocument.{{ types.get(part.kind, "presentationml." ~ part.kind) }}+xml"/>
  {% endfor %}
</Types>
{% endmacro %}
