"""Makes, takes apart and verifies statements."""
