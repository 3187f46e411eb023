"""SPEC section 3: parameters and difficulty."""
from encoding import NUMBER_MAX, is_integer

BOUNDS = {
    "block_bytes_max": (262_144, 16_777_216),
    "block_entries_max": (256, 16_384),
    "block_gas_max": (1_000_000, 1_000_000_000),
    "cells_max": (100, 65_536),
    "checkpoint_interval": (1, 1_000),
    "difficulty_min": (1, NUMBER_MAX),
    "finality_timeout_blocks": (100, 100_000_000),
    "future_seconds_max": (1, 300),
    "gap_max": (2, 1_000),
    "half_life_seconds": (10, 10_000_000),
    "interval_seconds": (1, 3_600),
    "key_bits_max": (2_048, 4_096),
    "miner_spacing": (1, 64),
    "private_keep_seconds": (0, 31_536_000),
    "record_bytes_max": (1_024, 65_536),
    "segment_blocks_max": (1, 1_000_000),
    "segment_bytes_max": (1_024, 4_294_967_296),
    "tx_gas_max": (650_000, 20_000_000),
}
FIXED = ("checkpoint_interval", "segment_blocks_max", "segment_bytes_max")
HIGHEST_VERSION = 4


def within_bounds(params):
    return (isinstance(params, dict) and set(params) == set(BOUNDS)
            and all(is_integer(params[name], *bounds) for name, bounds in BOUNDS.items())
            and params["key_bits_max"] in (2_048, 3_072, 4_096)
            and params["block_gas_max"] >= params["tx_gas_max"]
            and params["finality_timeout_blocks"] >= 10 * params["checkpoint_interval"]
            and params["half_life_seconds"] >= params["interval_seconds"])


def rules_after(block):
    """The protocol version and the parameters for the block after this one, and whether
    `params/next` applies from there on."""
    planned = block.state.get("params", "next")
    if planned is not None and "not_before" not in planned and planned["from"] <= block.height + 1:
        return {name: planned[name] for name in ("params", "protocol_version")}, True
    return block.state.get("params", "now"), False


def factor_of(fraction):
    return 65_536 + ((195_766_423_245_049 * fraction + 971_821_376 * fraction**2
                      + 5_127 * fraction**3 + 2**47) >> 48)


def next_difficulty(height, difficulty, gap, params):
    """The difficulty of the block at `height`. `difficulty` and `gap` are those of its parent."""
    if height <= 2:
        return difficulty
    interval, half_life = params["interval_seconds"], params["half_life_seconds"]
    if height <= 200:
        half_life = min(half_life, 6 * interval)
    counted = min(gap, params["gap_max"] * interval)
    exponent = (interval - counted) * 65_536 // half_life
    whole, fraction = min(max(exponent >> 16, -100), 56), exponent & 65_535
    product, power = difficulty * factor_of(fraction), 16 - whole
    rounded = (product + (1 << power >> 1)) >> power if power > 0 else product << -power
    return min(max(rounded, params["difficulty_min"]), NUMBER_MAX)
