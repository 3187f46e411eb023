"""Records, builds and reads what releases have made."""
