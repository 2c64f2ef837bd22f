"""Writes a copy of heart_mr with partial training labels. Usage: partial_labels.py HEART_MR NEW_FOLDER"""
import shutil
import sys
from pathlib import Path

import nibabel
import numpy

RIGHT_VENTRICLE = 1
NOT_ANNOTATED = 4

if len(sys.argv) != 3 or not any(Path(sys.argv[1]).glob("*dijon/labelsTr/*")) or Path(sys.argv[2]).exists():
    sys.exit(__doc__)
copy = shutil.copytree(sys.argv[1], Path(sys.argv[2]), copy_function=shutil.copyfile)
for file in copy.glob("*/labelsTr/*"):
    volume = nibabel.load(file)
    labels = numpy.array(volume.dataobj)
    if file.parents[1].name.endswith("dijon"):
        labels[labels == RIGHT_VENTRICLE] = 0
    else:
        labels[:, :, numpy.arange(labels.shape[2]) % 3 != 1] = NOT_ANNOTATED
    nibabel.save(nibabel.Nifti1Image(labels, volume.affine, volume.header), file)
