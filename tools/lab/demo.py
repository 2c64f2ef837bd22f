#!/usr/bin/env python3
"""Runs the demo of several checkouts in turn, and prints its times, peak memory and Dice. Linux only.

For AVX2, set DNNL_MAX_CPU_ISA=AVX2 and
JDK_JAVA_OPTIONS="-XX:UseAVX=2 -Dorg.bytedeco.javacpp.platform.extension=-onednn-avx2".
"""
import argparse
import re
import subprocess
import tempfile
import time
from pathlib import Path


def memory(pid):
    """The proportional set size of a process and its descendants, in MiB."""
    try:
        own = re.search(r"Pss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text())
        children = [child for task in Path(f"/proc/{pid}/task").glob("*/children") for child in task.read_text().split()]
    except OSError:  # The process has ended.
        return 0
    return (int(own[1]) / 1024 if own else 0) + sum(map(memory, children))


def measure(launcher, folder):
    log = folder / "demo.log"
    start = time.monotonic()
    first_step = None
    peak = 0
    with log.open("w") as out, subprocess.Popen([launcher, "demo", "--runs", folder], stdout=out, stderr=out) as demo:
        while demo.poll() is None:
            time.sleep(1)
            peak = max(peak, memory(demo.pid))
            if first_step is None and "The generator learns" in log.read_text():
                first_step = time.monotonic() - start
    if demo.returncode != 0:
        raise SystemExit(log.read_text())
    dice = re.search(r"synthetic images only +([\d.]+)", log.read_text())[1]
    return f"first step {first_step:.0f} s, end {time.monotonic() - start:.0f} s, peak {peak:.0f} MiB, Dice {dice}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("checkouts", nargs="+", type=Path)
    parser.add_argument("--rounds", type=int, default=3)
    arguments = parser.parse_args()
    launchers = [checkout.resolve() / "asyndgan" for checkout in arguments.checkouts]
    for launcher in launchers:
        subprocess.run([launcher, "--version"], check=True)  # Builds the checkout.
    for launcher in launchers * arguments.rounds:
        with tempfile.TemporaryDirectory() as folder:
            print(f"{launcher.parent}: {measure(launcher, Path(folder))}", flush=True)


if __name__ == "__main__":
    main()
