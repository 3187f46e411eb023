"""The parts of usual_register.py."""
