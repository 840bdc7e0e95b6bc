"""Europe's larger regions and cities, and the adjectives for its countries.

Names that are also everyday words or belong to two countries (Nice, Split, Essen,
Limburg) are left out.
"""

PLACES = """
AT Vienna, Wien, Graz, Linz, Salzburg, Innsbruck, Klagenfurt, Tyrol, Tirol, Styria,
  Steiermark, Carinthia, Kärnten, Vorarlberg, Burgenland, Upper Austria, Oberösterreich,
  Lower Austria, Niederösterreich
BE Flanders, Vlaanderen, Wallonia, Wallonie, Antwerp, Antwerpen, Ghent, Gent, Leuven,
  Liège, Charleroi, Namur, Bruges, Brugge, Hasselt, Kortrijk, Mechelen
BG Plovdiv, Varna, Burgas
CH Zurich, Geneva, Genève, Genf, Basel, Bern, Lausanne, Luzern, Lugano, Ticino, Vaud
CY Nicosia, Limassol
CZ Prague, Praha, Praze, Brno, Brně, Ostrava, Olomouc, Plzeň, South Moravia
DE Berlin, Hamburg, Munich, München, Cologne, Köln, Frankfurt, Stuttgart, Düsseldorf,
  Leipzig, Dresden, Hannover, Nuremberg, Nürnberg, Bremen, Bonn, Münster, Aachen,
  Heidelberg, Mannheim, Karlsruhe, Freiburg, Tübingen, Erlangen, Kiel, Lübeck, Rostock,
  Greifswald, Jena, Mainz, Dortmund, Bochum, Bielefeld, Göttingen, Magdeburg, Potsdam,
  Bavaria, Bayern, Baden-Württemberg, Brandenburg, Hesse, Hessen, Saxony, Sachsen,
  Lower Saxony, Niedersachsen, Saxony-Anhalt, Sachsen-Anhalt, Thuringia, Thüringen,
  North Rhine-Westphalia, Nordrhein-Westfalen, NRW, Rhineland-Palatinate,
  Rheinland-Pfalz, Saarland, Schleswig-Holstein, Mecklenburg-Vorpommern
DK Copenhagen, København, Aarhus, Odense, Aalborg, Southern Denmark, Syddanmark,
  Central Denmark, Midtjylland, North Denmark, Nordjylland, Region Zealand, Sjælland
EE Tallinn, Tallinnas, Tartu, Tartus, Pärnu, Saaremaa
ES Madrid, Barcelona, Valencia, Seville, Sevilla, Zaragoza, Málaga, Murcia, Bilbao,
  Granada, Pamplona, Valladolid, Alicante, Catalonia, Cataluña, Catalunya, Andalusia,
  Andalucía, Basque Country, País Vasco, Euskadi, Galicia, Aragón, Asturias, Cantabria,
  Navarre, Navarra, Extremadura, Castilla y León, Castilla-La Mancha, La Rioja,
  Comunidad Valenciana, Canary Islands, Canarias, Balearic Islands, Baleares
FI Helsinki, Helsingin, Helsingissä, Espoo, Tampere, Tampereen, Turku, Turun, Oulu,
  Oulun, Kuopio, Jyväskylä, Uusimaa, Pirkanmaa, South Karelia, North Karelia, Kainuu
FR Paris, Lyon, Marseille, Toulouse, Bordeaux, Lille, Nantes, Strasbourg, Montpellier,
  Rennes, Grenoble, Dijon, Limoges, Rouen, Caen, Île-de-France, Auvergne-Rhône-Alpes,
  Auvergne, Brittany, Bretagne, Normandy, Normandie, Occitanie, Nouvelle-Aquitaine,
  Grand Est, Alsace, Hauts-de-France, Pays de la Loire, Centre-Val de Loire, Provence,
  Bourgogne-Franche-Comté, Bourgogne, Corsica, Corse
GB London, Manchester, Birmingham, Leeds, Liverpool, Bristol, Sheffield, Newcastle,
  Nottingham, Oxford, Cambridge, Edinburgh, Glasgow, Aberdeen, Dundee, Cardiff, Belfast,
  Yorkshire, Cornwall, Scotland, Wales, Northern Ireland
GR Athens, Athina, Thessaloniki, Patras, Heraklion, Trikala, Crete, Attica, Thessaly,
  Epirus, Central Macedonia, Western Macedonia
HR Zagreb, Rijeka, Osijek, Zadar, Istria
HU Budapest, Debrecen, Szeged, Pécs
IE Dublin, Cork, Galway, Limerick
IS Reykjavík
IT Rome, Milan, Milano, Naples, Napoli, Turin, Torino, Bologna, Firenze, Genoa, Genova,
  Venice, Venezia, Padua, Padova, Verona, Trieste, Trento, Bolzano, Pisa, Bari, Palermo,
  Lombardy, Lombardia, Piedmont, Piemonte, Veneto, Tuscany, Toscana, Lazio, Campania,
  Emilia-Romagna, Liguria, Apulia, Puglia, Sicily, Sicilia, Sardinia, Sardegna, Umbria,
  Calabria, Abruzzo, Basilicata, Trentino, South Tyrol, Südtirol, Friuli Venezia Giulia
LT Vilnius, Vilniaus, Vilniuje, Kaunas, Kauno, Kaune, Klaipėda
LV Riga, Rīgā, Liepāja, Daugavpils, Vidzeme, Kurzeme
MT Valletta, Gozo
NL Amsterdam, Rotterdam, The Hague, Den Haag, Utrecht, Eindhoven, Groningen, Maastricht,
  Nijmegen, Leiden, Delft, Tilburg, Enschede, Twente, Noord-Brabant, North Brabant,
  Gelderland, Friesland, Drenthe, Overijssel, Flevoland, Zuid-Holland, Noord-Holland
NO Oslo, Trondheim, Tromsø, Stavanger, Agder, Trøndelag
PL Warsaw, Warszawa, Warszawie, Kraków, Krakowie, Łódź, Łodzi, Wrocław, Wrocławiu,
  Poznań, Poznaniu, Gdańsk, Gdańsku, Katowice, Lublin, Szczecin, Białystok, Małopolska,
  Mazovia, Mazowsze, Silesia, Lower Silesia, Pomorskie, Wielkopolska
PT Lisbon, Lisboa, Porto, Coimbra, Braga, Aveiro, Évora, Algarve, Alentejo, Madeira,
  Azores, Açores
RO Bucharest, București, Cluj-Napoca, Cluj, Timișoara, Iași, Brașov, Transylvania
RS Belgrade, Beograd, Novi Sad, Vojvodina
SE Stockholm, Gothenburg, Göteborg, Malmö, Uppsala, Lund, Umeå, Linköping, Örebro,
  Skåne, Västra Götaland, Norrbotten, Västerbotten, Värmland, Östergötland, Halland
SI Ljubljana, Ljubljani, Maribor
SK Bratislava, Bratislave, Košice, Žilina
TR Istanbul, Ankara, Izmir
UA Kyiv, Lviv, Kharkiv, Odesa
"""
# An asterisk matches any ending. Inflected country names are listed here too.
ADJECTIVES = """
AT austrian österreichisch* autrichien* austriac*
BE belgian belgisch* belge belges
BG bulgarian bulgarisch*
CH swiss schweizer*
CY cypriot
CZ czech tschechisch* česk*
DE german deutsche* allemand* tedesc* duitse
DK danish dänisch* dansk* danois*
EE estonian estnisch* eestis
ES spanish spanische* español* espagnol*
FI finnish finnisch* suomen suomessa
FR french französische* française*
GB british scottish welsh nhs britisch* britannique*
GR greek griechische*
HR croatian hrvatsk*
HU hungarian ungarische* magyarország*
IE irish
IS icelandic
IT italian italienische* italian[aeio]
LT lithuanian lietuvos lietuvoje
LV latvian latvijas
MT maltese
NL dutch niederländische* nederlandse
NO norwegian norsk*
PL polish polnische* polsce polski*
PT portuguese portugues*
RO romanian româniei
RS serbian srbiji
SE swedish schwedische* svensk*
SI slovenian slovene sloveniji
SK slovak slovensku
TR turkish
UA ukrainian
"""
