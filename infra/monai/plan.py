"""Chooses the grid and the patches of a U-Net that trains in about two minutes on one core."""

import math
from collections.abc import Iterable
from dataclasses import dataclass

import numpy as np
import torch
from torch.nn import functional

from cases import Case
from normalisation import bounding_box, nonzero_region

WIDTHS = {2: (32, 48, 64, 96), 3: (16, 32, 64)}
MAX_PATCH_SIDE = {2: 96, 3: 32}
VOXELS_PER_BATCH = {2: 8 * 64**2, 3: 2 * 32**3}

MAX_PATCHES_PER_SIDE = {2: 2, 3: 3}
"""Larger cases are coarsened, as in nnU-Net's low-resolution configuration, so that a patch shows enough context."""

MAX_ANISOTROPY = 3
"""Up to this many pixels between slices, nnU-Net treats all three axes alike."""

MIN_SLICES = 16

MIRRORED_AXES = {"NONE": (), "MIRROR": (-1,), "FLIPS": (-1, -2), "DIHEDRAL": (-1, -2)}
"""A run's symmetry excludes the axes along which a class keeps to one side. Nothing is known about the slices' axis."""


@dataclass(frozen=True)
class Geometry:
    """The median spacing and size of the test cases. They decide, so that all training sets get the same plan."""

    spacing: tuple[float, ...]
    shape: tuple[float, ...]

    @staticmethod
    def of(cases: Iterable[Case]) -> "Geometry":
        spacings, lengths = [], []
        for case in cases:
            spacings.append(case.spacing)
            lengths.append(np.multiply(case.labels[bounding_box(nonzero_region(case.image))].shape, case.spacing))
        spacing = np.median(spacings, axis=0)
        return Geometry(tuple(spacing.tolist()), tuple((np.median(lengths, axis=0) / spacing).tolist()))

    def has_thin_slices(self) -> bool:
        return round(self.shape[0]) >= MIN_SLICES and self.spacing[0] <= MAX_ANISOTROPY * min(self.spacing[1:])


@dataclass(frozen=True)
class Plan:
    dimensions: int
    spacing: tuple[float, ...]
    """Of the last two axes or of all three, like the patch."""
    patch: tuple[int, ...]
    batch_size: int
    mirrored_axes: tuple[int, ...]
    steps: int

    @staticmethod
    def of(geometry: Geometry, dimensions: int, symmetry: str, steps: int, side: int | None = None) -> "Plan":
        shape, multiple = np.array(geometry.shape[-dimensions:]), 1 << (len(WIDTHS[dimensions]) - 1)
        limit = side or MAX_PATCH_SIDE[dimensions]
        coarsening = max(1.0, float(shape.prod()) ** (1 / dimensions) / (limit * MAX_PATCHES_PER_SIDE[dimensions]))
        patch = tuple(multiple * max(2, math.ceil(min(limit, round(n / coarsening)) / multiple)) for n in shape)
        spacing = tuple(mm * coarsening for mm in geometry.spacing[-dimensions:])
        batch_size = int(np.clip(round(VOXELS_PER_BATCH[dimensions] / math.prod(patch)), 2, 16))
        return Plan(dimensions, spacing, patch, batch_size, MIRRORED_AXES[symmetry], steps)

    def shape_of(self, shape: tuple[int, ...], spacing: tuple[float, ...]) -> tuple[int, ...]:
        """Returns the size of [Z, Y, X] on this grid. A 2-D network takes the slices as they are."""
        target = (*spacing[: 3 - self.dimensions], *self.spacing)
        return tuple(max(1, round(n * own / mm)) for n, own, mm in zip(shape, spacing, target, strict=True))


def resized_image(image: torch.Tensor, shape: tuple[int, ...]) -> torch.Tensor:
    """Resamples [C, Z, Y, X], cubically within the slices."""
    if image.shape[2:] != shape[1:]:
        image = functional.interpolate(image, shape[1:], mode="bicubic")
    return image if image.shape[1] == shape[0] else _linear(image, shape)


def most_likely(probabilities: Iterable[torch.Tensor], shape: tuple[int, ...]) -> torch.Tensor:
    """Resamples each class's probabilities [Z, Y, X], and returns the index of the highest. One is in memory at a time."""
    best, highest = torch.zeros(shape, dtype=torch.int8), torch.zeros(shape)
    for index, probability in enumerate(probabilities):
        resized = _linear(probability[None].float(), shape)[0]
        best[resized > highest] = index
        highest = torch.maximum(highest, resized)
    return best


def resized_labels(labels: torch.Tensor, shape: tuple[int, ...]) -> torch.Tensor:
    if labels.shape == shape:
        return labels
    present = labels.flatten().unique_consecutive().unique()
    resized: torch.Tensor = present[most_likely((labels == value for value in present), shape).long()]
    return resized


def _linear(values: torch.Tensor, shape: tuple[int, ...]) -> torch.Tensor:
    return values if values.shape[1:] == shape else functional.interpolate(values[None], shape, mode="trilinear")[0]
