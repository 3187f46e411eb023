"""The alert rules tell a fast leader from a fault, on series of samples that promtool plays back.
tests/network/metrics_alerts.py produces the cause of each alert with real nodes."""
import json
import subprocess

from harness import FOLDER, TESTS

Series = dict[str, str]  # values for 20 minutes, by the name of the metric without its prefix


def case(name: str, alerts: list[str], **series: str) -> dict[str, object]:
    """Expects that exactly these alerts fire after 20 minutes.  `3+2x20` means 3, 5, 7 and so on."""
    return {
        "name": name,
        "interval": "1m",
        "input_series": [{"series": f'jotchain_{metric}{{instance="node"}}', "values": values}
                         for metric, values in series.items()],
        "promql_expr_test": [{
            "expr": 'count by (alertname) (ALERTS{alertstate="firing"})',
            "eval_time": "20m",
            "exp_samples": [{"labels": f'{{alertname="Jotchain{alert}"}}', "value": 1} for alert in alerts]}],
    }


def steady(value: int) -> str:
    return f"{value}+0x20"


def unfinal(blocks: int) -> Series:
    return {"block_height": steady(100 + blocks), "final_height": steady(100), "checkpoint_interval_blocks": steady(1)}


BEHIND = {"best_peer_height": "50+900x20", "block_height": "20+900x20", "member_peers": steady(3),
          "time_seconds": "0+60x20"}
CASES = [
    case("a leader that is replaced", [], leader_late="0 1 0 1 1 0+0x15", distrusted_leaders=steady(0)),
    case("a leader that stays late", ["LeaderFails"], leader_late=steady(1), distrusted_leaders=steady(0)),
    case("a distrusted miner", ["LeaderFails"], leader_late=steady(0), distrusted_leaders=steady(1)),
    case("both at once", ["LeaderFails"], leader_late=steady(1), distrusted_leaders=steady(2)),
    case("a miner that rests", [], mining=steady(0), leading=steady(0), leader_late=steady(0)),
    case("blocks within the window", [], **unfinal(5), finality_late=steady(0)),
    case("blocks beyond the window", ["FinalityStalled"], **unfinal(17), finality_late=steady(1)),
    case("two seconds behind a fast leader", [], **BEHIND, block_timestamp_seconds="-2+60x20"),
    case("a minute behind", ["Behind"], **BEHIND, block_timestamp_seconds="-60+60x20"),
]

file = FOLDER / "cases.yml"
file.write_text(json.dumps({"rule_files": [str(TESTS.parent / "packaging/jotchain.rules.yml")], "tests": CASES}))
result = subprocess.run(["promtool", "test", "rules", file], capture_output=True, text=True, timeout=300, check=False)
assert result.returncode == 0 and "SUCCESS" in result.stdout, result.stdout + result.stderr
