"""Times the default engine and PyTorch in turns, on one thread, and prints a table. It takes about five minutes.

taskset -c 0 python tools/lab/peer/compare.py
"""

import json
import os
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
LAUNCHER = HERE.parents[2] / "asyndgan"
NETWORKS = "DENOISER", "UNET", "SAMPLER"
SETTING_BY_CHANNELS = {1: "DEFAULT", 3: "COLOUR"}
TURNS = 3
KEEP_MEMORY = "glibc.malloc.mmap_max=0:glibc.malloc.trim_threshold=8589934592:glibc.malloc.top_pad=67108864"
"""The launcher tunes malloc like this. PyTorch is up to a third slower without it."""


def ours(network: str, channels: int) -> float:
    with tempfile.TemporaryDirectory() as folder:
        result = Path(folder, "result.json")
        chosen = ["-p", f"network={network}", "-p", f"setting={SETTING_BY_CHANNELS[channels]}", "-i", "3"]
        command = [str(LAUNCHER), "bench", "compute", *chosen, "-foe", "true", "-rf", "json", "-rff", str(result)]
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
        return float(json.loads(result.read_text())[0]["primaryMetric"]["score"])


def peer(network: str, channels: int) -> float:
    command = [sys.executable, "-B", str(HERE / "steps.py"), network, str(channels)]
    return float(subprocess.check_output(command, env=os.environ | {"GLIBC_TUNABLES": KEEP_MEMORY}))


def row(network: str, channels: int) -> str:
    turns = [(ours(network, channels), peer(network, channels)) for _ in range(TURNS)]
    own, other = (statistics.median(times) for times in zip(*turns, strict=True))
    ratios = sorted(theirs / mine for mine, theirs in turns)
    speed = f"{statistics.median(ratios):.2f} ({ratios[0]:.2f} to {ratios[-1]:.2f})"
    return f"| {network} | {channels} | {own:.0f} | {other:.0f} | {speed} |"


if __name__ == "__main__":
    print("| work | channels | ms | PyTorch's ms | our speed / PyTorch's |\n| --- | --- | --- | --- | --- |")
    for name in NETWORKS:
        for count in SETTING_BY_CHANNELS:
            print(row(name, count), flush=True)
