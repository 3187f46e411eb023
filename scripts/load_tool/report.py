"""Turns the observations of a run into figures, a verdict and text."""
import math

STAGES = {"accepted": "accepted", "in_block": "in a block on all nodes", "final": "final on all nodes"}
RESOURCES = {"peak_memory_mib": "most memory with mapped files, MiB", "peak_heap_mib": "most heap, MiB",
             "heap_mib": "heap at the end, MiB",
             "stored_bytes": "bytes stored per transaction", "written_bytes": "bytes written per transaction"}
PERCENTILES = {"median": 0.5, "p99": 0.99, "max": 1}


def summarize_delays(sender, times):
    delays = sorted(time - sender.due_at(number) for number, time in times.items())
    return {name: round(delays[math.ceil(part * len(delays)) - 1], 3) if delays else None
            for name, part in PERCENTILES.items()}


def summarize_transactions(sender, monitor, blocks, seconds):
    def times_by_number(stage):
        return {number: time for block, time in zip(blocks, monitor.times_on_all_nodes(stage, blocks))
                if time < math.inf for number in block.numbers}

    times = {"accepted": sender.accepted_at, "in_block": times_by_number("head"), "final": times_by_number("final")}
    sending_seconds = max(seconds, max(sender.accepted_at.values(), default=0) - sender.start)
    return {"planned": sender.planned, "accepted": len(sender.accepted_at), "final": len(times["final"]),
            "missing": len(sender.accepted_at.keys() - times["final"].keys()), "refusals": dict(sender.refusals),
            "per_second": round(len(times["final"]) / sending_seconds, 1), "blocks": len(blocks),
            "largest_block": max((len(block.numbers) for block in blocks), default=0),
            "seconds_until_all_final": round(max(times["final"].values(), default=sender.start) - sender.start, 3),
            "seconds_until": {stage: summarize_delays(sender, times[stage]) for stage in STAGES}}


def find_failures(result, lag_max):
    """Yields a sentence for each reason why the network has not handled the load."""
    if not result["same_final_chain"]:
        yield "The nodes have different final chains."
    if result["accepted"] < result["planned"]:
        yield f"The nodes accepted only {result['accepted']:,} of {result['planned']:,} transactions in time."
    if result["missing"]:
        yield f"{result['missing']:,} accepted transactions have failed, or were not final on all nodes when the " \
              f"tool stopped waiting. It waits for twice --max-lag, which is {lag_max} s."
    if (lag := result["seconds_until"]["final"]["max"] or 0) > lag_max:
        yield f"Finality was up to {lag:.1f} s behind; the limit is {lag_max} s."


def describe_settings(settings):
    return ("nodes: {nodes} ({miners} mining) on {cores} cores, read model {read_model}, {wallets} wallets, {rate:,} "
            "transactions of {size:,} bytes per second for {seconds} s\n"
            "protocol version {protocol_version}, "
            "interval {interval_seconds} s, lowest difficulty {difficulty_min:,}, blocks of at most {block_entries_max:,} "
            "entries, {block_bytes_max:,} bytes and {block_gas_max:,} gas").format(**settings, **settings["params"])


def print_row(title, values, form=","):
    print(f"{title:36}" + "".join(f"{'-' if value is None else format(value, form):>10}" for value in values))


def print_nodes(nodes):
    print_row("", (node["name"] for node in nodes), "")
    print_row("CPU per transaction, µs", (node["cpu_us"] for node in nodes))
    for thread in dict.fromkeys(name for node in nodes for name in node["threads_us"]):
        print_row(f"  {thread}", (node["threads_us"].get(thread, 0) for node in nodes))
    print_row("part of it in the kernel, µs", (node["kernel_us"] for node in nodes))
    for name, title in RESOURCES.items():
        print_row(title, (node[name] for node in nodes))


def print_report(result):
    print(describe_settings(result["settings"]), end="\n\n")
    print("Throughput: {per_second:,.0f} per second ({planned:,} planned, {accepted:,} accepted, {final:,} final)\n"
          "Blocks: {blocks:,}, with up to {largest_block:,} transactions\n"
          "CPU per transaction: {cpu_us:,} µs on the average node ({mining_us:,} µs of it for mining), "
          "{tool_cpu_us:,} µs in this tool".format(**result))
    if result["read_model_lag_seconds"] is not None and not result["missing"]:
        print(f"Read model: up to date {result['read_model_lag_seconds']} s after the last transaction was final")
    print("Refusals:", ", ".join(f"{count:,} {code}" for code, count in result["refusals"].items()) or "none", end="\n\n")
    print_row("seconds from the planned time until", PERCENTILES, "")
    for stage, title in STAGES.items():
        print_row(f"  {title}", result["seconds_until"][stage].values(), ".2f")
    print()
    print_nodes(result["nodes"])
    print()
    print("\n".join(f"FAILED: {failure}" for failure in result["failures"])
          or "PASSED: All nodes have the same final chain, and each transaction became final in time.")
