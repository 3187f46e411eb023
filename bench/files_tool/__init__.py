"""What the benchmarks of attached files share."""
