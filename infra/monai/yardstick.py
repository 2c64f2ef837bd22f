"""Scores training sets on fixed test cases, and keeps the results."""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import monai
import numpy as np

from cases import CaseFiles, digest
from dice import Dice
from plan import Plan
from unet import Segmenter

METHOD = ("cases", "dice", "normalisation", "patches", "plan", "unet", "yardstick")
"""The modules that decide a score. A change to one of them outdates the kept scores."""


@dataclass(frozen=True)
class Scores:
    by_seed_and_class: np.ndarray

    def by_seed(self) -> list[float]:
        """Returns the means over the classes that were scored."""
        means: list[float] = np.ma.masked_invalid(self.by_seed_and_class).mean(1).filled(0).tolist()
        return means

    def mean(self) -> float:
        return float(np.mean(self.by_seed()))


@dataclass(frozen=True)
class Yardstick:
    channels: tuple[str, ...]
    test: Sequence[CaseFiles]
    plan: Plan
    seeds: range
    cache: Path
    """Gets one file per U-Net, named by a hash of its cases, its plan and the method."""

    def score(self, name: str, training: Sequence[CaseFiles]) -> Scores:
        code = [Path(__file__).with_name(f"{module}.py").read_bytes() for module in METHOD]
        inputs = (code, monai.__version__, self.channels, self.plan, digest(training), digest(self.test))
        key = hashlib.sha256(repr(inputs).encode()).hexdigest()[:16]
        by_seed = []
        for seed in self.seeds:
            file = self.cache / f"{key}-seed{seed}.json"
            if (kept := _read(file)) is None:
                print(f"{self.plan.dimensions}-D U-Net on the {name} cases, seed {seed}", flush=True)
                kept = self._test(Segmenter(self.channels, training, self.plan, seed))
                self.cache.mkdir(parents=True, exist_ok=True)
                file.write_text(json.dumps(kept))
            by_seed.append(kept)
        return Scores(np.array(by_seed))

    def _test(self, segmenter: Segmenter) -> list[float]:
        dice = Dice(len(self.test[0].values))
        for files in self.test:
            case = files.read()
            dice.add(files.patient, case, segmenter.segment(case))
        return dice.by_class()


def _read(file: Path) -> list[float] | None:
    """A file that an interruption has cut off is no JSON, and its U-Net is trained again."""
    try:
        return list(json.loads(file.read_bytes()))
    except (FileNotFoundError, ValueError):
        return None
