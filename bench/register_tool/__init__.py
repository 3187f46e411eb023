"""The parts of usual_register.py and year.py."""
