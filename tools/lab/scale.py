"""Measures what full-size scans cost beside the training: time per stage, CPU time, memory, and the longest silence.

    python tools/lab/scale.py FOLDER

It draws patients on the grid of BraTS, with 240 x 240 x 155 voxels in four channels, and runs `train` on them with next to no
steps: on one core, on two, and on two with many more patients. It fails if a figure is beyond its limit.
It needs Linux, nibabel, SciPy, about an hour, and 30 GB in FOLDER.
"""
import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

import nibabel as nib
import numpy as np
from scipy import ndimage

SHAPE = 240, 240, 155
CHANNELS = "T1", "T1ce", "T2", "FLAIR"
FLAGS = ("--steps 60 --draft-steps 40 --draft-site-steps 100 --generator-samples 620"
         " --segmentation-steps 40 --segmentation-rounds 1 --draft-unchecked").split()


def smooth_noise(random, cells):
    """Noise of about unit variance that changes this often along each axis."""
    values = random.standard_normal([cells] * 3).astype(np.float32)
    for axis, length in enumerate(SHAPE):
        weights = ndimage.zoom(np.eye(cells, dtype=np.float32), (length / cells, 1), order=3)
        values = np.moveaxis(np.tensordot(weights, values, (1, axis)), 0, axis)
    return values


def distance(centre, radii):
    """Below 1 inside an ellipsoid."""
    axes = np.ogrid[tuple(slice(length) for length in SHAPE)]
    return np.sqrt(sum(((axis - at) / radius).astype(np.float32) ** 2 for axis, at, radius in zip(axes, centre, radii)))


def draw_patient(number):
    """Returns the channels and the labels of a textured brain with a tumour of three nested classes."""
    random = np.random.default_rng(number)
    centre = np.array(SHAPE) / 2 + random.normal(0, 2, 3)
    brain = distance(centre, np.array([68, 84, 68]) * random.uniform(0.93, 1.05, 3)) + 0.02 * smooth_noise(random, 6) < 1
    tumour = distance(centre + random.uniform(-25, 25, 3), random.uniform(16, 32, 3)) + 0.1 * smooth_noise(random, 12)
    labels = (np.select([tumour < 0.35, tumour < 0.6, tumour < 1], [1, 3, 2]) * brain).astype(np.uint8)
    tissue = np.tanh(2 * smooth_noise(random, 30))
    contrasts = np.array([[0, -150, -80, -40], [0, -120, -60, 300], [0, 280, 220, 120], [0, 60, 260, 160]], np.float32)
    return [(brain * (450 + (-1) ** (c // 2) * 110 * tissue + contrast[labels] + 20 * smooth_noise(random, 80))).astype(np.int16)
            for c, contrast in enumerate(contrasts)], labels


def draw_sites(folder, patients):
    """Writes two sites, of which the first has three fifths of the patients. It keeps those that exist."""
    for number in range(patients):
        site = folder / ("east" if number % 5 < 3 else "west")
        label = site / "labels" / f"p{number}.nii.gz"
        if not label.exists():
            for kind in "images", "labels":
                (site / kind).mkdir(parents=True, exist_ok=True)
            (site / "dataset.json").write_text(json.dumps({
                "channel_names": dict(enumerate(CHANNELS)), "labels": {"background": 0, "necrosis": 1, "oedema": 2, "enhancing": 3}}))
            channels, labels = draw_patient(number)
            for c, values in enumerate(channels):
                nib.save(nib.Nifti1Image(values, np.eye(4)), site / "images" / f"p{number}_{c:04}.nii.gz")
            nib.save(nib.Nifti1Image(labels, np.eye(4)), label)
    return folder


def train(launcher, data, runs, cores):
    """Prints the stages of one run, and returns its figures."""
    shutil.rmtree(runs / "scale", ignore_errors=True)
    print(f"\n{data} on {cores} of the cores:", flush=True)
    allowed = sorted(os.sched_getaffinity(0))[:cores]
    start = last = time.monotonic()
    process = subprocess.Popen([launcher, "train", "--data", data, "--runs", runs, "--run", "scale", *FLAGS], text=True,
                               stdout=subprocess.PIPE, preexec_fn=lambda: os.sched_setaffinity(0, allowed))
    silence, previous = 0, ""
    for line in process.stdout:
        news = re.sub(r"^\[[\d:]+]|, [\d:]+ left$", "", line).strip()
        if news not in ("Still working", previous):  # A repeated status shows no progress.
            silence, last, previous = max(silence, time.monotonic() - last), time.monotonic(), news
        if re.match(r"\[[\d:]+] \S", line):
            print(" ", line, end="", flush=True)
    _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"The run has failed; see {runs / 'scale'}.")
    shutil.rmtree(runs / "scale")
    figures = {"wall": time.monotonic() - start, "cpu": usage.ru_utime + usage.ru_stime,
               "memory": usage.ru_maxrss * 1024 / 1e9, "silence": silence}
    print("  {wall:.0f} s, {cpu:.0f} CPU seconds, {memory:.1f} GB, silent for at most {silence:.0f} s".format(**figures))
    return figures


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="for the drawn patients and the runs")
    parser.add_argument("--patients", type=int, nargs=2, default=[44, 200], metavar=("FEW", "MANY"))
    parser.add_argument("--data", type=Path, help="sites to use instead of the few drawn patients")
    parser.add_argument("--against", metavar="LAUNCHER", help="also compares the CPU time with that of another checkout")
    options = parser.parse_args()
    launcher = Path(__file__).resolve().parents[2] / "asyndgan"
    subprocess.run([launcher, "--version"], check=True)  # The build must not be timed.
    few, many = options.patients
    data = options.data or draw_sites(options.folder / f"drawn-{few}", few)
    one, two = (train(launcher, data, options.folder, cores) for cores in (1, 2))
    if options.against:
        other = train(options.against, data, options.folder, 2)
        print(f"\nCPU time, of the other checkout's: {two['cpu'] / other['cpu']:.2f}")
    more = train(launcher, draw_sites(options.folder / f"drawn-{many}", many), options.folder, 2)
    limits = [
        ("memory in GB", two["memory"], 5),
        ("wall time on two cores, of that on one", two["wall"] / one["wall"], 0.6),
        (f"memory with {many} patients, of that with {few}", more["memory"] / two["memory"], 1.3),
        (f"CPU time with {many} patients, of that with {few}", more["cpu"] / two["cpu"], many / few),
        ("longest silence in seconds", max(run["silence"] for run in (one, two, more)), 60)]
    print()
    for name, value, limit in limits:
        print(f"{name}: {value:.2f} (limit {limit:.2f}){'' if value <= limit else ' MISSED'}")
    sys.exit(any(value > limit for _, value, limit in limits))


if __name__ == "__main__":
    main()
