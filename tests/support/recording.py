"""Reads what record_writes.c has recorded, and computes the files that a power failure could leave.

It assumes only this: the bytes of a file are safe after a sync of the file, a name is safe after a sync of its
folder, and a sector and a rename within one folder are atomic."""
import collections
import fnmatch

SECTOR = 512
Entry = collections.namedtuple("Entry", "position operation name output_bytes")


class Inode:
    """A file or a folder with all its changes.  Positions are offsets in the recording."""

    def __init__(self, initial):
        self.initial = initial
        self.changes = []  # position and change
        self.syncs = []  # position, and the position below which it covers the changes

    def changes_before(self, point):
        """Yields each change, and whether it is synced."""
        safe = max((covered for position, covered in self.syncs if position < point), default=0)
        return ((change, position < safe) for position, change in self.changes if position < point)


class File(Inode):
    """A change is an offset and data.  Without data, it sets the size."""

    def content(self, point, survives):
        content = bytearray(self.initial)
        for (offset, data), is_synced in self.changes_before(point):
            is_whole = is_synced or survives()
            if not is_whole and not survives():
                continue
            end = offset + len(data)
            if not data:
                del content[offset:]
            if is_whole or survives():  # the size can reach the disk without the data
                content += bytes(max(0, end - len(content)))
            borders = [] if is_whole else range(offset - offset % SECTOR + SECTOR, end, SECTOR)
            for first, last in zip([offset, *borders], [*borders, end]):
                if is_whole or survives():
                    content += bytes(max(0, first - len(content)))
                    content[first:last] = data[first - offset:last - offset]
        return bytes(content)


class Folder(Inode):
    """A change maps names to their new inodes, or to None."""

    def __init__(self, initial):
        super().__init__(initial)
        self.latest = dict(initial)

    def change(self, position, names):
        self.changes.append((position, names))
        self.latest |= names

    def content(self, point, survives):
        names = dict(self.initial)
        for change, is_synced in self.changes_before(point):
            if is_synced or survives():
                names |= change
        return {name: inode.content(point, survives) for name, inode in names.items() if inode}


class Recording:
    def __init__(self, home):
        """Takes the current files in `home` as synced."""
        self.by_number = {}  # the kernel uses the numbers of removed files again
        self.entries = []
        self.root = self.scan(home)

    def scan(self, path):
        inode = Folder({p.name: self.scan(p) for p in path.iterdir()}) if path.is_dir() else File(path.read_bytes())
        return self.add(f"{path.stat().st_dev}:{path.stat().st_ino}", inode)

    def add(self, number, inode):
        self.by_number[number] = inode
        return inode

    def read(self, path, without_syncs=""):
        """Leaves out the syncs of all files and folders whose name matches the pattern `without_syncs`."""
        with open(path, "rb") as file:
            while line := file.readline():
                size, output_bytes, operation, number, name, *arguments = line.decode()[:-1].split("\t")
                entry = Entry(file.tell() - len(line), operation, name, int(output_bytes))
                data = file.read(int(size))
                if operation == "sync" and fnmatch.fnmatch(name, without_syncs):
                    continue
                if number in self.by_number:
                    self.apply(entry, self.by_number[number], arguments, data)
                elif operation in ("create", "mkdir"):  # outside the home
                    self.by_number.pop(arguments[0], None)

    def apply(self, entry, inode, arguments, data):
        self.entries.append(entry)
        position, operation, name, _ = entry
        if operation in ("write", "truncate"):
            inode.changes.append((position, (int(arguments[0]), data)))
        elif operation == "sync":
            inode.syncs.append((position, int(arguments[0])))
        elif operation in ("create", "mkdir"):
            inode.change(position, {name: self.add(arguments[0], File(b"") if operation == "create" else Folder({}))})
        elif operation == "unlink":
            inode.change(position, {name: None})
        else:
            target, added = self.by_number[arguments[0]], {arguments[1]: inode.latest[name]}
            removed = {"rename": {name: None}, "link": {}}[operation]
            if target is inode:
                inode.change(position, removed | added)
            else:
                inode.change(position, removed)
                target.change(position, added)

    def files_at(self, point, survives):
        """Returns nested dictionaries with the bytes of each file, after a power failure before this position.
        `survives()` decides about each change and each sector that is not synced."""
        return self.root.content(point, survives)


def write_tree(path, content):
    if isinstance(content, bytes):
        path.touch(0o600)
        path.write_bytes(content)
        return
    path.mkdir(0o700)
    for name, child in content.items():
        write_tree(path / name, child)
