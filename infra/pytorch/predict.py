"""Segments one NIfTI scan or one picture in PyTorch, as `asyndgan segment --predict` does before its clean-up.

Needs torch, numpy, nibabel and Pillow. Unlike `segment`, this example does not check that the scan suits the network,
and neither finds the region of the training in a whole scan nor removes stray pieces.
"""
import argparse
import hashlib
import itertools
import json
import sys

import nibabel as nib
import numpy as np
import torch
import torch.nn.functional as F
from PIL import Image, ImageOps, PngImagePlugin

# The directions in which slices, rows and columns are counted.
ORIENTATIONS = {"AXIAL": "SPL", "CORONAL": "PIL", "SAGITTAL": "LIP"}
BOTH_FLIPS = [[], [-1], [-2], [-2, -1]]
FLIPS = {"NONE": [[]], "MIRROR": [[], [-1]], "FLIPS": BOTH_FLIPS, "DIHEDRAL": BOTH_FLIPS}
TISSUE = -0.85  # In a run with body masks, darker pixels are air.
MARGIN = 4  # The least air around the body in a window, in pixels.


def load(path):
    """Returns the tensors of a safetensors file, and the run's settings."""
    with open(path, "rb") as file:
        header = json.loads(file.read(int.from_bytes(file.read(8), "little")))
        data = bytearray(file.read())
    metadata = header.pop("__metadata__")
    run = json.loads(metadata["run"])
    if "legend" in metadata:  # a hospital's own label values
        run["image"]["labels"] = json.loads(metadata["legend"])["values"]
    return {name: torch.frombuffer(data[slice(*entry["data_offsets"])], dtype=torch.float32).reshape(entry["shape"])
            for name, entry in header.items()}, run


class UNet:
    """Maps images [B, C, H, W] in [-1, 1] to logits [B, K, H, W]. H and W must be divisible by `multiple`."""

    def __init__(self, weights, run):
        self.weights = weights
        self.run = run
        self.depth = sum(name.startswith("decoder.") and name.endswith(".0.weight") for name in weights)
        self.outer_levels = sum(name.startswith("outer.") and name.endswith(".0.weight") for name in weights)
        self.multiple = 2 ** (self.depth + self.outer_levels)

    def conv(self, x, name, stride=1, padding=1):
        return F.conv2d(x, self.weights[name + ".weight"], self.weights[name + ".bias"], stride, padding)

    def layer(self, x, block, index, stride=1):
        x = self.conv(x, f"{block}.{index}", stride)
        norm = f"{block}.{index + 1}"
        return F.leaky_relu(F.instance_norm(x, weight=self.weights[norm + ".weight"], bias=self.weights[norm + ".bias"]))

    def block(self, x, name):
        return self.layer(self.layer(x, name, 0), name, 3)

    def inner(self, x, level=0):
        skip = self.block(x, f"encoder.{level}")
        if level == self.depth:
            return skip
        below = F.interpolate(self.inner(F.max_pool2d(skip, 2), level + 1), scale_factor=2)
        return self.block(torch.cat([skip, self.conv(below, f"upsample.{level}.1")], 1), f"decoder.{level}")

    def outer(self, x, level):
        skip = self.layer(x, f"outer.{level}", 0, stride=2)
        if level == 1:
            return self.inner(skip)
        return self.layer(skip + F.interpolate(self.outer(skip, level - 1), scale_factor=2), f"outer.{level}", 3)

    def __call__(self, x):
        x = torch.stack([network_input(image, self.run, self.weights) for image in x])
        if self.outer_levels == 0:
            return self.conv(self.inner(x), "head", padding=0)
        return F.pixel_shuffle(self.conv(self.outer(x, self.outer_levels), "head", padding=0), 2)


def percentile_window(volume):
    """The 0.5th and 99.5th percentiles. A constant background around the body is left out, and becomes black."""
    def ends(values):
        return np.nanquantile(values, 0.005, method="lower"), np.nanquantile(values, 0.995, method="higher")

    floor = np.nanmin(volume)
    border = np.concatenate([volume[:, [0, -1]].ravel(), volume[:, 1:-1, [0, -1]].ravel()])
    body = volume[volume > floor]
    low, high = ends(body)
    has_background = np.mean(border[np.isfinite(border)] == floor) >= 0.5 and np.mean(body <= low) <= 0.02
    return (floor, high) if has_background else ends(volume)


def picture_window(picture):
    """The 0.5th and 99.5th percentiles of all colours, widened so that noise alone does not fill the window."""
    values, ceiling = picture.ravel().astype(int), 255 if picture.dtype == np.uint8 else 65535
    low, high = np.quantile(values, [0.005, 0.995], method="inverted_cdf")
    if low == high:
        low, high = values.min(), values.max()
    noise = np.quantile(abs(np.diff(values)), 0.5, method="inverted_cdf") / 0.954
    extra = max(0, min(ceiling, 20 * noise) - (high - low))
    below = extra * low / max(1, ceiling - (high - low))
    return low - below, high + extra - below


def smooth_curve(low: float, high: float, is_ct: bool) -> tuple[np.ndarray, np.ndarray]:
    """The knots of the mapping SMOOTH, in the channel's unit and in [-1, 1]."""
    centre, scale = (low + high) / 2 if is_ct else np.clip(0, low, high), (high - low) / 4
    ends = np.array([min(-1000, low), max(3000, high)] if is_ct else [low, low + 10 * (high - low)])
    first, last = np.arcsinh((ends - centre) / scale)
    steps = np.linspace(first, last, 513)
    units = centre + scale * np.sinh(steps)
    curve = steps + is_ct * (np.arcsinh((units + 1000) / 200) / 3 + np.maximum(units, 0) / 700)
    return units, np.interp(curve, curve[[0, -1]], [-1, 1])


def unit_curve(channel: str, mapping: str) -> tuple[np.ndarray, np.ndarray] | None:
    """The knots of a channel with a unit, such as CT:-160..240 or PET:fixed:0..20."""
    rule = "-160..240" if channel.upper() == "CT" else channel.split(":")[-1]
    if ".." not in rule:
        return None
    low, high = map(float, rule.split(".."))
    if mapping == "SMOOTH":
        return smooth_curve(low, high, ":fixed:" not in channel)
    if ":fixed:" in channel:
        return np.array([low, high, low + 5 * (high - low)]), np.array([-1, 0.75, 1])
    return (np.array([min(-1000, low), low, high, max(3000, high)]),
            np.array([-1, -0.75 if low > -1000 else -1, 0.75 if high < 3000 else 1, 1]))


def normalise(volume, channel, settings, size, window=percentile_window):
    """Maps the slices [Z, H, W] of a channel to [-1, 1] by its rule, and resizes them."""
    is_cubic = settings.get("resampling") == "CUBIC"

    def resized(values, missing=-1):
        values = torch.from_numpy(values).float().nan_to_num(missing)
        return F.interpolate(values[None], size, mode="bicubic", antialias=True)[0] if is_cubic else resize(values, size)

    if np.nanmin(volume) == np.nanmax(volume):  # A constant channel counts as missing.
        return resized(np.full(volume.shape, -1.0))
    mapping = settings.get("mapping", "PIECEWISE_LINEAR")
    curve = unit_curve(channel, mapping)
    if curve and is_cubic:
        units = resized(np.clip(volume, *curve[0][[0, -1]]), curve[0][0])
        return torch.from_numpy(np.interp(units.numpy(), *curve)).float()
    if curve:
        return resized(np.interp(volume, *curve))
    is_colour = window is picture_window and len(volume) == 3 and mapping == "SMOOTH"
    if is_colour or channel.endswith(":none"):
        ends = 0, 255 if volume.dtype == np.uint8 else 65535
    else:
        ends = window(volume)
    return resized(np.interp(volume, ends, [-1, 1])).clamp(-1, 1)


def colour_scores(picture: torch.Tensor) -> torch.Tensor:
    """Z-scores each colour of [3, H, W] by the pixels that are not black, and maps the scores to [-1, 1] by one window."""
    lit = (picture > -1).any(0)
    if not lit.any():
        return picture
    colours = picture[:, lit]
    scores = (picture - colours.mean(1)[:, None, None]) / colours.std(1, correction=0).clamp(min=1 / 255)[:, None, None]
    low, high = np.percentile(scores[:, lit], [0.5, 99.5])
    return torch.from_numpy(np.interp(scores, [min(-1, low), max(1, high)], [-1, 1])).float()


def network_input(image: torch.Tensor, run: dict, weights: dict[str, torch.Tensor]) -> torch.Tensor:
    """Converts a normalised window [C, H, W] by nnU-Net's rules: colours become z-scores, and units become linear."""
    channels = run["image"]["channels"]
    if run["segmentation"].get("normalization") != "NNUNET":
        return image
    if channels == ["R:percentile", "G:percentile", "B:percentile"]:
        return colour_scores(image)
    image = image.clone()
    for values, channel, (low, high) in zip(image, channels, weights.get("input.windows", torch.empty(0)).tolist()):
        if low < high and (curve := unit_curve(channel, run["image"]["mapping"])):
            units = np.interp(values, curve[1], curve[0])
            exported = units if ":fixed:" in channel else np.floor(units + 0.5)  # CT is exported in whole HU.
            values[:] = torch.from_numpy(np.interp(exported, [low, high], [-1, 1]))
    return image


def resize(x, size):
    """Shrinks the last two axes by averaging areas, and enlarges them linearly."""
    def matrix(old, new):
        if new > old:
            return F.interpolate(torch.eye(old)[None], new, mode="linear")[0]
        covered = (torch.linspace(0, old, new + 1) - torch.arange(old)[:, None]).clamp(0, 1)
        return covered.diff() * new / old

    return matrix(x.shape[-2], size[0]).T @ x @ matrix(x.shape[-1], size[1])


def body_in(image, settings):
    """The first index and the length of the body along each axis of a slice [C, H, W]; None if it is all air."""
    if not settings["body"] or any(":fixed:" in channel for channel in settings["channels"]):
        return [(0, length) for length in image.shape[1:]]
    tissue = (image > TISSUE).any(0).nonzero()
    return [(int(axis.min()), int(axis.max() - axis.min()) + 1) for axis in tissue.T] if len(tissue) else None


def window_side(net, settings, images, frame):
    """The side of a square that holds the bodies of up to 16 evenly spaced slices, from half of the frame to all of it."""
    count = min(16, len(images))
    bodies = [body_in(images[(2 * i + 1) * len(images) // (2 * count)], settings) for i in range(count)]
    needed = max([frame // 2] + [length + 2 * MARGIN for body in bodies if body for _, length in body])
    return min(frame, -(-needed // net.multiple) * net.multiple)


def window_starts(first, length, side, limit):
    """Where the windows that cover a body start along one axis. They are centred on it, and overlap by half."""
    covered = max(side, length)
    start = max(0, min(limit - covered, first - (covered - length) // 2))
    return [*range(start, start + covered - side, side // 2), start + covered - side]


def probabilities(net, image, settings, frame, side):
    """Averages the predictions for a slice [C, H, W] over flips and the windows around its body. The rest is background."""
    rows, columns = (max(0, frame - length) for length in image.shape[1:])
    padding = [columns // 2, columns - columns // 2, rows // 2, rows - rows // 2]
    image = F.pad(image, padding, value=-1)
    ramp = torch.minimum(torch.arange(1, side + 1), torch.arange(side, 0, -1))
    sums = torch.zeros(len(settings["labels"]), *image.shape[1:])
    if body := body_in(image, settings):
        starts = [window_starts(*extent, side, limit) for extent, limit in zip(body, image.shape[1:])]
        for top, left, flip in itertools.product(*starts, FLIPS[settings["symmetry"]]):
            window = np.s_[:, top:top + side, left:left + side]
            sums[window] += net(image[window].flip(flip)[None])[0].flip(flip).softmax(0) * ramp.outer(ramp)
    sums[0][sums.sum(0) == 0] = 1
    return F.pad(sums / sums.sum(0), [-pixels for pixels in padding])


def segment(net, settings, images, shape):
    """Maps normalised slices [Z, C, H, W] to their probabilities [Z, K, *shape], and to their label values [Z, *shape]."""
    frame = -(-settings["size"] // net.multiple) * net.multiple
    side = window_side(net, settings, images, frame)
    found = np.stack([resize(probabilities(net, image, settings, frame, side), shape) for image in images])
    return found, np.array(settings["labels"], np.min_scalar_type(max(settings["labels"])))[found.argmax(1)]


def watermark(labels):
    """The text by which asyndgan knows a predicted mask [Z, Y, X] until it is corrected, and never takes it for a true label."""
    digest = hashlib.sha256(labels.astype(">u2").tobytes()).hexdigest()[:12]
    return f"AsynDGAN mask by PyTorch, hash {digest} in {'x'.join(map(str, labels.shape[::-1]))}."


def in_patient_order(volume):
    """The voxels as [S, P, L]: along the axes that point most nearly to the head, the back and the left."""
    turned = np.array([[1, 0.002, 0.003], [-0.002, 1, 0.001], [-0.003, -0.001, 1]])  # Avoids ties at 45 degrees.
    cosines = turned @ np.diag([-1, -1, 1]) @ volume.affine[:3, :3] / nib.affines.voxel_sizes(volume.affine)
    axes = max(itertools.permutations(range(3)), key=lambda axes: abs(cosines[range(3), axes]).sum())
    voxels = np.asarray(volume.dataobj).transpose(axes)
    return np.flip(voxels, [n for n in range(3) if cosines[n, axes[n]] < 0]).T


def read_picture(file):
    """Returns [C, H, W], with one channel or three."""
    picture = ImageOps.exif_transpose(Image.open(file))
    if picture.mode == "F":
        sys.exit(f"{file} has floating-point values. Use asyndgan segment --predict.")
    if picture.mode.startswith("I"):
        return np.asarray(picture)[None]
    colours = np.asarray(picture.convert("RGB")).transpose(2, 0, 1)
    return colours[:1] if (colours == colours[0]).all() else colours


def predict_picture(net, settings, files, mask):
    """Writes the mask as a PNG file, and returns the probabilities [K, H, W]."""
    channels = settings["channels"]
    stored = [read_picture(file) for file in files]
    shape = stored[0].shape[1:]
    if any(picture.shape[1:] != shape for picture in stored):
        sys.exit("The channels differ in size. Use the files of one case.")
    if settings["spacing"] > 0:
        pixel = settings["spacing"]
    elif settings["fit"] == "RESIZE":
        pixel = max(shape) / settings["size"]
        pixel = 1 if 1 / 1.1 < pixel < 1 else pixel  # A picture that almost fits is padded.
    else:
        pixel = min(shape) / settings["loadSize"] if settings["loadSize"] else 1
    size = [int(pixels / pixel + 0.5) for pixels in shape]
    picture = torch.cat([normalise(one, channel, settings, size, picture_window) for one, channel in zip(stored, channels)])
    if [channel.split(":")[0] for channel in channels] == ["R", "G", "B"] and len(picture) == 1:
        picture = picture.repeat(3, 1, 1)
    if len(picture) != len(channels) or len(files) > len(channels):
        sys.exit(f"The network needs the channels {channels}.")
    found, labels = segment(net, settings, picture[None], shape)
    text = PngImagePlugin.PngInfo()
    text.add_text("Comment", watermark(labels))
    Image.fromarray(labels[0]).save(mask, "PNG", pnginfo=text)
    return found[0]


def predict_volume(net, settings, files, mask):
    """Writes the mask as a NIfTI file, and returns the probabilities [K, X, Y, Z] in the order of its voxels."""
    if len(files) != len(settings["channels"]) or not all(file.endswith((".nii", ".nii.gz")) for file in files):
        sys.exit(f"The network needs one NIfTI file for each of {settings['channels']}.")
    wanted = nib.orientations.axcodes2ornt(ORIENTATIONS[settings["plane"]])
    stored = [nib.squeeze_image(nib.load(file)) for file in files]
    if not all(scan.header["qform_code"] or scan.header["sform_code"] for scan in stored):
        sys.exit("The scan has no orientation. Use asyndgan segment --predict.")
    scans = [scan.as_reoriented(nib.orientations.ornt_transform(nib.io_orientation(scan.affine), wanted)) for scan in stored]
    unit = stored[0].header.get_xyzt_units()[0]
    spacing = nib.affines.voxel_sizes(scans[0].affine) * {"meter": 1000, "micron": 0.001}.get(unit, 1)
    if spacing[1:].max() > 1.25 * max(spacing[0], spacing[1:].min()):
        sys.exit(f"The scan has thick slices in another plane than {settings['plane']}. Use asyndgan segment --predict.")

    if any(scan.shape != scans[0].shape for scan in scans):
        sys.exit("The channels differ in size. Use the files of one case.")
    shape = scans[0].shape[1:]
    size = [int(pixels * mm / settings["spacing"] + 0.5) for pixels, mm in zip(shape, spacing[1:])]
    channels = [normalise(scan.get_fdata(), channel, settings, size) for scan, channel in zip(scans, settings["channels"])]
    found, values = segment(net, settings, torch.stack(channels, 1), shape)
    labels = nib.Nifti1Image(values, scans[0].affine)
    labels.header.set_xyzt_units(unit)
    labels.header["descrip"] = watermark(in_patient_order(labels))
    back = nib.orientations.ornt_transform(wanted, nib.io_orientation(stored[0].affine))
    nib.save(labels.as_reoriented(back), mask)
    return np.moveaxis(nib.apply_orientation(np.moveaxis(found, 1, -1), back), -1, 0)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("network", help="a U-Net's safetensors file")
    parser.add_argument("mask", help="the file to write: .nii.gz for a volume, and .png for a picture")
    parser.add_argument("files", nargs="+", help="one file per channel, in the run's order, or one RGB picture")
    parser.add_argument("--probabilities", metavar="FILE.npz", help="also writes each class's probabilities and label value")
    arguments = parser.parse_args()
    weights, run = load(arguments.network)
    predict = predict_volume if run["image"]["plane"] in ORIENTATIONS else predict_picture
    result = predict(UNet(weights, run), run["image"], arguments.files, arguments.mask)
    if arguments.probabilities:
        np.savez_compressed(arguments.probabilities, probabilities=result, labels=run["image"]["labels"])
