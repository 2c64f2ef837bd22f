"""Renders real images, masks and synthetic images of finished runs. Usage: examples.py OUT.png TITLE=RUN_FOLDER..."""
import json
import sys
from pathlib import Path

import nibabel
import numpy
from PIL import Image, ImageDraw, ImageFont, ImageOps

COLUMNS = 8
TILE = 160
GAP = 4
LEFT = 90
TOP = 28
ROWS = ["real\nimages", "masks", "synthetic\nimages"]
SLICE_AXES = {"SAGITTAL": 0, "CORONAL": 1, "AXIAL": 2}
COLOURS = numpy.uint8([[230, 159, 0], [86, 180, 233], [0, 158, 115], [240, 228, 66], [213, 94, 0], [204, 121, 167]])


def evenly_spaced(folder, count):
    """Returns label files by their position alone, so that no case is chosen for its looks."""
    files = sorted([*folder.glob("**/labels/*"), *folder.glob("**/labelsTr/*")])
    if not files:
        sys.exit(f"{folder} has no labels. Give the folder of a finished run whose data are still in place.")
    return [files[(2 * i + 1) * len(files) // (2 * count)] for i in range(count)]


def read_case(label_file, plane):
    """Returns an image and its labels. Of a volume, it takes the first channel of the slice with most labels."""
    name = Path(label_file.name.removesuffix(".gz")).stem
    folder = label_file.parent.with_name(label_file.parent.name.replace("labels", "images"))
    files = sorted([*folder.glob(name + ".*"), *folder.glob(name + "_000?.*")])
    if not files:
        sys.exit(f"{folder} has no image for {label_file.name}. Give both the same name.")
    if plane not in SLICE_AXES:
        channels = numpy.dstack([Image.open(file) for file in files])
        image = channels[..., :3] if channels.shape[2] >= 3 else channels[..., 0]
        return image, numpy.array(Image.open(label_file))
    image, labels = read_slices(files[0], plane), read_slices(label_file, plane)
    index = numpy.count_nonzero(labels, axis=(1, 2)).argmax()
    return numpy.rot90(image[index]), numpy.rot90(labels[index])


def read_slices(file, plane):
    volume = nibabel.as_closest_canonical(nibabel.load(file))
    return numpy.moveaxis(volume.get_fdata(), SLICE_AXES[plane], 0)


def image_tile(image):
    pixels = numpy.interp(image, numpy.percentile(image, [0.5, 99.5]), [0, 255])
    return ImageOps.pad(Image.fromarray(numpy.uint8(pixels)), (TILE, TILE))


def mask_tile(labels):
    pixels = COLOURS[(labels.astype(int) - 1) % len(COLOURS)]
    pixels[labels == 0] = 0
    return ImageOps.pad(Image.fromarray(pixels), (TILE, TILE), Image.Resampling.NEAREST)


def columns(run, count):
    plane = json.loads((run / "run.json").read_text())["image"]["plane"]
    data = Path(json.loads((run / "local.json").read_text())["data"])
    for real, synthetic in zip(evenly_spaced(data, count), evenly_spaced(run / "synthetic", count)):
        image, labels = read_case(synthetic, plane)
        yield image_tile(read_case(real, plane)[0]), mask_tile(labels), image_tile(image)


def main(out, runs):
    count = max(2, COLUMNS // len(runs))
    step = TILE + GAP
    run_width = count * step + 3 * GAP
    sheet = Image.new("RGB", (LEFT + len(runs) * run_width, TOP + len(ROWS) * step), "white")
    pen = ImageDraw.Draw(sheet)
    font = ImageFont.load_default(16)
    for row, text in enumerate(ROWS):
        pen.text((GAP, TOP + row * step + TILE // 2), text, "black", font, anchor="lm")
    for index, (title, folder) in enumerate(runs):
        left = LEFT + index * run_width
        pen.text((left, GAP), title, "black", font)
        for column, tiles in enumerate(columns(Path(folder), count)):
            for row, tile in enumerate(tiles):
                sheet.paste(tile, (left + column * step, TOP + row * step))
    sheet.save(out, optimize=True)


if len(sys.argv) < 3 or not all("=" in run for run in sys.argv[2:]):
    sys.exit(__doc__)
main(sys.argv[1], [run.split("=", 1) for run in sys.argv[2:]])
