"""nnU-Net's cropping and normalisation (Isensee et al. 2021), which follow from the channel names and the training set."""

from collections.abc import Iterable, Sequence

import numpy as np
import torch

from cases import Case

VOXELS_PER_CASE = 10_000
"""Each case adds equally many labelled voxels to the statistics of a CT channel."""

MAX_SHARE_FOR_MASK = 3 / 4
"""If cropping leaves less of the median case, as of a skull-stripped brain, z-scores cover only the non-zero region."""

MIN_DIVISOR = 1e-8


def nonzero_region(image: torch.Tensor) -> torch.Tensor:
    """Returns the voxels [Z, Y, X] that are not zero in all channels, and those that they enclose along every axis."""
    nonzero = (image != 0).any(0).numpy()
    region = np.ones_like(nonzero)
    for axis in range(3):
        region &= np.logical_or.accumulate(nonzero, axis) & np.flip(np.logical_or.accumulate(np.flip(nonzero, axis), axis), axis)
    return torch.from_numpy(region if region.any() else ~region)


def bounding_box(region: torch.Tensor) -> tuple[slice, ...]:
    extents = [region.any(tuple(other for other in range(3) if other != axis)).nonzero() for axis in range(3)]
    return tuple(slice(int(extent[0]), int(extent[-1]) + 1) for extent in extents)


class Normalisation:
    """Is fitted to a training set, and then applied to its cases and to the test cases alike."""

    def __init__(self, channels: Sequence[str], training: Iterable[Case]) -> None:
        self._rules = [name.casefold() for name in channels]
        random, labelled, shares = np.random.default_rng(0), [], []
        for case in training:
            region = nonzero_region(case.image)
            shares.append(region[bounding_box(region)].numel() / region.numel())
            if "ct" in self._rules and (case.labels > 0).any():
                labelled.append(random.choice(case.image[:, case.labels > 0].numpy(), VOXELS_PER_CASE, axis=1))
        voxels = np.hstack(labelled or [np.zeros((len(channels), 1))]).astype(np.float64)
        self._limits = np.percentile(voxels, [0.5, 99.5], axis=1).T
        self._means, self._deviations = voxels.mean(1), voxels.std(1)
        self._is_masked = bool(np.median(shares) < MAX_SHARE_FOR_MASK)

    def apply(self, image: torch.Tensor) -> tuple[torch.Tensor, tuple[slice, ...]]:
        """Returns the normalised box around the non-zero region of [C, Z, Y, X], and where that box lies."""
        region = nonzero_region(image)
        box = bounding_box(region)
        return torch.stack([self._channel(c, values[box], region[box]) for c, values in enumerate(image)]), box

    def _channel(self, c: int, values: torch.Tensor, region: torch.Tensor) -> torch.Tensor:
        match self._rules[c]:
            case "ct":
                low, high = self._limits[c].tolist()
                return (values.clamp(low, high) - float(self._means[c])) / max(float(self._deviations[c]), MIN_DIVISOR)
            case "nonorm":
                return values
            case "rescale_to_0_1":
                return (values - values.min()) / (values.max() - values.min()).clamp(min=MIN_DIVISOR)
            case "rgb_to_0_1":
                return values / 255
            case _ if self._is_masked:
                return _z_scores(values, values[region]) * region
            case _:
                return _z_scores(values, values)


def _z_scores(values: torch.Tensor, population: torch.Tensor) -> torch.Tensor:
    return (values - population.mean()) / population.std(correction=0).clamp(min=MIN_DIVISOR)
