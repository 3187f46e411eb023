"""An import of 10,000 rows names the three faulty ones, and saves all others."""
from harness import create_network
from sheets import Sheet, parse

node, = create_network("large", 1, "--interval", 1)
node.start("--alone")
rows = {row: f"S{row:05},Zoë {row},2004-02-29,Physics" for row in range(2, 10_002)}
bad = {17: "X1,,2004-02-29,Physics", 5_000: "X2,Ann,2004-02-30,Physics", 10_001: "S00002,Bob,,Physics"}
students = Sheet(node.home, "students", "register_student").write("id,name,born,department", *(rows | bad).values())
assert students.expect(new=9_997, faulty=3).keys() == bad.keys()
exported = [",".join(row.values()) for row in parse(node.cli("export", "students", "--columns", "id,name,born,department"))]
assert exported == [text for row, text in rows.items() if row not in bad]
