"""Tests of the example, on drawn cases: python -m unittest discover infra/monai"""

import contextlib
import io
import json
import math
import tempfile
import unittest
from collections.abc import Sequence
from pathlib import Path

import numpy as np
import torch
from nibabel.nifti1 import Nifti1Image
from PIL import Image

import train
from cases import IGNORED, Case, DataSet
from dice import Dice
from normalisation import Normalisation
from patches import Patches
from plan import Geometry, Plan, resized_labels
from unet import as_annotated

LPS = np.diag([-1.0, -1.0, 1.0, 1.0])
LABELS: dict[str, int | list[int]] = {"background": 0, "organ": 1}


def case(image: object, labels: object, hosts: tuple[int, ...] = (0, 1, 2)) -> Case:
    """One channel of one slice, from rows or from a single row."""
    values = torch.atleast_2d(torch.as_tensor(image, dtype=torch.float32))
    return Case(values[None, None], torch.atleast_2d(torch.as_tensor(labels, dtype=torch.int8))[None], (1, 1, 1), hosts)


def describe(folder: Path, channels: Sequence[str], ending: str, labels: dict[str, int | list[int]] = LABELS) -> None:
    for name in ("imagesTr", "labelsTr", "imagesTs", "labelsTs"):
        (folder / name).mkdir(parents=True, exist_ok=True)
    described = {"channel_names": dict(enumerate(channels)), "labels": labels, "file_ending": ending}
    (folder / "dataset.json").write_text(json.dumps(described))
    (folder / "run.json").write_text(json.dumps({"image": {"symmetry": "NONE", "plane": "AXIAL", "sliceSpacing": 1}}))


def write_cubes(folder: Path, split: str, organ_hu: int) -> None:
    """Writes CT volumes with a cube as the organ, in tissue of 0 HU."""
    describe(folder, ["CT"], ".nii.gz")
    random = np.random.default_rng([abs(organ_hu), *split.encode()])
    for number in range(3):
        labels = np.zeros((16, 16, 16), np.uint8)
        labels[tuple(slice(start, start + 8) for start in random.integers(8, size=3))] = 1
        image = (organ_hu * labels.astype(float) + random.normal(0, 50, labels.shape)).astype(np.float32)
        Nifti1Image(image, LPS).to_filename(folder / f"images{split}/{split}{number}_0000.nii.gz")
        Nifti1Image(labels, LPS).to_filename(folder / f"labels{split}/{split}{number}.nii.gz")


class FolderTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))


class DataSetTest(FolderTest):
    def test_turns_a_synthetic_volume_to_the_plane_of_its_run(self) -> None:
        describe(self.folder, ["T1"], ".nii.gz", {"background": 0, "whole": [4, 9], "core": 9})
        labels = np.zeros((2, 3, 4), np.uint8)
        labels[0, 0, 0] = 9
        for name in ("imagesTr/a_0000.nii.gz", "labelsTr/a.nii.gz"):
            Nifti1Image(labels, np.diag([1.0, 2.0, 3.0, 1.0])).to_filename(self.folder / name)

        read = DataSet(self.folder).cases("Tr")[0].read()

        self.assertEqual(read.spacing, (3, 2, 1))
        self.assertEqual((read.labels == 2).nonzero().tolist(), [[0, 2, 1]])
        self.assertEqual(read.image[0, 0, 2, 1], 9)

    def test_reads_the_colours_of_a_picture_from_one_file(self) -> None:
        describe(self.folder, "RGB", ".png")
        Image.new("RGB", (3, 2), (10, 20, 30)).save(self.folder / "imagesTr/a_0000.png")
        Image.new("L", (3, 2), 1).save(self.folder / "labelsTr/a.png")

        image = DataSet(self.folder).cases("Tr")[0].read().image

        self.assertEqual(image.shape, (3, 1, 2, 3))
        self.assertEqual(image[:, 0, 1, 2].tolist(), [10, 20, 30])


class NormalisationTest(unittest.TestCase):
    def normalised(self, channel: str, training: Case, image: Sequence[float]) -> list[float]:
        values = Normalisation([channel], [training]).apply(case(image, [0] * len(image)).image)[0]
        return [round(value, 1) for value in values.flatten().tolist()]

    def test_ct_follows_the_labelled_voxels_of_the_training_set(self) -> None:
        training = case([-1000, 100, 300], [0, 1, 2])
        self.assertEqual(self.normalised("ct", training, [-1000, 200, 250, 3000]), [-1, 0, 0.5, 1])

    def test_other_channels_follow_their_name_and_their_own_case(self) -> None:
        expected = {"CT_scaled": [-1, 1], "noNorm": [51, 153], "rescale_to_0_1": [0, 1], "rgb_to_0_1": [0.2, 0.6]}
        for channel, values in expected.items():
            with self.subTest(channel):
                self.assertEqual(self.normalised(channel, case([5, 6], [0, 1]), [51, 153]), values)

    def test_z_scores_skip_the_zeros_only_if_training_cases_are_mostly_zero(self) -> None:
        image = [0, 3, 0, 0, 9, 0]
        self.assertEqual(self.normalised("T1", case([0, 0, 5, 6], [0, 0, 0, 1]), image), [-1, 0, 0, 1])
        self.assertEqual(self.normalised("T1", case([1, 1, 5, 6], [0, 0, 0, 1]), image), [0, -0.8, -0.8, 1.6])


class PlanTest(unittest.TestCase):
    def test_only_many_thin_slices_get_a_3d_network(self) -> None:
        self.assertTrue(Geometry((5, 4, 4), (32, 60, 60)).has_thin_slices())
        self.assertFalse(Geometry((10, 1.5, 1.5), (32, 60, 60)).has_thin_slices())
        self.assertFalse(Geometry((1, 1, 1), (5, 60, 60)).has_thin_slices())

    def test_large_slices_are_coarsened_but_keep_their_number(self) -> None:
        plan = Plan.of(Geometry((5, 1, 1), (30, 384, 384)), 2, "NONE", 1)
        self.assertEqual(plan.patch, (96, 96))
        self.assertEqual(plan.shape_of((40, 384, 200), (2, 1, 1)), (40, 192, 100))

    def test_resampling_invents_no_class_between_two_others(self) -> None:
        labels = torch.tensor([[[IGNORED, 0, 2]]], dtype=torch.int8)
        self.assertEqual(resized_labels(labels, (1, 1, 6)).flatten().tolist(), [IGNORED, IGNORED, 0, 0, 2, 2])


class PatchesTest(unittest.TestCase):
    def patches(self, symmetry: str) -> tuple[torch.Tensor, torch.Tensor]:
        """The classes 1 and 2 are a pair at the left and right, and 3 is above them. The image shows only class 1."""
        labels = torch.zeros(32, 32)
        labels[18:24, 6:12], labels[18:24, 20:26], labels[6:12, 13:19] = 1, 2, 3
        plan = Plan.of(Geometry((1, 1, 1), (1, 32, 32)), 2, symmetry, 1)
        patches = Patches([case(labels == 1, labels)], plan, 1)
        images, masks, _ = (torch.cat(each) for each in zip(*(patches.batch() for _ in range(12)), strict=True))
        return images[:, 0], masks[:, 0]

    def mirrored_share(self, symmetry: str) -> float:
        """Rotation and scaling keep the order in which the three classes go round."""
        centres = [torch.stack([(mask == k).nonzero().float().mean(0) for k in (1, 2, 3)]) for mask in self.patches(symmetry)[1]]
        return float(np.mean([torch.det(each[1:] - each[0]) < 0 for each in centres]))

    def test_paired_organs_are_never_mirrored(self) -> None:
        self.assertEqual(self.mirrored_share("NONE"), 0)

    def test_half_of_the_other_patches_are_mirrored(self) -> None:
        self.assertAlmostEqual(self.mirrored_share("MIRROR"), 0.5, delta=0.1)

    def test_labels_follow_the_image(self) -> None:
        images, masks = self.patches("DIHEDRAL")
        correlations = [
            np.corrcoef(image.flatten(), (mask == 1).flatten())[0, 1] for image, mask in zip(images, masks, strict=True)
        ]
        self.assertGreater(min(correlations), 0.6)
        self.assertGreater(len({int(mask.count_nonzero()) for mask in masks}), 10)


class PartialLabelsTest(unittest.TestCase):
    def test_the_loss_counts_an_unlabelled_class_as_its_host_and_skips_ignored_voxels(self) -> None:
        logits = torch.tensor([[[0.2, 0.2], [0.3, 0.3], [0.5, 0.5]]]).log()
        changed = as_annotated(logits, torch.tensor([[[1, IGNORED]]]), torch.tensor([[0, 1, 1]]))
        torch.testing.assert_close(changed.softmax(1), torch.tensor([[[0.2, 1], [0.8, 0], [0, 0]]]))

    def test_dice_pools_the_cases_of_a_patient_and_covers_only_what_is_annotated(self) -> None:
        dice = Dice(3)
        dice.add("anna", case([0] * 3, [1, 1, IGNORED], (0, 1, 0)), torch.tensor([[[1, 1, 1]]]))
        dice.add("anna", case([0] * 3, [1, 0, 0], (0, 1, 0)), torch.tensor([[[0, 2, 2]]]))
        dice.add("bert", case([0] * 2, [0, 0]), torch.tensor([[[1, 0]]]))
        dice.add("carl", case([0] * 2, [0, 0]), torch.tensor([[[0, 0]]]))

        organ, unlabelled = dice.by_class()

        self.assertAlmostEqual(organ, (0.8 + 0) / 2)
        self.assertTrue(math.isnan(unlabelled))


class CommandTest(FolderTest):
    def setUp(self) -> None:
        super().setUp()
        self.real, self.synthetic = self.folder / "monai/real", self.folder / "synthetic"
        write_cubes(self.real, "Tr", 300)
        write_cubes(self.real, "Ts", 300)
        (self.real / "converted.csv").write_text("case,original,patient,unlabelled\n")
        write_cubes(self.synthetic, "Tr", 310)
        (self.folder / "data").mkdir()
        (self.folder / "run.json").write_text((self.real / "run.json").read_text())

    def printed(self, *arguments: object) -> str:
        with contextlib.redirect_stdout(io.StringIO()) as out:
            train.main([*map(str, arguments), "--patch=16"])
        return out.getvalue()

    def test_wrong_units_lower_the_ratio_and_only_new_exports_are_trained(self) -> None:
        result, dark = self.folder / "result.json", self.folder / "dark"
        write_cubes(dark, "Tr", -300)
        (dark / "run.json").unlink()
        options = (self.folder, "--steps=60", "--dimensions=2", f"--json={result}")

        self.assertEqual(self.printed(*options).count("U-Net on"), 2)
        (good,) = json.loads(result.read_text())
        self.assertEqual(self.printed(*options, f"--export={dark}").count("U-Net on"), 1)
        (bad,) = json.loads(result.read_text())

        self.assertGreater(min(good["real"] + good["synthetic"]), 0.8)
        self.assertEqual(bad["real"], good["real"])
        self.assertLess(bad["synthetic"][0], 0.4)

    def test_resumes_after_an_interruption_with_the_same_result(self) -> None:
        first = self.printed(self.folder, "--steps=1")
        next((self.folder / "monai/scores").iterdir()).write_text("[0.")

        second = self.printed(self.folder, "--steps=1")

        self.assertEqual((first.count("U-Net on"), second.count("U-Net on")), (4, 1))
        self.assertIn("3-D ratio", second)
        self.assertEqual(*([line for line in text.splitlines() if "U-Net on" not in line] for text in (first, second)))

    def test_gives_no_ratio_of_networks_that_have_learnt_nothing(self) -> None:
        self.assertEqual(train.ratio(0.3, 0.6), "0.300 / 0.600 = 0.500")
        self.assertRegex(train.ratio(0.0005, 0.001), "unknown.*Raise --steps")

    def test_trains_on_several_folders(self) -> None:
        printed = self.printed(self.synthetic, self.real, "--test", self.real, "--steps=1", "--dimensions=3")
        self.assertRegex(printed, r"3-D Dice .* on 3 test cases, from 6 training cases")

    def test_refuses_synthetic_test_cases(self) -> None:
        with self.assertRaisesRegex(SystemExit, "is synthetic"):
            self.printed(self.real, "--test", self.synthetic)

    def test_refuses_an_export_with_other_classes(self) -> None:
        describe(self.synthetic, ["CT"], ".nii.gz", {"background": 0, "lesion": 1})
        with self.assertRaisesRegex(SystemExit, "lesion.*organ.*Use data sets of one run"):
            self.printed(self.folder)

    def test_names_a_damaged_file(self) -> None:
        (self.real / "imagesTs/Ts1_0000.nii.gz").write_bytes(b"\x1f\x8b")
        with self.assertRaisesRegex(SystemExit, "Ts1_0000.nii.gz cannot be read"):
            self.printed(self.folder)
