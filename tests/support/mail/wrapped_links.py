"""Links as Outlook's scanner rewrites them."""

from urllib.parse import quote

REPORT = "https://harbour.example/report"


def safe_link(url=REPORT):
    return (
        f"https://eur03.safelinks.protection.outlook.com/?url={quote(url, safe='()')}"
        f"&data=05%7C02%7Cmirela.dobre%40cluster.example%7C{'3f9c' * 60}%7C0"
        "&sdata=Zm9v%3D&reserved=0"
    )
