"""The Dice score by the rules of AsynDGAN's own scores, so that both can be compared."""

from collections import defaultdict

import numpy as np
import torch

from cases import IGNORED, Case


class Dice:
    """Pools each patient's cases. A class that is in neither the labels nor the prediction is skipped for that patient."""

    def __init__(self, classes: int) -> None:
        self._classes = classes
        self._counts: dict[str, np.ndarray] = defaultdict(lambda: np.zeros((2, classes)))

    def add(self, patient: str, case: Case, predicted: torch.Tensor) -> None:
        is_annotated = case.labels != IGNORED
        truth, found = case.labels[is_annotated], torch.tensor(case.hosts, dtype=torch.int8)[predicted[is_annotated].int()]
        both, in_truth, in_found = (values.bincount(minlength=self._classes) for values in (truth[truth == found], truth, found))
        self._counts[patient] += torch.stack([2 * both, in_truth + in_found]).numpy()

    def by_class(self) -> list[float]:
        """Returns each foreground class's mean over the patients, or NaN if none has it."""
        overlaps, sizes = np.stack(list(self._counts.values()), axis=1)[..., 1:]
        means: list[float] = np.ma.divide(overlaps, sizes).mean(0).filled(np.nan).tolist()
        return means
