"""Generates volumes/ with SimpleITK and pydicom. Run it in this directory.

Beside each volume, NAME.csv has what SimpleITK reads from it: one line per voxel with i, j, k, the LPS position in mm
and the value.
"""
import struct
from pathlib import Path

import numpy as np
import pydicom
import SimpleITK as sitk
from pydicom import uid

OUT = Path("volumes")
VOXELS = np.random.default_rng(0).permutation(24).reshape(3, 2, 4) * 100 - 900
SPACING = 0.7, 1.3, 4.5
ORIGIN = np.array([-31.5, 12.25, 140])
OBLIQUE = np.reshape(sitk.Euler3DTransform((0, 0, 0), 0.9, -0.4, 0.7).GetMatrix(), (3, 3))
FLIPPED = OBLIQUE[:, [2, 0, 1]] * [1, -1, 1]


def record(name, image):
    rows = [(i, j, k, *image.TransformIndexToPhysicalPoint((i, j, k)), image[i, j, k])
            for k, j, i in np.ndindex(image.GetSize()[::-1])]
    np.savetxt(OUT / f"{name}.csv", rows, "%.7g", ",")


def volume(name, voxels, direction, compressed=False, patch=None):
    image = sitk.GetImageFromArray(voxels)
    image.SetSpacing(SPACING)
    image.SetOrigin(ORIGIN)
    image.SetDirection(direction.ravel())
    sitk.WriteImage(image, OUT / name, compressed)
    if patch:
        with open(OUT / name, "r+b") as file:
            file.seek(patch[0])
            file.write(patch[1])
    record(name, sitk.ReadImage(OUT / name))


def series(name, voxels, direction, syntax, slopes):
    (OUT / name).mkdir(exist_ok=True)
    for k, pixels in enumerate(voxels):
        data = pydicom.Dataset()
        data.set_pixel_data(pixels, "MONOCHROME2", 16)
        data.SOPClassUID, data.Modality = uid.CTImageStorage, "CT"
        data.StudyInstanceUID, data.SeriesInstanceUID, data.SOPInstanceUID = "2.25.1", "2.25.2", f"2.25.3{k}"
        data.InstanceNumber = k + 1
        data.ImageOrientationPatient = [f"{x:.9f}" for x in direction.T[:2].ravel()]
        data.ImagePositionPatient = [f"{x:.6f}" for x in ORIGIN + k * SPACING[2] * direction[:, 2]]
        data.PixelSpacing, data.SliceThickness = [SPACING[1], SPACING[0]], 3
        data.RescaleSlope, data.RescaleIntercept = slopes[k], -1024
        data.file_meta.TransferSyntaxUID = syntax
        data.save_as(OUT / name / f"{(k + 1) % 3}.dcm", enforce_file_format=True)
    record(name, sitk.ReadImage(sitk.ImageSeriesReader.GetGDCMSeriesFileNames(str(OUT / name)), sitk.sitkFloat64))


OUT.mkdir(exist_ok=True)
signed, unsigned = VOXELS.astype(np.int16), ((VOXELS + 900) * 25).astype(np.uint16)
for ending in "nii.gz", "nrrd", "mha":
    volume(f"oblique.{ending}", signed, OBLIQUE)
    volume(f"flipped.{ending}", (VOXELS / 64).astype(np.float32), FLIPPED, compressed=True)
volume("detached-nrrd.nhdr", unsigned, FLIPPED)
volume("detached-meta.mhd", VOXELS / 64, OBLIQUE)
# SimpleITK writes neither scl_slope and scl_inter nor an sform_code of 0, but it reads them.
volume("rescaled.nii", unsigned, OBLIQUE, patch=(112, struct.pack("<ff", 0.25, -1024)))
volume("qform.nii", signed, FLIPPED, patch=(254, bytes(2)))
series("dicom-oblique", signed, OBLIQUE, uid.ExplicitVRLittleEndian, (2, 2, 2))
series("dicom-flipped", unsigned, FLIPPED, uid.ImplicitVRLittleEndian, (0.5, 0.25, 1.5))
