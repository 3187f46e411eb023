"""The page #import, for its tests."""
from browser.office import IVO, Page
from harness import FOLDER
from sheets import parse

STUDENT_HEADER = "Student ID;Name;Date of birth;Department"


def list_students(prefix, count):
    return [f"{prefix}{i};Zoë O'Neil {i};2004-02-29;History" for i in range(count)]


class ImportPage(Page):
    def __init__(self, browser, node, person=IVO):
        super().__init__(browser, node, "#import")
        self.sign_in(person)

    def drop(self, name, *lines):
        file = FOLDER / f"{name}.csv"
        file.write_text("\n".join(lines))
        point = self.wait("the place for the file", "document.querySelector('.drop h2')?.getBoundingClientRect().toJSON()")
        self.front()
        for kind in "dragEnter", "dragOver", "drop":
            self.call("Input.dispatchDragEvent", type=kind, x=point["x"], y=point["y"],
                      data={"items": [], "files": [str(file)], "dragOperationsMask": 1})

    def read(self, action, file):
        self.go("#changes")
        self.go(f"#import/{action}")
        self.choose_file(file)

    def check(self, action, *lines):
        file = FOLDER / f"{action}.csv"
        file.write_text("\n".join(lines))
        self.read(action, file)
        self.click("Check the rows")

    def save(self, count):
        self.click(f"Save {count:,} row")
        self.see_saved(count)

    def see_saved(self, count):
        self.see("1 row is saved." if count == 1 else f"{count:,} rows are saved.")

    def results(self):
        return parse(self.download("Save the result file").read_text(), ";")

    def close(self):
        self.browser.call("Target.closeTarget", targetId=self.target)
