"""Plots how the value of the synthetic images grows with a site's patients.

    python tools/lab/growth.py SITE FOLDER OUT.png

SITE is an nnU-Net data set with test cases. For each size, the script trains a run on the site's first patients, and then three
U-Nets each on their real images and on the synthetic ones. All are tested on the same patients. If the site's style check stops a
run, the script repeats it without that check, and marks the result. It resumes from what FOLDER holds, takes a few hours,
and needs Matplotlib.
"""
import argparse
import json
import re
import subprocess
from pathlib import Path
from statistics import mean

from matplotlib import pyplot

LAUNCHER = Path(__file__).resolve().parents[2] / "asyndgan"


def link_subset(site, patients, target):
    """Makes a site of links to the first training cases and to all test cases."""
    names = [label.name.split(".")[0] for label in sorted((site / "labelsTr").iterdir())[:patients]]
    training = [file for name in names for pattern in (f"labelsTr/{name}.*", f"imagesTr/{name}_000?.*") for file in site.glob(pattern)]
    for file in [*training, *site.glob("*Ts/*")]:
        link = target / file.relative_to(site)
        link.parent.mkdir(parents=True, exist_ok=True)
        if not link.exists():
            link.symlink_to(file.resolve())
    description = json.loads((site / "dataset.json").read_text())
    (target / "dataset.json").write_text(json.dumps({**description, "numTraining": len(names)}))


def has_no_denoiser(run):
    log = run / "logs" / "generator.log"
    return log.exists() and "ADG-313" in log.read_text()


def train(data, run, *flags):
    """Trains or resumes a run, and returns whether it has finished. It has not if the site's denoiser fails its checks."""
    if not (run / "report.html").exists() and not has_no_denoiser(run):
        resume = ["--resume"] if (run / "run.json").exists() else []
        process = subprocess.run([LAUNCHER, "train", "--data", data, "--runs", run.parent, "--run", run.name,
                                  "--segmentation-rounds", "0", "--no-baselines", *flags, *resume])
        if not has_no_denoiser(run):
            process.check_returncode()
    return not has_no_denoiser(run)


def scores(site, patients, folder):
    """Returns the test Dice of each seed, for the real and for the synthetic images."""
    run = folder / f"patients-{patients}"
    data = folder / "data" / run.name
    link_subset(site, patients, data / "site")
    if not train(data, run):
        run = folder / f"unchecked-{patients}"
        train(data, run, "--draft-unchecked")
    table = run.with_suffix(".txt")
    if not table.exists():
        print(f"Training six U-Nets for {patients} patients, which can take as long as the run did.", flush=True)
        table.write_text(subprocess.check_output(
            [LAUNCHER, "quality", "--runs", folder, "--run", run.name, "--stages", "REAL,REFINER", "--seeds", "3"], text=True))
    return [[float(dice) for dice in re.findall(rf"\| {stage} +\| \d+ +\| ([\d.]+)", table.read_text())] for stage in ("REAL", "REFINER")]


def plot(results, stopped, out):
    figure, (left, right) = pyplot.subplots(1, 2, figsize=(9, 3), layout="constrained")
    sizes = list(results)
    ratios = [[dice / mean(real) for dice in synthetic] for real, synthetic in results.values()]
    series = [(left, None, "tab:blue", ratios),
              (right, "real images", "tab:gray", [real for real, _ in results.values()]),
              (right, "synthetic images", "tab:blue", [synthetic for _, synthetic in results.values()])]
    for axes, label, colour, seeds in series:
        axes.plot(sizes, [mean(values) for values in seeds], color=colour, label=label)
        axes.plot(sizes, seeds, ".", color=colour)
    for axes, title in (left, "synthetic Dice / real Dice"), (right, "Dice on the test patients"):
        axes.set(xscale="log", xlabel="training patients at the site", ylabel=title, ylim=(0, None))
        axes.set_xticks(sizes, [f"{size}*" if size in stopped else size for size in sizes])
        axes.minorticks_off()
        axes.grid(alpha=0.3)
    left.set_ylim(0, 1.05)
    right.legend(frameon=False)
    if stopped:
        figure.supxlabel("* The default run stops, because these images fail the site's style check.", fontsize="medium")
    figure.savefig(out, dpi=100)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in "site", "folder", "out":
        parser.add_argument(name, type=Path)
    parser.add_argument("--patients", type=int, nargs="+", default=[12, 24, 48, 89])
    options = parser.parse_args()
    missing = [name for name in ("dataset.json", "labelsTr", "labelsTs") if not (options.site / name).exists()]
    if missing:
        parser.error(f"{options.site} has no {missing[0]}. Name the folder of one nnU-Net data set with test cases.")
    available = len(list((options.site / "labelsTr").iterdir()))
    if not 0 < min(options.patients) <= max(options.patients) <= available:
        parser.error(f"{options.site} has {available} training cases. Give --patients from 1 to {available}.")
    results = {patients: scores(options.site, patients, options.folder) for patients in options.patients}
    stopped = [patients for patients in results if has_no_denoiser(options.folder / f"patients-{patients}")]
    for patients, (real, synthetic) in results.items():
        print(f"{patients} patients: real {mean(real):.3f}, synthetic {mean(synthetic):.3f}, ratio {mean(synthetic) / mean(real):.2f}"
              + (", with --draft-unchecked" if patients in stopped else ""))
    plot(results, stopped, options.out)


if __name__ == "__main__":
    main()
