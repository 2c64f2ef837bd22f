"""Trains a small MONAI U-Net on four fifths of a synthetic data set of pictures and prints its Dice on the rest.

    micromamba create -y -p monai -c conda-forge monai pytorch-cpu pillow
    micromamba run -p monai python infra/monai/train.py runs/demo/synthetic
"""
import json
import sys
from pathlib import Path

import torch
from monai.data import DataLoader, Dataset
from monai.losses import DiceCELoss
from monai.metrics import DiceMetric
from monai.networks.nets import UNet
from monai.networks.utils import one_hot
from monai.transforms import Compose, EnsureChannelFirstd, LoadImaged, NormalizeIntensityd, RandFlipd
from monai.utils import set_determinism

STEPS = 60

folder = Path(sys.argv[1])
dataset = json.loads((folder / "dataset.json").read_text())
classes, ending = len(dataset["labels"]), dataset["file_ending"]
if ending != ".png" or "regions_class_order" in dataset:
    sys.exit("This example reads pictures with plain classes. For volumes or regions, use nnU-Net.")
# A case has one file per channel, or one RGB file.
cases = [
    {"image": sorted((folder / "imagesTr").glob(f"{label.stem}_000?{ending}")), "label": label}
    for label in sorted((folder / "labelsTr").glob("*" + ending))
]
assert len(cases) == dataset["numTraining"]

set_determinism(1)
both = ["image", "label"]
load = [LoadImaged(both), EnsureChannelFirstd(both), NormalizeIntensityd("image", channel_wise=True)]
flip = [RandFlipd(both, prob=0.5, spatial_axis=axis) for axis in (0, 1)]
held_out = DataLoader(Dataset(cases[::5], Compose(load)), batch_size=8)
learnt = Dataset([case for i, case in enumerate(cases) if i % 5], Compose(load + flip))
training = DataLoader(learnt, batch_size=8, shuffle=True)

network = UNet(2, len(dataset["channel_names"]), classes, channels=(16, 32, 64), strides=(2, 2), num_res_units=1)
loss = DiceCELoss(to_onehot_y=True, softmax=True)
adam = torch.optim.Adam(network.parameters(), 2e-3)
step = 0
while step < STEPS:
    for batch in training:
        adam.zero_grad()
        error = loss(network(batch["image"]), batch["label"])
        error.backward()
        adam.step()
        step += 1
        if step % 20 == 0:
            print(f"step {step}: loss {error.item():.3f}")

dice = DiceMetric(include_background=False)
network.eval()
with torch.no_grad():
    for batch in held_out:
        found = network(batch["image"]).argmax(1, keepdim=True)
        dice(one_hot(found, classes), one_hot(batch["label"], classes))
print(f"Dice {dice.aggregate().item():.3f} on {len(cases[::5])} of {len(cases)} cases after {step} steps")
