"""Trains MONAI's U-Net with nnU-Net's normalisation and augmentation, and prints its Dice on real test cases.

    micromamba create -y -p ./monai -c conda-forge monai pytorch-cpu nibabel pillow
    monai/bin/python infra/monai/train.py runs/first --seeds 3
    monai/bin/python infra/monai/train.py synthetic --test /data/mercy

Given a local run, it compares the synthetic data set with the real training cases, on the run's test cases. It keeps the
scores in the run's folder, so a repeated command resumes.
With --test, it learns from the synthetic data sets and real training cases in the first folders. Real cases can be in any
folder that `asyndgan train` takes, and are split as by that command.

The network is 2-D, and for thin slices there is also a 3-D one. Each takes about two minutes on one core.
"""

import argparse
import json
import sys
import tempfile
import warnings
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

try:
    import torch

    from cases import CaseFiles, DataSet, InputError, is_converted
    from conversion import converted
    from plan import Geometry, Plan
    from yardstick import Scores, Yardstick
except ModuleNotFoundError as missing:
    sys.exit(
        f"This Python lacks {missing.name}. Run `micromamba create -y -p ./monai -c conda-forge monai pytorch-cpu nibabel"
        " pillow`, and then use monai/bin/python."
    )

MIN_REAL_DICE = 0.1


@dataclass(frozen=True)
class Comparison:
    training: dict[str, list[CaseFiles]]
    """The training sets by name."""
    test: list[CaseFiles]
    sources: Sequence[DataSet]
    """The data sets that these cases are from. The first supplies the channels and the symmetry."""
    cache: Path


def is_run(folder: Path) -> bool:
    return (folder / "run.json").exists() and (folder / "data").is_dir()


def is_synthetic(folder: Path) -> bool:
    return (folder / "run.json").exists() and (folder / "dataset.json").exists() and not is_converted(folder)


def of_run(run: Path, export: Path | None) -> Comparison:
    if not is_run(run):
        raise InputError(f"{run} is not the folder of a local run. Name one, or name the real test cases with --test.")
    # A data set with copies of real images stays in withheld.
    own = [folder for folder in (run / "synthetic", run / "withheld") if (folder / "dataset.json").exists()]
    if not (export or own):
        raise InputError(f"{run} has no synthetic data set yet. Finish the run with `asyndgan train --resume`.")
    synthetic, real = DataSet(export or own[0], run), converted([run], run / "monai" / "real")
    training = {"real": real.cases("Tr"), "synthetic": synthetic.cases("Tr")}
    return Comparison(training, real.cases("Ts"), [real, synthetic], run / "monai" / "scores")


def of_folders(training: Sequence[Path], test: Sequence[Path], options: Sequence[str], scratch: Path) -> Comparison:
    if run := next(filter(is_run, (*training, *test)), None):
        raise InputError(f"{run} is a run, which has its own test cases. Name only it, and any other data set with --export.")
    if synthetic := next(filter(is_synthetic, test), None):
        raise InputError(f"{synthetic} is synthetic, and so cannot test a network. Name real cases after --test.")
    written = {folder: DataSet(folder) for folder in (*training, *test) if is_synthetic(folder) or is_converted(folder)}
    sources, sites = list(written.values()), [folder for folder in dict.fromkeys((*training, *test)) if folder not in written]
    if sites:
        like = [f"--like={source.folder}" for source in sources[:1]]
        sources.append(converted(sites, scratch / "real", [*like, *options]))

    def cases(folders: Sequence[Path], split: str) -> list[CaseFiles]:
        own = [folder for folder in folders if folder in sites]
        listed = [case for folder in dict.fromkeys(folders) if folder in written for case in written[folder].cases(split)]
        return listed + (sources[-1].cases(split, own) if own else [])

    return Comparison({"training": cases(training, "Tr")}, cases(test, "Ts"), sources, scratch / "scores")


def compare(comparison: Comparison, options: argparse.Namespace) -> list[dict[str, object]]:
    """Prints the scores, and returns them by seed for each number of dimensions."""
    first, geometry = comparison.sources[0], Geometry.of(files.read() for files in comparison.test)
    for source in comparison.sources:
        source.require_like(first)
    has_volumes = all(source.has_volumes for source in comparison.sources)
    if options.dimensions == 3 and not has_volumes:
        raise InputError("A 3-D network needs volumes, but these cases are pictures or unrelated slices. Use --dimensions 2.")
    results: list[dict[str, object]] = []
    suitable = [2, 3] if has_volumes and geometry.has_thin_slices() else [2]
    for dimensions in [options.dimensions] if options.dimensions else suitable:
        plan = Plan.of(geometry, dimensions, first.symmetry, options.steps, options.patch)
        seeds = range(options.seed, options.seed + options.seeds)
        yardstick, scores = Yardstick(first.channels, comparison.test, plan, seeds, comparison.cache), {}
        for name, cases in comparison.training.items():
            scores[name] = yardstick.score(name, cases)
            print(f"{dimensions}-D {describe(scores[name])} on {len(comparison.test)} test cases, from {len(cases)} {name} cases")
        if "real" in scores:
            print(f"{dimensions}-D ratio {ratio(scores['synthetic'].mean(), scores['real'].mean())}")
        results.append({"dimensions": dimensions} | {name: each.by_seed() for name, each in scores.items()})
    return results


def ratio(synthetic: float, real: float) -> str:
    if real < MIN_REAL_DICE:
        return f"unknown: the real cases give a Dice of only {real:.3f}, so the network has learnt too little. Raise --steps."
    return f"{synthetic:.3f} / {real:.3f} = {synthetic / real:.3f}"


def describe(scores: Scores) -> str:
    by_class, by_seed = (", ".join(f"{dice:.3f}" for dice in row) for row in (scores.by_seed_and_class.mean(0), scores.by_seed()))
    return f"Dice {scores.mean():.3f} (by class {by_class}{f'; by seed {by_seed}' if len(scores.by_seed()) > 1 else ''})"


def parse(arguments: Sequence[str] | None) -> argparse.Namespace:
    def folder(text: str) -> Path:
        if not Path(text).is_dir():
            raise argparse.ArgumentTypeError(f"there is no folder {text}")
        return Path(text).resolve()

    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folders", type=folder, nargs="+", help="a local run; with --test, synthetic or real data sets")
    parser.add_argument("--export", type=folder, help="another data set of that run, such as one from `asyndgan generate`")
    parser.add_argument("--test", type=folder, nargs="+", help="real data sets or sites")
    parser.add_argument("--label-map", action="append", default=[], help="with --test: as for `asyndgan train`")
    parser.add_argument("--accept", action="append", default=[], help="with --test: as for `asyndgan train`")
    parser.add_argument("--dimensions", type=int, choices=(2, 3), help="trains only this network")
    parser.add_argument("--steps", type=int, default=800, help="training steps of each U-Net (%(default)s)")
    parser.add_argument("--patch", type=int, help="maximum side of a patch; a larger one keeps the resolution of large images")
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--seeds", type=int, default=1, help="U-Nets per training set")
    parser.add_argument("--json", type=Path, help="file for the Dice of each seed")
    options = parser.parse_args(arguments)
    if options.steps < 1 or options.seeds < 1 or not 0 <= options.seed < 2**31:
        parser.error("--steps and --seeds must be positive, and --seed from 0 to 2147483647")
    if options.patch is not None and options.patch < 1:
        parser.error("--patch must be positive")
    if options.test and options.export:
        parser.error("--export needs a run; with --test, name the data set as the first folder")
    if not options.test and (len(options.folders) > 1 or options.label_map or options.accept):
        parser.error("several folders, --label-map and --accept need --test; a run has its own cases and labels")
    return options


def main(arguments: Sequence[str] | None = None) -> None:
    options = parse(arguments)
    # Tiny gradients would otherwise slow a CPU down several times.
    torch.set_flush_denormal(True)
    # MONAI 1.5 causes this warning, and users cannot act on it.
    warnings.filterwarnings("ignore", "Using a non-tuple sequence", module="monai")
    try:
        with tempfile.TemporaryDirectory() as scratch:
            if options.test:
                flags = [f"--label-map={rule}" for rule in options.label_map] + [f"--accept={code}" for code in options.accept]
                results = compare(of_folders(options.folders, options.test, flags, Path(scratch).resolve()), options)
            else:
                results = compare(of_run(options.folders[0], options.export), options)
        if options.json:
            options.json.write_text(json.dumps(results))
    except InputError as error:
        sys.exit(str(error))
    except OSError as error:
        sys.exit(f"{error}. Free space or fix the permissions, and repeat the command.")
    except KeyboardInterrupt:
        sys.exit(130)


if __name__ == "__main__":
    main()
