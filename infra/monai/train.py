"""Trains MONAI's U-Net on synthetic or real cases, with flips of all axes, and prints its Dice on real test cases.

    micromamba create -y -p monai -c conda-forge monai pytorch-cpu nibabel pillow
    micromamba run -p monai python infra/monai/train.py runs/hippocampus/synthetic --test DATA/hippocampus_mr/Dataset*

Every folder is an nnU-Net data set, and all must have the same channels and labels. The network is three-dimensional for
NIfTI volumes, and two-dimensional for PNG pictures. It trains on imagesTr, and is tested on imagesTs and labelsTs.
"""
import argparse
import json
import sys
from pathlib import Path

import numpy as np
import torch
from monai import transforms
from monai.inferers import sliding_window_inference
from monai.losses import DiceCELoss
from monai.metrics import DiceMetric
from monai.networks.nets import UNet
from monai.networks.utils import one_hot
from monai.utils import set_determinism

BOTH = ["image", "label"]
BATCH_SIZE = 2
FOREGROUND_SHARE = 1 / 3
WIDTHS = (16, 32, 64)
SIZE_MULTIPLE = 2 ** (len(WIDTHS) - 1)


def describe(folder):
    """Returns the names of the channels, those of the classes, and the file ending of a data set."""
    if not (folder / "dataset.json").is_file():
        sys.exit(f"{folder} has no dataset.json. Name the folder of an nnU-Net data set.")
    dataset = json.loads((folder / "dataset.json").read_text())
    if "regions_class_order" in dataset or "ignore" in dataset["labels"]:
        sys.exit(f"{folder} has regions or an ignore label, but this script reads only plain classes. Use nnU-Net.")
    labels = dataset["labels"]
    if sorted(labels.values()) != list(range(len(labels))):
        sys.exit(f"{folder} has the label values {sorted(labels.values())}. Number them from 0 without gaps.")
    return dataset["channel_names"], sorted(labels, key=labels.get), dataset["file_ending"]


def read(folder, split):
    """Reads the cases of the split Tr or Ts, with a z-score per channel. A case has one file per channel, or one RGB file."""
    ending = describe(folder)[2]
    labels = sorted((folder / f"labels{split}").glob("*" + ending))
    if not labels:
        sys.exit(f"{folder} has no {ending} files in labels{split}. Add them, or leave this folder out.")
    load = [transforms.LoadImaged(BOTH, ensure_channel_first=True), transforms.NormalizeIntensityd("image", channel_wise=True)]
    if ending != ".png":
        load.append(transforms.Orientationd(BOTH, axcodes="RAS", labels=None))
    for label in labels:
        images = sorted((folder / f"images{split}").glob(f"{label.name.removesuffix(ending)}_000?{ending}"))
        if not images:
            sys.exit(f"{label} has no image in images{split}. Add it, or remove the label.")
        yield transforms.Compose(load)({"image": images, "label": label})


def patches(cases, size):
    """Yields random patches with random flips. As in nnU-Net, a third of them are centred on a label."""
    pad = transforms.SpatialPadd(BOTH, size)
    volumes = [torch.cat([case[key].as_tensor() for key in BOTH]) for case in map(pad, cases)]
    labelled = [volume[-1].nonzero().numpy() for volume in volumes]
    while True:
        case = np.random.randint(len(volumes))
        last = np.array(volumes[case].shape[1:]) - size
        start = np.random.randint(last + 1)
        if len(labelled[case]) and np.random.rand() < FOREGROUND_SHARE:
            start = np.clip(labelled[case][np.random.randint(len(labelled[case]))] - np.array(size) // 2, 0, last)
        patch = volumes[case][(..., *map(slice, start, start + size))]
        yield patch.flip([axis + 1 for axis in range(len(size)) if np.random.rand() < 0.5])


def train(network, samples, steps):
    loss = DiceCELoss(include_background=False, to_onehot_y=True, softmax=True, batch=True)
    adam = torch.optim.Adam(network.parameters(), 1e-2)
    schedule = torch.optim.lr_scheduler.PolynomialLR(adam, steps, power=0.9)
    for step in range(1, steps + 1):
        batch = torch.stack([next(samples) for _ in range(BATCH_SIZE)])
        adam.zero_grad()
        error = loss(network(batch[:, :-1]), batch[:, -1:])
        error.backward()
        adam.step()
        schedule.step()
        if step % 200 == 0:
            print(f"step {step}: loss {error.item():.3f}", flush=True)


@torch.no_grad()
def score(network, cases, size, classes):
    """Returns each foreground class's mean Dice over the cases that have it."""
    dice = DiceMetric(include_background=False, reduction="none")
    for case in cases:
        logits = sliding_window_inference(case["image"].as_tensor()[None], size, 4, network.eval(), 0.5, "gaussian")
        dice(one_hot(logits.argmax(1, keepdim=True), classes), one_hot(case["label"].as_tensor()[None], classes))
    return dice.aggregate().nanmean(0)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("training", type=Path, nargs="+", help="an export, or real data sets")
    parser.add_argument("--test", type=Path, nargs="+", required=True, help="real data sets")
    parser.add_argument("--steps", type=int, default=1200)
    parser.add_argument("--patch", type=int, default=32, help=f"side of a patch, a multiple of {SIZE_MULTIPLE}")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    if options.steps < 1 or options.patch <= SIZE_MULTIPLE or options.patch % SIZE_MULTIPLE:
        parser.error(f"--steps must be positive, and --patch a multiple of {SIZE_MULTIPLE} above {SIZE_MULTIPLE}")

    channels, classes, ending = describe(options.training[0])
    for folder in options.training + options.test:
        own_channels, own_classes, own_ending = describe(folder)
        if (own_channels, own_classes, own_ending == ".png") != (channels, classes, ending == ".png"):
            sys.exit(f"{folder} has {describe(folder)}, but the first folder has {channels, classes, ending}. Make them agree.")
    test = [case for folder in options.test for case in read(folder, "Ts")]
    training = [case for folder in options.training for case in read(folder, "Tr")]
    axes = test[0]["label"].dim() - 1
    if axes == 3:
        # The test cases decide the spacing, so that all training sets are scored on the same voxels.
        spacing = np.median([np.array(case["label"].pixdim) for case in test], axis=0)
        resample = transforms.Spacingd(BOTH, spacing, mode=("bilinear", "nearest"))
        training, test = list(map(resample, training)), list(map(resample, test))

    set_determinism(options.seed)
    size = [options.patch] * axes
    network = UNet(axes, len(channels), len(classes), WIDTHS, strides=(2,) * (len(WIDTHS) - 1), num_res_units=1)
    train(network, patches(training, size), options.steps)
    dice = score(network, test, size, len(classes))
    by_class = ", ".join(f"{value:.3f}" for value in dice)
    print(f"{axes}-D Dice {dice.nanmean():.3f} (by class {by_class}) on {len(test)} test cases, from {len(training)} training cases")


if __name__ == "__main__":
    main()
