"""Samples training patches, with the augmentation of nnU-Net's default trainer made of MONAI's transforms."""

import math
from collections.abc import Sequence

import numpy as np
import torch
from monai import transforms
from monai.data import set_track_meta

from cases import Case
from plan import Plan

FOREGROUND_SHARE = 1 / 2
"""nnU-Net centres a third of its patches on a class. A short training needs more."""

MAX_CENTRES_PER_CLASS = 1000
ROTATION_PROBABILITY = SCALING_PROBABILITY = 0.2
SCALES = (0.7, 1.4)

WARP_MARGIN = 2
"""A patch is warped from a box of this many times its side, which covers the largest scale at 45 degrees."""

# The transforms are several times faster on plain tensors.
set_track_meta(False)


class Patches:
    def __init__(self, cases: Sequence[Case], plan: Plan, seed: int) -> None:
        """The cases are normalised, and on the plan's grid."""
        self._cases, self._plan, self._random = cases, plan, np.random.RandomState(seed)
        self._centres = [self._sample_centres(case.labels) for case in cases]
        self._intensity_changes = _intensity_changes(plan.dimensions)
        for _, change in self._intensity_changes:
            change.set_random_state(state=self._random)

    def batch(self) -> tuple[torch.Tensor, torch.Tensor, torch.Tensor]:
        """Returns images [B, C, *patch], labels [B, 1, *patch], and each class's host [B, K]."""
        indices = self._random.randint(len(self._cases), size=self._plan.batch_size)
        patches = [self._patch(index, b < FOREGROUND_SHARE * len(indices)) for b, index in enumerate(indices)]
        images, labels = (torch.stack(each) for each in zip(*patches, strict=True))
        return images, labels.long(), torch.tensor([self._cases[index].hosts for index in indices])

    def _sample_centres(self, labels: torch.Tensor) -> list[np.ndarray]:
        classes = [(labels == k).nonzero().numpy() for k in labels[labels > 0].unique()]
        return [voxels[self._random.randint(len(voxels), size=MAX_CENTRES_PER_CLASS)] for voxels in classes]

    def _patch(self, index: int, is_on_foreground: bool) -> tuple[torch.Tensor, torch.Tensor]:
        case, classes = self._cases[index], self._centres[index]
        size = np.array((1, *self._plan.patch)[-3:])
        slack = np.array(case.labels.shape) - size
        first, last = np.minimum(slack, 0), np.maximum(slack, 0)
        start = self._random.randint(first, last + 1)
        if is_on_foreground and classes:
            centre = classes[self._random.randint(len(classes))][self._random.randint(MAX_CENTRES_PER_CLASS)]
            start = np.clip(centre - size // 2, first, last)
        image, labels = self._warped(case, start, size)
        for probability, change in self._intensity_changes:
            if self._random.rand() < probability:
                image = torch.cat([change(channel[None]) for channel in image])
        flipped = [axis for axis in self._plan.mirrored_axes if self._random.rand() < 0.5]
        return image.flip(flipped), labels.flip(flipped)

    def _warped(self, case: Case, start: np.ndarray, size: np.ndarray) -> tuple[torch.Tensor, torch.Tensor]:
        rotates, scales = self._random.rand(2) < (ROTATION_PROBABILITY, SCALING_PROBABILITY)
        if not (rotates or scales):
            return self._box(case.image, start, size), self._box(case.labels[None], start, size)
        patch = self._plan.patch
        limit = math.radians(30 if len(patch) == 3 else 15 if max(patch) > 1.5 * min(patch) else 180)
        grid, _ = transforms.AffineGrid(
            rotate_params=(self._random.uniform(-limit, limit, math.comb(len(patch), 2)) * rotates).tolist(),
            scale_params=[self._random.uniform(*SCALES) if scales else 1.0] * len(patch),
        )(patch)
        margin = (WARP_MARGIN - 1) * size // 2
        image, labels = (self._box(values, start - margin, size + 2 * margin) for values in (case.image, case.labels[None]))
        resample = transforms.Resample(padding_mode="zeros", dtype=np.float32)
        return resample(image, grid, mode="bilinear"), resample(labels, grid, mode="nearest")

    def _box(self, values: torch.Tensor, start: np.ndarray, size: np.ndarray) -> torch.Tensor:
        """Cuts a box from [C, Z, Y, X] and pads it with zeros. For a 2-D network it has no axis Z."""
        low, high = np.maximum(start, 0), np.minimum(start + size, values.shape[1:])
        box = torch.zeros(len(values), *size)
        box[:, *map(slice, low - start, high - start)] = values[:, *map(slice, low, high)]
        return box if self._plan.dimensions == 3 else box[:, 0]


def _intensity_changes(dimensions: int) -> list[tuple[float, transforms.RandomizableTransform]]:
    """Each applies to a patch with the first probability, and then to each channel separately with its own."""
    blur, gamma, upsampling = (0.5, 1.0), (0.7, 1.5), "bicubic" if dimensions == 2 else "trilinear"
    return [
        (0.1, transforms.RandGaussianNoise(prob=1, std=0.1, sample_std=True)),
        (0.2, transforms.RandGaussianSmooth(prob=0.5, sigma_x=blur, sigma_y=blur, sigma_z=blur)),
        (0.15, transforms.RandScaleIntensity(prob=1, factors=0.25)),
        (0.15, transforms.RandScaleIntensityFixedMean(prob=1, factors=0.25, preserve_range=True)),
        (0.25, transforms.RandSimulateLowResolution(prob=0.5, zoom_range=(0.5, 1.0), upsample_mode=upsampling)),
        (0.1, transforms.RandAdjustContrast(prob=1, gamma=gamma, invert_image=True, retain_stats=True)),
        (0.3, transforms.RandAdjustContrast(prob=1, gamma=gamma, retain_stats=True)),
    ]
