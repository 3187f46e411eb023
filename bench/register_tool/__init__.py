"""The parts of the benchmarks that fill a node with records."""
