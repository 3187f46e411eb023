"""Writes a text again as editors and mail programs do."""
import textwrap


def save_in_editors(text: str) -> dict[str, bytes]:
    """Returns the bytes of each variant by its name.  The lines of the text stay as they are."""
    windows = text.replace("\n", "\r\n")
    return {
        "windows": ("\ufeff" + windows).encode(),
        "mac": text.replace("\n", "\r").encode(),
        "utf-16": ("\ufeff" + windows).encode("utf-16-le"),
        "utf-16 without a mark": text.encode("utf-16-be"),
    }


def send_in_mails(token: str) -> dict[str, bytes]:
    """Returns these variants too, for a token or a link."""
    lines = textwrap.wrap(token.strip(), 76, break_on_hyphens=False)
    return save_in_editors("\n".join(lines) + "\n") | {
        "blanks": f"\n\n \u200b{token.strip()}\u00a0\t\n\n".encode(),
        "quoted": "".join(f"> > {line}\r\n" for line in lines).encode(),
        "sentence": f"<{token.strip()}>.".encode(),
    }
