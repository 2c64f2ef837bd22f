"""Adds the formats to volumes/ that SimpleITK does not write. It needs nibabel and h5py. Run it in this directory.

Beside each volume, NAME.csv has what nibabel reads from its last channel, in the form that volumes.py describes.
"""
import gzip
from pathlib import Path

import h5py
import nibabel
import numpy as np

OUT = Path("volumes")
VOXELS = (np.random.default_rng(0).permutation(48).reshape(4, 2, 3, 2) * 100 - 900).astype(np.int16)
AXES = nibabel.eulerangles.euler2mat(0.9, -0.4, 0.7)
SPACING = np.array([0.7, -1.3, 4.5])
AFFINE = nibabel.affines.from_matvec(AXES * SPACING, [-31.5, 12.25, 140])


def record(name):
    image = nibabel.load(OUT / name)
    voxels, affine = image.get_fdata(), np.diag([-1, -1, 1, 1]) @ image.affine
    if name.endswith("mnc"):  # nibabel lists its slowest axis first
        voxels, affine = voxels.T, affine[:, [2, 1, 0, 3]]
    rows = [(i, j, k, *(affine @ (i, j, k, 1))[:3], voxels[i, j, k, -1]) for k, j, i in np.ndindex(voxels.shape[2::-1])]
    np.savetxt(OUT / f"{name}.csv", rows, "%.7g", ",")


def minc(name):
    with h5py.File(OUT / name, "w") as file:
        names = "yspace", "zspace", "xspace"
        for axis, space in enumerate(names):
            file.create_dataset(f"minc-2.0/dimensions/{space}", data=0).attrs.update(
                step=SPACING[axis], start=10.5 * axis - 7, direction_cosines=AXES[:, axis],
                spacing=np.bytes_("regular__"), units=np.bytes_("mm"))
        file.create_dataset("minc-2.0/dimensions/time", data=0).attrs["spacing"] = np.bytes_("regular__")
        group = file.create_group("minc-2.0/image/0")
        group.create_dataset("image", data=(VOXELS.T + 900).astype(np.uint16) * 10, compression="gzip").attrs.update(
            dimorder=np.bytes_(",".join(["time", *names[::-1]])), valid_range=[0.0, 50000.0])
        for limit, values in ("min", -np.arange(6.0)), ("max", 100 * np.arange(1.0, 7)):
            group.create_dataset(f"image-{limit}", data=values.reshape(2, 3)).attrs["dimorder"] = np.bytes_("time,xspace")


def afni(name):
    attributes = dict(DATASET_RANK=[3, 2], DATASET_DIMENSIONS=VOXELS.shape[:3], BRICK_TYPES=[1, 1], DELTA=SPACING,
                      BRICK_FLOAT_FACS=[0.0, 0.25], IJK_TO_DICOM_REAL=AFFINE[:3].ravel())
    text = "".join(f"\ntype = {'integer' if isinstance(values[0], int) else 'float'}-attribute\nname = {key}\n"
                   f"count = {len(values)}\n {' '.join(map(str, values))}\n" for key, values in attributes.items())
    (OUT / name).write_text(text + "\ntype = string-attribute\nname = BYTEORDER_STRING\ncount = 10\n'MSB_FIRST~\n")
    (OUT / name.replace("HEAD", "BRIK.gz")).write_bytes(gzip.compress(VOXELS.astype(">i2").tobytes("F"), mtime=0))


FORMATS = {"pair.hdr": nibabel.Nifti1Pair, "pair2.hdr.gz": nibabel.Nifti2Pair, "packed.nii.bz2": nibabel.Nifti1Image,
           "frames.mgz": nibabel.MGHImage}
for file_name, kind in FORMATS.items():
    kind(VOXELS, AFFINE).to_filename(OUT / file_name)
minc("scaled.mnc")
afni("bricks+orig.HEAD")
for file_name in *FORMATS, "scaled.mnc", "bricks+orig.HEAD":
    record(file_name)
