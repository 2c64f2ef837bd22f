"""Reads the nnU-Net data sets that AsynDGAN writes: synthetic ones, and real ones from `asyndgan convert`."""

import csv
import hashlib
import json
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

import numpy as np
import torch
from nibabel.funcs import as_closest_canonical
from nibabel.nifti1 import Nifti1Image
from nibabel.orientations import axcodes2ornt, ornt_transform
from PIL import Image

IGNORED = -1
"""The label of a voxel that was not annotated."""

ORIENTATIONS = {"AXIAL": "LPS", "CORONAL": "LIP", "SAGITTAL": "PIL"}
"""The directions of the columns, rows and slices of a run's plane."""


class InputError(Exception):
    """Says what is wrong with the user's files or options, and what to do."""


@dataclass(frozen=True)
class Case:
    image: torch.Tensor
    """[C, Z, Y, X], where Z counts the slices, and is 1 for a picture."""
    labels: torch.Tensor
    """[Z, Y, X], with class indices or IGNORED."""
    spacing: tuple[float, ...]
    hosts: tuple[int, ...]
    """For each class, the class that its voxels are annotated as. That is the class itself unless it is unlabelled."""


@dataclass(frozen=True)
class CaseFiles:
    images: tuple[Path, ...]
    label: Path
    values: tuple[int, ...]
    """The value of each class in the label file."""
    ignored_value: int | None
    orientation: str | None
    """None for files whose axes are already the columns, rows and slices."""
    patient: str
    hosts: tuple[int, ...]

    def read(self) -> Case:
        stored, spacing = self._load(self.label)
        channels = [self._load(path)[0] for path in self.images]
        if any(channel.shape[1:] != stored.shape[1:] for channel in channels):
            raise InputError(f"{self.label} and its image differ in size. Write the data set again.")
        labels = torch.full(stored.shape[1:], IGNORED, dtype=torch.int8)
        for index, value in enumerate(self.values):
            labels[stored[0] == value] = index
        unknown = set(stored[0][labels == IGNORED].unique().tolist()) - {self.ignored_value}
        if unknown:
            raise InputError(f"{self.label} has the values {sorted(unknown)}, which its dataset.json lacks. Add them there.")
        return Case(torch.cat(channels), labels, spacing, self.hosts)

    def _load(self, path: Path) -> tuple[torch.Tensor, tuple[float, ...]]:
        """Returns a file's values [C, Z, Y, X] and their spacing."""
        try:
            if path.suffix == ".png":
                with Image.open(path) as picture:
                    pixels = np.atleast_3d(np.array(picture, np.float32))
                return torch.from_numpy(pixels).permute(2, 0, 1)[:, None], (1, 1, 1)
            volume = Nifti1Image.from_filename(path)
            if self.orientation:
                volume = as_closest_canonical(volume).as_reoriented(
                    ornt_transform(axcodes2ornt("RAS"), axcodes2ornt(self.orientation))
                )
            values = np.ascontiguousarray(volume.get_fdata(dtype=np.float32).T)
            return torch.from_numpy(values)[None], tuple(float(mm) for mm in volume.header.get_zooms()[2::-1])
        except Exception as error:  # The readers of the formats and of gzip share no narrower type.
            raise InputError(f"{path} cannot be read: {error}. Copy or write the data set again.") from error


class DataSet:
    """A folder with dataset.json, and the settings of its run in run.json."""

    def __init__(self, folder: Path, run: Path | None = None) -> None:
        """The folder of the run supplies the settings if the data set has none."""
        self.folder = folder
        settings = folder / "run.json" if run is None or (folder / "run.json").exists() else run / "run.json"
        try:
            described, image = json.loads((folder / "dataset.json").read_bytes()), json.loads(settings.read_bytes())["image"]
            self.channels: tuple[str, ...] = tuple(described["channel_names"].values())
            self.ending: str = described["file_ending"]
            labels = dict(described["labels"])
            self._ignored_value: int | None = labels.pop("ignore", None)
            self.label_names: tuple[str, ...] = tuple(labels)
            # An entry is a class, or a region of several.
            self.values: tuple[int, ...] = tuple(np.unique(np.hstack(list(labels.values()))).tolist())
            self.symmetry: str = image["symmetry"]
            self._orientation = ORIENTATIONS.get(image["plane"])
            self._is_converted = is_converted(folder)
            self.has_volumes: bool = self.ending != ".png" and (self._is_converted or image["sliceSpacing"] > 0)
            """Whether the slices of a file are neighbours."""
        except (OSError, ValueError, KeyError) as error:
            raise InputError(f"{folder} is not a data set that AsynDGAN wrote ({error!r}). Name one that is.") from error

    def require_like(self, other: "DataSet") -> None:
        if (self.channels, self.label_names, self.ending) != (other.channels, other.label_names, other.ending):
            raise InputError(f"{self._describe()}, but {other._describe()}. Use data sets of one run.")

    def _describe(self) -> str:
        return f"{self.folder} has {self.ending} files with the channels {self.channels} and the labels {self.label_names}"

    def cases(self, split: str, within: Iterable[Path] = ()) -> list[CaseFiles]:
        """Lists the split Tr or Ts. With folders, it lists only the converted cases whose originals are in those."""
        rows, folders, cases = self._conversion(), list(within), {}
        for label in sorted((self.folder / f"labels{split}").glob(f"[!.]*{self.ending}")):
            name = label.name.removesuffix(self.ending)
            row = rows.get(name, {"original": str(label), "patient": name, "unlabelled": ""})
            if not folders or any(Path(row["original"]).is_relative_to(folder) for folder in folders):
                cases[row["original"]] = self._files(split, name, row["patient"], row["unlabelled"])
        if not cases:
            kind = "training" if split == "Tr" else "test"
            raise InputError(f"There are no {kind} cases in {', '.join(map(str, folders or [self.folder]))}. Add some.")
        return list(cases.values())

    def _conversion(self) -> dict[str, dict[str, str]]:
        if not self._is_converted:
            return {}
        with (self.folder / "converted.csv").open(encoding="utf-8", newline="") as file:
            return {row["case"]: row for row in csv.DictReader(file)}

    def _files(self, split: str, name: str, patient: str, unlabelled: str) -> CaseFiles:
        images = [self.folder / f"images{split}" / f"{name}_{c:04d}{self.ending}" for c in range(len(self.channels))]
        # A synthetic colour picture has all its channels in one file.
        is_colour = self.channels == ("R", "G", "B") and not images[1].exists()
        hosts = {int(k): int(host) for k, host in (pair.split("=") for pair in unlabelled.split())}
        return CaseFiles(
            tuple(images[:1] if is_colour else images),
            self.folder / ("labelsPartial" if hosts else f"labels{split}") / (name + self.ending),
            self.values,
            self._ignored_value,
            None if self._is_converted else self._orientation,
            patient,
            tuple(hosts.get(k, k) for k in range(len(self.values))),
        )


def is_converted(folder: Path) -> bool:
    return (folder / "converted.csv").exists()


def digest(cases: Iterable[CaseFiles]) -> str:
    """Returns a hash of all that `read` and the score depend on, wherever the files lie."""
    sha = hashlib.sha256()
    for case in cases:
        sha.update(repr((case.values, case.ignored_value, case.orientation, case.patient, case.hosts)).encode())
        for path in (*case.images, case.label):
            try:
                sha.update(path.read_bytes())
            except OSError as error:
                raise InputError(f"{path} cannot be read: {error.strerror}. Copy or write the data set again.") from error
    return sha.hexdigest()
