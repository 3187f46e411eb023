#!/usr/bin/python3
"""Measures four members of etcd and four nodes of jotchain, one after the other, and prints the ratios with their
targets.  It needs an idle machine for about ten minutes.  bench/README.md explains the method."""
import argparse
import functools
import pathlib
import shutil
import statistics
import sys
import tempfile

from peers_tool import LoadError, disk_use, etcd_cluster
from peers_tool.figures import Throughput
from peers_tool.networks import DEFAULT, NEWEST, TUNED, Network

GET_ETCD = ("etcd is not in the PATH. `scripts/bench --peers` gets it without installing a service:\n"
            "  apt-get download etcd-server && dpkg-deb -x etcd-server_*.deb etcd && PATH=$PATH:$PWD/etcd/usr/bin")
FIGURES = "lone", "cpu", "rate", "default-rate", "load", "disk"
FIGURES_WITH_BEFORE = "lone", "rate", "default-rate"
LOOP_US_MAX = 50
ROW = "{:50}{:>11}{:>11}  {:11}{:>8}  {}"
DISK_TARGETS = {5: 3.0, 1_000: 1.2}  # by rate
SLOW_WRITES = 2  # for version 1, in which each takes about 20 s


def describe_cpu(name: str, result: Throughput) -> str:
    loops = f"; in each loop, the leader's first: {', '.join(map(str, result.loop_us))} µs" if result.loop_us else ""
    return (f"{name}: {result.server_us:,.0f} µs in the servers, {result.generator_us:,.0f} µs in the load generator"
            + loops)


class Comparison:
    """Makes each measurement at most once."""

    def __init__(self, options: argparse.Namespace, folder: pathlib.Path) -> None:
        self._options, self._folder = options, folder
        disk_seconds = disk_use.WARM_UP_SECONDS + options.disk_seconds + disk_use.LAG_SECONDS_MAX
        for_disk = max(options.disk_rates) * disk_seconds if "disk" in options.figures else options.writes
        for_rate = options.transactions if "default-rate" in options.figures else 0
        self._default = {version: Network(options.program, folder / f"default{version}", version, DEFAULT, count)
                         for version, count in ((1, for_disk), (NEWEST, max(for_disk, for_rate)))}
        self._tuned = {version: Network(options.program, folder / f"tuned{version}", version, TUNED,
                                        options.transactions) for version in (1, NEWEST)}
        self._before = {parameters: Network(options.before, folder / f"before{number}", NEWEST, parameters, count)
                        for number, (parameters, count) in enumerate(((DEFAULT, for_rate), (TUNED, 0)))
                        if options.before}
        self._lone = functools.cache(lambda: self._default[NEWEST].measure_lone(options.writes))
        self._etcd_rate = functools.cache(lambda: etcd_cluster.measure_throughput(folder, options.transactions))
        self._tuned_rate = functools.cache(
            lambda: self._tuned[NEWEST].measure_throughput(options.transactions, "off"))
        self.rows: list[str] = []
        self.notes: list[str] = []

    def measure(self, figure: str) -> None:
        steps = (self._compare_lone, self._compare_cpu, self._compare_tuned_rate, self._compare_default_rate,
                 self._compare_load, self._compare_disk)
        dict(zip(FIGURES, steps, strict=True))[figure]()

    def _add_row(self, title: str, values: tuple[float, float], reference: str, target: float,
                 is_minimum: bool = False) -> None:
        ratio = values[0] / values[1]
        verdict = "met" if (ratio >= target if is_minimum else ratio <= target) else "missed"
        self.rows.append(ROW.format(title, *(f"{value:,.1f}" for value in values), reference, f"{ratio:.3g}",
                                    f"at {'least' if is_minimum else 'most'} {target:g}: {verdict}"))

    def _compare_lone(self) -> None:
        etcd = etcd_cluster.measure_lone(self._folder, self._options.writes)
        self._add_row("one write until final on all nodes, median, ms",
                      (1e3 * self._lone().seconds, 1e3 * etcd.seconds), "etcd", 10)
        if self._before:
            old = self._before[DEFAULT].measure_lone(self._options.writes)
            self._add_row("  the same", (1e3 * self._lone().seconds, 1e3 * old.seconds), "before", 1)

    def _compare_cpu(self) -> None:
        old = self._default[1].measure_lone(min(SLOW_WRITES, self._options.writes))
        self._add_row("CPU of all nodes for one lone write, ms",
                      (1e3 * self._lone().cpu_seconds, 1e3 * old.cpu_seconds), "version 1", 0.01)
        self.notes.append(f"In version 1, a lone write is final after {old.seconds:.1f} s.")

    def _compare_rate(self, name: str, result: Throughput, target: float, parameters: tuple[str, ...],
                      read_model: str) -> None:
        etcd = self._etcd_rate()
        loop_us = statistics.mean(result.loop_us)
        self._add_row(f"writes per second, {name}", (result.per_second, etcd.per_second), "etcd", target, True)
        self.notes += [f"CPU per write, {describe_cpu(*each)}." for each in (("etcd", etcd), (name, result))]
        self._add_row("  µs per write in the loop of the average node", (loop_us, LOOP_US_MAX), "target", 1)
        if self._before:
            old = self._before[parameters].measure_throughput(self._options.transactions, read_model)
            self._add_row("  the same", (loop_us, statistics.mean(old.loop_us)), "before", 1)
            self._add_row("  writes per second", (result.per_second, old.per_second), "before", 1, True)
            self.notes.append(f"CPU per write, {describe_cpu(f'{name}, before', old)}.")

    def _compare_tuned_rate(self) -> None:
        self._compare_rate("tuned", self._tuned_rate(), 0.6, TUNED, "off")

    def _compare_default_rate(self) -> None:
        self._compare_rate("defaults with the read model",
                           self._default[NEWEST].measure_throughput(self._options.transactions, "on"), 0.45, DEFAULT,
                           "on")

    def _compare_load(self) -> None:
        rate = round(0.8 * self._tuned_rate().per_second)
        new, old = (self._tuned[version].measure_steady_load(rate, self._options.transactions)
                    for version in (NEWEST, 1))
        self._add_row(f"time to final at {rate:,} per second, tuned, p99, ms",
                      (1e3 * new.p99_seconds, 1e3 * old.p99_seconds), "version 1", 0.1)
        self._add_row("most heap of a node under that load, MiB", (new.heap_mib, old.heap_mib), "version 1", 0.5)

    def _compare_disk(self) -> None:
        for rate in self._options.disk_rates:
            new, old = (self._default[version].measure_disk(rate, self._options.disk_seconds)
                        for version in (NEWEST, 1))
            self._add_row(f"disk per transaction at {rate:,} per second, bytes", (new.total, old.total),
                          "version 1", DISK_TARGETS[rate])
            self.notes.append(f"At {rate:,} per second, the log of the state has {new.state_log:,.0f} of these bytes, "
                              f"and {old.state_log:,.0f} in version 1.")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--before", metavar="OLD_PROGRAM",
                        help=f"also measure this program, and by default only: {', '.join(FIGURES_WITH_BEFORE)}")
    parser.add_argument("--figures", nargs="+", choices=FIGURES, metavar="NAME",
                        help=f"measure only some of: {', '.join(FIGURES)}")
    parser.add_argument("--writes", type=int, default=15, help="number of lone writes (default: 15)")
    parser.add_argument("--transactions", type=int, default=80_000, help="writes under load (default: 80000)")
    parser.add_argument("--disk-seconds", type=int, default=10, help="load that counts for the disk (default: 10)")
    parser.add_argument("--disk-rates", type=int, nargs="+", choices=DISK_TARGETS, default=list(DISK_TARGETS),
                        help="transactions per second of that load (default: both)")
    parser.add_argument("--folder", type=pathlib.Path,
                        help="existing folder on the disk to measure (default: that of the program)")
    options = parser.parse_args()
    options.figures = options.figures or (FIGURES_WITH_BEFORE if options.before else FIGURES)
    for program in options.program, options.before:
        if program and not shutil.which(program):
            parser.error(f"{program} is not a program.")
    if options.writes < 1 or options.disk_seconds < 1 or options.transactions < 1_000:
        parser.error("--writes and --disk-seconds must be at least 1, and --transactions at least 1000.")
    if not shutil.which("etcd"):
        parser.error(GET_ETCD)
    if not shutil.which("h2load"):
        parser.error("h2load is not in the PATH. Run scripts/setup --bench.")
    return options


def main() -> int:
    """A measurement that fails does not stop the others."""
    options = parse_options()
    failures = []
    parent = options.folder or pathlib.Path(options.program).parent  # the temporary folder may be in memory
    with tempfile.TemporaryDirectory(prefix="peers_", dir=parent) as folder:
        comparison = Comparison(options, pathlib.Path(folder))
        for figure in options.figures:
            try:
                comparison.measure(figure)
            except (LoadError, OSError) as error:
                failures.append(f"FAILED: {figure}: {error}")
    print(ROW.format("", "program", "reference", "", "ratio", "target"), *comparison.rows, "",
          *dict.fromkeys(comparison.notes), *failures, sep="\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
