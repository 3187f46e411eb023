"""Checks the links in Markdown files."""
import collections
import re


def read_without_code_blocks(path):
    return re.sub(r"```.*?```", "", path.read_text(), flags=re.S)


def list_anchors(path):
    """Returns the anchors that GitHub gives the headings."""
    headings = re.findall(r"^#+ (.*)", read_without_code_blocks(path), re.M)
    uses = collections.Counter(re.sub(r"\]\(.*?\)|[^\w -]", "", text.lower()).replace(" ", "-") for text in headings)
    return {f"{words}-{number}" if number else words for words, count in uses.items() for number in range(count)}


def find_missing_headings(documents, manual):
    """Returns a line for each name such as `API.md#polling` whose page in this folder lacks that heading."""
    return [f"{document}: {page}#{anchor}" for document in documents
            for page, anchor in re.findall(r"`([A-Z_]+[.]md)#([^`]+)`", read_without_code_blocks(document))
            if not (manual / page).exists() or anchor not in list_anchors(manual / page)]


def find_broken_links(documents):
    """Returns a line for each link or picture whose file or heading does not exist."""
    broken = []
    for document in documents:
        text = re.sub(r"`[^`\n]*`", "", read_without_code_blocks(document))
        for link in re.findall(r'(?:\]\(|<img src="|^\[[^\]]+\]: )(?!https?:)([^)"\s]+)', text, re.M):
            file, _, anchor = link.partition("#")
            target = document.parent / file if file else document
            if not target.exists() or anchor and (target.suffix != ".md" or anchor not in list_anchors(target)):
                broken.append(f"{document}: {link}")
    return broken
