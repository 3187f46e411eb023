#!/usr/bin/python3
"""Refuses names and phrases that the project no longer uses, so that copied or merged text does not bring them back.

plain_words.py ROOT          prints each of them in code, scripts and documents; exit status 1 if there is one
plain_words.py --self-test   writes each of them into a temporary file and must find it
"""
import pathlib
import re
import sys
import tempfile

# Old names of types, functions, files and options.  They match exactly, and hardly any is an English word.
NAMES = """
    DoorOptions DownloadVitals EntryPlace HeldVote JweChance Judged KnownFunction KnownWallets LawAction LeavesVotesOut
    LinkPtr MemoryNet NoAnswer NotRegistrable OverridesCheckpoints PacedBlock PeerVitals RecordSum RefusedByContract
    SavedTransaction SegmentPlace StopAsked TorrentFacts TorrentVitals Unfit Vitals VotesForBoth WrongUsage
    apply_law_action as_registered bears_lying bears_silent come_into_force each_drawn finality_patience follow_roles
    found_finality founded_state function_entry is_law_collection judge_block judge_genesis judge_header judge_roots
    judge_signer judge_size judge_vote kCheckedMax kInboxBytesMax kInboxMax kLaw kLawMax keeps_its_measures key_ever
    law_action law_at law_gas links_between no_seat payload_front place_in_segments put_law read_law retired_words
    rule_book seal_text shows_state_only standing_wallet take_witness_role unknown_law vitals_of votes_standing
    wallet_entry wallet_named
    chosen.json waiting.txt --links-per-address --vote-anew
""".split()

# Phrases that readers had to translate, and what to write instead.  The list contains only phrases that are almost
# never right in this project.  To allow a correct use, make the expression narrower.
PHRASES = {
    r"whoever|whomever|whatsoever": "anyone who …, or the name of the role",
    r"for ever": "permanently",
    r"(is|are|was|were) no more(?! than)": "was removed, or no longer exists",
    r"so many(?! (\w+ ){0,4}that)": "that many, or the number",
    r"bears? (with|\d+|its|a silent|a lying)": "tolerates, or counts a fault",
    r"the laws?|laws of (the|this)|lawful(ly)?": "the protocol, or the consensus rules",
    r"doors?": "endpoint, or HTTP API",
    r"convict(s|ed|ion)?|crimes?": "evidence, equivocation",
    r"judg(e|es|ed|ing)": "validate, check",
    r"stands? (there|twice|in (a|the) (block|blocks|chain|list))": "is in the block",
    r"in vain": "without success",
    r"twins?": "v1 torrent, or the name of the other implementation",
    r"diggers?": "miner",
    r"(a|the|its|no|three|whose) seats?|seated": "is in the list of witnesses",
    r"(fell|fallen|falls?) out of the chain": "was reverted",
    r"greeted": "connected, ready",
    r"anew": "again",
    r"small letters": "lowercase",
}

FOLDERS = ("src", "programs", "tests", "bench", "docs", "scripts", "web", "packaging", "contracts", "cmake", ".ci",
           "clients")
SUFFIXES = {"", ".c", ".cjs", ".cmake", ".cpp", ".css", ".def", ".hpp", ".html", ".in", ".inc", ".jot", ".js",
            ".json", ".md", ".oasm", ".py", ".service", ".ts", ".tsx", ".txt"}
DATA = ("tests/fuzz/corpus/", "tests/vectors/chains/", "tests/released/48123db/", "tests/released/eab3a6f/")
EXEMPT = {"CHANGELOG.md", "docs/GLOSSARY.md", "scripts/plain_words.py", "programs/jotchain/old_names.cpp",
          "scripts/migrate_tool/old_chain.py", "tests/released/format0_migrated.py", "tests/released/old_names.py"}

NAME = re.compile(r"(?<![\w-])(" + "|".join(map(re.escape, NAMES)) + r")(?![\w-])")
PHRASE = re.compile(r"\b(?:" + "|".join(PHRASES) + r")\b", re.I)


def sources(root):
    yield from (path for path in root.glob("*") if path.is_file() and path.suffix in {".md", ".txt", ".json"})
    for folder in FOLDERS:
        yield from (path for path in sorted((root / folder).rglob("*")) if path.is_file() and path.suffix in SUFFIXES)


def find_faults(line):
    """Yields (text that was found, what to write instead)."""
    for match in NAME.finditer(line):
        yield match[0], "the new name; see CHANGELOG.md and docs/GLOSSARY.md"
    for match in PHRASE.finditer(line):
        yield match[0], next(instead for phrase, instead in PHRASES.items() if re.fullmatch(phrase, match[0], re.I))


def check(root):
    faults = []
    for path in sources(root):
        name = str(path.relative_to(root))
        if name in EXEMPT or name.startswith(DATA) or "/node_modules/" in name:
            continue
        for number, line in enumerate(path.read_text(errors="replace").splitlines(), 1):
            faults += [f'{name}:{number}: "{found}"; write: {instead}' for found, instead in find_faults(line)]
    return faults


def self_test():
    wrong = [*NAMES, "Whoever signs", "revoked for ever", "the wallet is no more", "after so many blocks",
             "finality bears 1 that lies", "the law of block 0", "the HTTP door", "a witness is convicted",
             "the block is judged", "it stands in the chain", "waited in vain", "the v1 twin", "a digger",
             "has no seat", "what fell out of the chain", "the peer was greeted", "vote anew",
             "use small letters"]
    right = ["is no more than 5 s", "so many that the table has a filter", "outdoors", "a judgment", "see_whoever_calls",
             "lawn", "winter", "it stands for a value", "kLawn", "law_gas_2"]
    with tempfile.TemporaryDirectory() as folder:
        root = pathlib.Path(folder)
        (root / "src").mkdir()
        (root / "src/a.cpp").write_text("".join(f"// {line}\n" for line in wrong + right))
        faults = check(root)
    lines = {int(fault.split(":")[1]) for fault in faults}
    missed = [line for number, line in enumerate(wrong, 1) if number not in lines]
    too_many = [line for number, line in enumerate(right, len(wrong) + 1) if number in lines]
    if not missed and not too_many:
        print(f"{len(wrong)} names and phrases written, {len(wrong)} found")
    return [f"not found: {line}" for line in missed] + [f"refused, but correct: {line}" for line in too_many]


if __name__ == "__main__":
    faults = self_test() if "--self-test" in sys.argv else check(pathlib.Path(sys.argv[1]))
    if faults:
        print(*faults, sep="\n")
    sys.exit(bool(faults))
