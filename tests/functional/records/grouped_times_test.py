"""Commands and workbooks put a time into the month of its own day, with the offset of that day."""
import io
import json

import openpyxl
from harness import fetch

NEW_YORK = "America/New_York"


def list_months(workbook: bytes) -> list[str]:
    return [row[0] for row in openpyxl.load_workbook(io.BytesIO(workbook)).worksheets[1].values][1:3]


def test_months_follow_summer_time(usual_register, tmp_path) -> None:
    node, file = usual_register, tmp_path / "payments.xlsx"
    # No fixed offset puts the first time into January and the second one into August.
    node.cli("submit", "--final", json.dumps([
        {"action": "create_payment", "record": {"member": "M001", "paid": paid, "amount": "1.00"}}
        for paid in ("2024-02-01T04:20:00Z", "2024-08-01T04:20:00Z")]))
    grouped = ["payments", "--group", "month:paid", "--time-zone"]
    groups = json.loads(node.cli("totals", *grouped, NEW_YORK, "--json"))["groups"]
    assert [group["value"] for group in groups[:2]] == ["2024-01", "2024-08"]
    node.cli("export", *grouped, NEW_YORK, "-o", file)
    assert list_months(file.read_bytes()) == ["2024-01", "2024-08"]
    for command, code in ("totals", 1), ("export", 2):  # the node refuses the first
        assert "such as Europe/Berlin" in node.cli(command, *grouped, "EST", code=code)

    for zone, month in (NEW_YORK, "2024-08"), ("America/Unknown", "2024-07"):
        request = {"collection": "payments", "group": "month:paid", "time_zone": zone, "utc_offset": -300}
        _, body = fetch(node.api + "/v1/workbook", json.dumps(request).encode(),
                        {"Authorization": f"Bearer {node.api_key()}", "Content-Type": "application/json"})
        assert list_months(body) == ["2024-01", month]
