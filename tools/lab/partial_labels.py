"""Writes two copies of heart_mr with partial training labels. Usage: partial_labels.py HEART_MR OUT"""
import shutil
import sys
from pathlib import Path

import nibabel
import numpy


def without_right_ventricle(labels):
    labels[labels == 1] = 0


def every_third_slice(labels):
    labels[:, :, numpy.arange(labels.shape[2]) % 3 != 1] = 4


for name, sites, change in [("rv", "*dijon", without_right_ventricle), ("third", "*", every_third_slice)]:
    copy = shutil.copytree(sys.argv[1], Path(sys.argv[2], name), copy_function=shutil.copyfile)
    for file in copy.glob(sites + "/labelsTr/*"):
        volume = nibabel.load(file)
        labels = numpy.array(volume.dataobj)
        change(labels)
        nibabel.save(nibabel.Nifti1Image(labels, volume.affine, volume.header), file)
