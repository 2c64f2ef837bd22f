"""Prints the milliseconds of one step of `asyndgan bench compute` in eager PyTorch, in float32 with the channels last.

python steps.py DENOISER|SAMPLER|UNET CHANNELS
"""

import statistics
import sys
import time
from collections.abc import Callable

import torch
from torch import Tensor, nn

from networks import CONDITION_MAPS, REGIONS, Denoiser, UNet

SIDE = 64
DRAFT_BATCH = 8
UNET_BATCH = 4
NOISE_LEVELS = 12
WARM_UP_STEPS = 5
MEASURED_SECONDS = 3


def orthogonalised(x: Tensor) -> Tensor:
    """The iteration of `NewtonSchulz.java`. It is faster on a CPU than torch.optim.Muon, which uses bfloat16."""
    gram = x @ x.T
    norm = gram.trace().sqrt() + 1e-9
    gram = gram / norm**2
    product = identity = torch.eye(len(x))
    for _ in range(4):
        polynomial = torch.addmm(3.4445 * identity - 4.775 * gram, gram, gram, alpha=2.0315)
        gram, product = polynomial @ gram @ polynomial, product @ polynomial
    return product / norm @ x


class Optimizer:
    """Muon for the inner convolutions, and Adam for the rest."""

    def __init__(self, network: nn.Module) -> None:
        named = dict(network.named_parameters())
        self.inner = [named.pop(name) for name in list(named) if named[name].dim() == 4 and "head" not in name]
        self.momenta = [torch.zeros_like(weight) for weight in self.inner]
        self.adam = torch.optim.Adam(named.values(), 2e-4, fused=True)
        self.network = network

    def step(self) -> None:
        with torch.no_grad():
            for weight, momentum in zip(self.inner, self.momenta, strict=True):
                assert weight.grad is not None
                direction = momentum.lerp_(weight.grad, 0.1).lerp(weight.grad, 0.1).permute(0, 2, 3, 1)
                weight.permute(0, 2, 3, 1).sub_(orthogonalised(direction.flatten(1)).view(direction.shape), alpha=1e-3)
        self.adam.step()
        self.network.zero_grad()


def channels_last[Network: nn.Module](network: Network) -> Network:
    for weight in network.parameters():
        if weight.dim() == 4:
            weight.data = weight.data.contiguous(memory_format=torch.channels_last)
    return network


def maps(batch: int, channels: int) -> Tensor:
    return torch.randn(batch, channels, SIDE, SIDE)


def denoiser(channels: int) -> Callable[[], None]:
    network = channels_last(Denoiser(channels))
    optimizer, average = Optimizer(network), [weight.detach().clone() for weight in network.parameters()]
    images, regions, conditions = (maps(DRAFT_BATCH, count) for count in (channels, REGIONS, CONDITION_MAPS))

    def step() -> None:
        sigmas = torch.randn(DRAFT_BATCH, 1, 1, 1).exp()
        denoised = network(images + sigmas * torch.randn_like(images), regions, conditions, sigmas)
        ((denoised - images).square() * (sigmas**-2 + 6.25)).mean().backward()
        nn.utils.clip_grad_norm_(network.parameters(), 1)
        optimizer.step()
        for mean, weight in zip(average, network.parameters(), strict=True):
            mean.lerp_(weight.detach(), 0.02)

    return step


def sampler(channels: int) -> Callable[[], None]:
    network = channels_last(Denoiser(channels))
    regions, conditions = maps(DRAFT_BATCH, REGIONS), maps(DRAFT_BATCH, CONDITION_MAPS)

    def step() -> None:
        with torch.inference_mode():
            images = maps(DRAFT_BATCH, channels)
            for sigma in torch.logspace(0.5, -2, NOISE_LEVELS):
                denoised = network(images, regions, conditions, sigma.expand(DRAFT_BATCH, 1, 1, 1)).clamp(-1, 1)
                images = denoised.lerp(images, 0.5) + sigma * torch.randn_like(images)

    return step


def unet(channels: int) -> Callable[[], None]:
    network = channels_last(UNet(channels, 2))
    optimizer, gradient = Optimizer(network), maps(UNET_BATCH, 2)
    images = maps(UNET_BATCH, channels).contiguous(memory_format=torch.channels_last)

    def step() -> None:
        network(images).backward(gradient)
        optimizer.step()

    return step


def milliseconds(step: Callable[[], None]) -> float:
    for _ in range(WARM_UP_STEPS):
        step()
    seconds: list[float] = []
    while sum(seconds) < MEASURED_SECONDS:
        start = time.perf_counter()
        step()
        seconds.append(time.perf_counter() - start)
    return 1000 * statistics.fmean(seconds)


if __name__ == "__main__":
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    work = {"DENOISER": denoiser, "SAMPLER": sampler, "UNET": unet}[sys.argv[1]]
    print(milliseconds(work(int(sys.argv[2]))))
