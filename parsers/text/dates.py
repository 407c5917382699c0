"""Finds dates with a year, and zones, in texts other than logs: they show year and zone of the logs in the same bundle.

Sources: coreutils date(1) in its several locales, hb_report's time.txt, crm_mon's "Last updated".
"""

import calendar
import time
from contextlib import suppress
from functools import cache
from itertools import product

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, ZONE_OFFSETS_S

# Month numbers by abbreviation, as strftime's %b writes them (`abmon` in glibc's localedata/locales).  For lip, srp and
# lis, which mean other months in Croatian, the Polish and Czech meaning is used.
MONTHS = {
    name: number
    for number, names in enumerate(
        (
            "Jan janv ene gen jan tammi sty led ian яну јан січ янв сту saus jaan Ιαν Oca ม.ค ינו ينا urt sij",
            "Feb févr fév feb fev helmi lut úno febr фев феб лют vas veebr Φεβ Şub ก.พ פבר فبر ots velj",
            "Mar mars Mär März mar mrt maalis bře márc мар бер сак kov märts Μαρ มี.ค Mac מרץ مار Mrt ožu",
            "Apr avr avril abr apr april huhti kwi dub ápr апр кві кра bal Απρ Nis เม.ย אפר أبر api tra",
            "May Mai mai may mag mei maj touko maí kvě máj май мај Maj тра мая geg Μαΐ พ.ค Mei מאי ماي svi",
            "Jun juin jun giu juni kesä jún cze čen iun юни јун чер июн чэр birž jūn juuni Ιουν Haz มิ.ย יונ يون eka",
            "Jul juil jul lug juli heinä júl lip čec iul юли јул лип июл ліп liep jūl juuli Ιουλ Tem ก.ค יול يول uzt",
            "Aug août ago aug elo ágú sie srp авг avg сер жні rugp Αυγ Ağu ส.ค Agu Ogos אוג أغس abu kol",
            "Sep sept sep set Sept syys wrz zář szept сеп вер сен rugs Σεπ Eyl ก.ย ספט سبت ira ruj",
            "Oct Okt oct ott okt out loka paź říj окт жов кас spal Οκτ Eki ต.ค אוק أكت urr",
            "Nov nov marras nóv lis ное нов лис ноя ліс lapkr Νοε Νοέ Kas พ.ย נוב نوف aza stu",
            "Dec Dez déc dic dec dez des joulu gru pro дек дец гру сне gruod dets Δεκ Ara ธ.ค Des Dis דצמ ديس abe",
        ),
        start=1,
    )
    for name in (*names.split(), f"{number}月", f"{number}월", f"Th{number:02}", f"Thg {number}")
}
_LATIN_CODE_PAGES = ("cp1252", "cp1250", "cp1254", "iso8859_2")  # for letters, cp1254 is ISO-8859-9

# The look-behind for the start of a word appears after its first character: so the search can jump to the next such
# character.
_CTIME = lazy_compile(
    r"([A-Z](?<!\w[A-Z])[a-z]{2}) +(\d{1,2}) (\d\d):(\d\d):(\d\d)(?: ([AP])M)?(?: ([A-Z]{3,5}))? ((?:19|20)\d\d)\b"
)
_ISO = lazy_compile(
    r"((?:1(?<!\w1)9|2(?<!\w2)0)\d\d)-(\d\d)-(\d\d)[T _](\d\d):(\d\d):(\d\d)(?:[.,]\d+)?(Z|[+-]\d\d:?\d\d)?"
)
# Also in Chinese and Korean, where the year comes first, too.
_JAPANESE = lazy_compile(
    r"((?:19|20)\d\d)[年년.] *(\d{1,2})[月월.] *(\d{1,2})[日일.].{0,12}?(\d\d):(\d\d):(\d\d)(?: ([A-Z]{3,5}))?"
)
# The day before the month, as in most languages: "Mo 23. Nov 02:01:39 CET 2026", "Mon 23 Nov 2026 02:01:39 AM UTC".
_DAY_FIRST = lazy_compile(
    r"(\d(?<!\d\d)\d?)\.? ((?:[^\W\d_]|\ufffd){3,10})\.?,? (?:((?:19|20)\d\d),? )?(\d\d):(\d\d):(\d\d)(?: ([AP])M)?,?"
    r"(?: ([A-Z]{3,5}|[+-]\d\d(?:\d\d)?))?(?: ((?:19|20)\d\d))?(?!\d)"
)
_JOURNAL_HEADER = lazy_compile(
    r"-- (?:Logs begin|Journal begins) at .{20,50}, ends? at \S+ (\S+ \S+) ([A-Z]+|[+-]\d\d(?:\d\d)?)\. --"
)
_MINUTES_AND_SECONDS = lazy_compile(r":\d\d:\d\d.*")  # with the rest of the line
_NOON = 12


def month_number(name: str) -> int | None:
    """Return the number of the month that is abbreviated as `name`; None for any other word."""
    if name.isascii() or name in MONTHS:
        return MONTHS.get(name)
    return _misread_months().get(name)


@cache
def _misread_months() -> dict[str, int]:
    """Return the numbers of months by their names in a code page that was not detected, or was taken for a similar one.

    A month is often the only foreign word in a log, and one letter cannot tell a code page: "août" reads as "aoűt".
    """
    months = {}
    for (name, number), code_page in product(MONTHS.items(), _LATIN_CODE_PAGES):
        with suppress(UnicodeEncodeError):
            written = name.encode(code_page)
            months[written.decode("utf-8", "surrogateescape")] = number
            for encoding in ("utf-8", *_LATIN_CODE_PAGES):
                months[written.decode(encoding, "replace")] = number
    return months


def latest_date(text: str) -> int | None:
    """Return the latest time with a year in `text`, naive microseconds; None if there is none.

    Times in the future are ignored: they are the expiry dates of certificates and licences.
    """
    latest_possible = (int(time.time()) + 2 * 86_400) * SECOND
    return max((time_us for time_us, _ in _dates(text) if time_us <= latest_possible), default=None)


def utc_offset(text: str) -> int | None:
    """Return the seconds east of UTC of the first time in `text` that has a zone; None if none has."""
    return next((offset for _, offset in _dates(text) if offset is not None), None)


def end_of_journal(text: str) -> tuple[int | None, int | None]:
    """Return the naive time and UTC offset of the journal's last entry, from journalctl's header line."""
    match = _JOURNAL_HEADER.search(text) if "-- " in text else None
    if match is None:
        return None, None
    return latest_date(match[1]), ZONE_OFFSETS_S.get(match[2], offset_s(match[2]))


def _dates(text: str) -> list[tuple[int, int | None]]:
    """Return all dates with a year, as naive microseconds and seconds east of UTC."""
    dates: list[tuple[int, int | None]] = []
    times = _MINUTES_AND_SECONDS.finditer(text)  # a CIB has few such lines
    text = "\n".join(text[text.rfind("\n", 0, match.start()) + 1 : match.end()] for match in times)
    if not text:
        return dates
    for mon, day, hour, minute, second, meridiem, zone, year in _CTIME.findall(text):
        if mon in MONTHS:
            dates.append(
                (_naive_us(year, MONTHS[mon], day, _hour(hour, meridiem), minute, second), ZONE_OFFSETS_S.get(zone))
            )
    for year, month, day, hour, minute, second, zone in _ISO.findall(text):
        dates.append((_naive_us(year, month, day, hour, minute, second), offset_s(zone)))
    if not text.isascii():
        for year, month, day, hour, minute, second, zone in _JAPANESE.findall(text):
            dates.append((_naive_us(year, month, day, hour, minute, second), ZONE_OFFSETS_S.get(zone)))
    for day, name, early_year, hour, minute, second, meridiem, zone, late_year in _DAY_FIRST.findall(text):
        month, year = month_number(name) or month_number(name[:3]), early_year or late_year
        if month and year:
            offset = ZONE_OFFSETS_S.get(zone, offset_s(zone))
            dates.append((_naive_us(year, month, day, _hour(hour, meridiem), minute, second), offset))
    return dates


def _hour(hour: str, meridiem: str) -> int:
    """Return the hour of the day; `meridiem` is the first letter of AM or PM, or empty."""
    if not meridiem:
        return int(hour)
    if meridiem == "P":
        return int(hour) % _NOON + _NOON
    return int(hour) % _NOON


def _naive_us(*parts: str | int) -> int:
    year, month, day, hour, minute, second = (int(part) for part in parts)
    month = min(max(month, 1), 12)
    day = min(max(day, 1), calendar.monthrange(year, month)[1])
    return calendar.timegm((year, month, day, hour, minute, second)) * SECOND


def offset_s(zone: str | None) -> int | None:
    """Return the seconds east of UTC for "Z", "UTC", "+08", "+0800" or "+08:00"; None for other names, and without a zone."""
    if not zone or zone[0] not in "+-":
        return 0 if zone in ("Z", "UTC", "GMT") else None
    digits = zone[1:].replace(":", "").ljust(4, "0")
    seconds = int(digits[:2]) * 3600 + int(digits[2:]) * 60
    return -seconds if zone[0] == "-" else seconds
