"""Undoes what editors and mail programs do to a token, as src/foundation/text/saved_text.hpp describes.
It is only for what a user passes: tokens from a node have one spelling."""
import re

ZERO_WIDTH = "\n\r\u00ad\ufeff" + "".join(
    map(chr, [*range(0x200b, 0x2010), *range(0x202a, 0x202f), *range(0x2060, 0x206a)]))
# U+0000 and U+FFFD remain of UTF-16 that a caller has read as UTF-8.  U+001A ends a DOS file.
IGNORED = re.compile(f"[{ZERO_WIDTH}\\s>\0\ufffd\x1a]")
AROUND_TOKEN = "\"'`<()[].,;:!?*\u00ab\u00bb\u2039\u203a\u2018\u2019\u201a\u201c\u201d\u201e\u3002\u300c\u300d"
DASHES = dict.fromkeys([*range(0x2010, 0x2014), 0x2212], "-") | {0x2014: "--"}


def _decode(saved: bytes) -> str:
    if saved.startswith(b"\xff\xfe") or re.match(b"[^\0]\0", saved):
        return saved.decode("utf-16-le", "replace")
    is_big_endian = saved.startswith(b"\xfe\xff") or re.match(b"\0[^\0]", saved)
    return saved.decode("utf-16-be" if is_big_endian else "utf-8", "replace")


def unwrap_token(saved: str | bytes) -> str:
    """Returns the token without blanks, line ends and `>`, and without the quotes, brackets and punctuation around
    it.  Typographic dashes become hyphens."""
    text = saved if isinstance(saved, str) else _decode(saved)
    return IGNORED.sub("", text).translate(DASHES).strip(AROUND_TOKEN)


def list_spellings(passphrase: str) -> list[str]:
    """Returns the spellings with which a wallet file may have been encrypted, the likeliest first."""
    clean = passphrase.strip(ZERO_WIDTH)
    return list(dict.fromkeys([clean, passphrase, clean.strip().replace("\u00a0", " "), "\ufeff" + clean]))
