"""Trains MONAI's U-Net, and segments cases with it."""

from collections.abc import Sequence
from dataclasses import replace

import torch
from monai.inferers import sliding_window_inference
from monai.losses import DiceCELoss
from monai.networks.nets import UNet
from torch import nn
from torch.nn import functional

from cases import IGNORED, Case, CaseFiles
from normalisation import Normalisation
from patches import Patches
from plan import WIDTHS, Plan, most_likely, resized_image, resized_labels

FEATURES = {2: 16, 3: 8}
LEARNING_RATE = 8e-3
WARM_UP_STEPS = 20
STEPS_PER_LINE = 200
MIN_PROBABILITY = 1e-12


class Segmenter:
    """A U-Net together with the normalisation of its training set."""

    def __init__(self, channels: Sequence[str], training: Sequence[CaseFiles], plan: Plan, seed: int) -> None:
        """Trains the network."""
        torch.manual_seed(seed)
        self._plan, self._classes = plan, len(training[0].values)
        self._normalisation = Normalisation(channels, (files.read() for files in training))
        self._network = _network(plan.dimensions, len(channels), self._classes)
        self._train(Patches([self._prepared(files.read()) for files in training], plan, seed))

    def _prepared(self, case: Case) -> Case:
        image, box = self._normalisation.apply(case.image)
        shape = self._plan.shape_of(image.shape[1:], case.spacing)
        return replace(case, image=resized_image(image, shape), labels=resized_labels(case.labels[box], shape))

    def _train(self, patches: Patches) -> None:
        steps = self._plan.steps
        loss = DiceCELoss(include_background=False, to_onehot_y=True, softmax=True, batch=True)
        adam = torch.optim.Adam(self._network.parameters(), LEARNING_RATE, fused=True)
        schedule = torch.optim.lr_scheduler.LambdaLR(
            adam, lambda step: min((step + 1) / WARM_UP_STEPS, (1 - step / steps) ** 0.9)
        )
        for step in range(1, steps + 1):
            images, labels, hosts = patches.batch()
            error = loss(as_annotated(self._network(images), labels, hosts), labels.clamp(min=0))
            adam.zero_grad()
            error.backward()
            adam.step()
            schedule.step()
            if step % STEPS_PER_LINE == 0:
                print(f"  step {step} of {steps}: loss {error.item():.3f}", flush=True)
        self._network.eval()

    @torch.no_grad()
    def segment(self, case: Case) -> torch.Tensor:
        """Returns the classes [Z, Y, X] on the case's own grid."""
        image, box = self._normalisation.apply(case.image)
        resized = resized_image(image, self._plan.shape_of(image.shape[1:], case.spacing))
        is_volume = self._plan.dimensions == 3
        batch = resized[None] if is_volume else resized.transpose(0, 1)
        logits = sliding_window_inference(batch, self._plan.patch, self._plan.batch_size, self._network, 0.5, "gaussian")
        assert isinstance(logits, torch.Tensor)
        probabilities = logits[0].softmax(0) if is_volume else logits.softmax(1).transpose(0, 1)
        classes = torch.zeros_like(case.labels)
        classes[box] = most_likely(probabilities, image.shape[1:])
        return classes


def _network(dimensions: int, channels: int, classes: int) -> nn.Module:
    """MONAI's last level is as wide as its output. With only the classes there it learns slowly, so a classifier follows it."""
    widths, features = WIDTHS[dimensions], FEATURES[dimensions]
    strides, norm = (2,) * (len(widths) - 1), ("instance", {"affine": True})
    unet = UNet(dimensions, channels, features, widths, strides, num_res_units=1, act="leakyrelu", norm=norm)
    return nn.Sequential(unet, nn.LeakyReLU(), (nn.Conv2d if dimensions == 2 else nn.Conv3d)(features, classes, 1))


def as_annotated(logits: torch.Tensor, labels: torch.Tensor, hosts: torch.Tensor) -> torch.Tensor:
    """Changes logits [B, K, ...] so that the loss covers only what was annotated.

    An unlabelled class adds its probability to its host's (the marginal loss of Shi et al. 2021). An ignored voxel becomes
    certain background, and so adds nothing if its label counts as background.
    """
    classes, is_ignored = logits.shape[1], labels == IGNORED
    if not is_ignored.any() and (hosts == torch.arange(classes)).all():
        return logits
    merged = torch.einsum("bkh,bk...->bh...", functional.one_hot(hosts, classes).float(), logits.softmax(1))
    background = (torch.arange(classes) == 0).float().view(classes, *[1] * (logits.dim() - 2))
    return (torch.where(is_ignored, background, merged) + MIN_PROBABILITY).log()
