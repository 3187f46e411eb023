"""These are the parts of bench/peers.py."""
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "scripts"))
from load_tool import LoadError

__all__ = ["LoadError"]
