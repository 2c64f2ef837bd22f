"""Generates h5py-encodings.h5: the same slice in encodings that h5py writes and jHDF cannot. Run it in this directory."""
import h5py
import numpy as np

image = np.arange(144).reshape(12, 12)
encodings = [
    (">f8", bool, dict(compression="gzip", shuffle=True, fletcher32=True)),
    (np.float16, np.int64, dict(compression="lzf")),
]
with h5py.File("h5py-encodings.h5", "w") as file:
    for number, (image_type, label_type, filters) in enumerate(encodings):
        group = file.create_group(f"train/{number}")
        group.create_dataset("t2", data=image.astype(image_type), **filters)
        group.create_dataset("seg", data=(image >= 72).astype(label_type), **filters).attrs["id"] = np.bytes_(f"p{number}")
