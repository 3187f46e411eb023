"""Controls Chromium and the web application."""
