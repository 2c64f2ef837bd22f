"""The product's denoiser and U-Net in PyTorch, with the sizes of `Denoiser.java` and `UNet.java`."""

from itertools import pairwise

import torch
from torch import Tensor, nn
from torch.nn import functional

WIDTHS = (32, 52, 72, 80)
EMBEDDING = 64
LEVEL_FEATURES = 16
REGIONS = 2
CONDITION_MAPS = 4 + 2 + 3
"""The labels, the position and the context."""


class Block(nn.Module):
    def __init__(self, width: int) -> None:
        super().__init__()
        self.modulation = nn.Linear(EMBEDDING, 2 * width)
        self.first = nn.Conv2d(width, width, 3, padding=1)
        self.second = nn.Conv2d(width, width, 3, padding=1)

    def forward(self, x: Tensor, embedding: Tensor) -> Tensor:
        scale, shift = self.modulation(embedding)[:, :, None, None].chunk(2, 1)
        change: Tensor = self.second(functional.silu(torch.addcmul(shift, self.first(x), 1 + scale)))
        return change + x


class Denoiser(nn.Module):
    def __init__(self, channels: int) -> None:
        super().__init__()
        self.level = nn.Linear(LEVEL_FEATURES, EMBEDDING)
        self.style = nn.Parameter(torch.zeros(EMBEDDING))
        self.stem = nn.Conv2d(channels + REGIONS + CONDITION_MAPS, WIDTHS[0], 4, 2, 1)
        self.encoder = nn.ModuleList(map(Block, WIDTHS))
        self.down = nn.ModuleList(nn.Conv2d(fine, coarse, 2, 2) for fine, coarse in pairwise(WIDTHS))
        self.context = nn.Linear(WIDTHS[-1], EMBEDDING)
        self.up = nn.ModuleList(nn.Conv2d(coarse, fine, 1) for fine, coarse in pairwise(WIDTHS))
        self.decoder = nn.ModuleList(map(Block, WIDTHS[:-1]))
        self.head = nn.Conv2d(WIDTHS[0], 8 * channels, 3, padding=1)
        self.mix = nn.Linear(EMBEDDING, 2 * channels * (channels + REGIONS))

    def forward(self, noisy: Tensor, regions: Tensor, conditions: Tensor, sigmas: Tensor) -> Tensor:
        angles = sigmas.log().view(-1, 1) * torch.arange(1, LEVEL_FEATURES // 2 + 1) / 6
        embedding = functional.silu(self.level(torch.cat([angles.sin(), angles.cos()], 1))) + self.style
        features = torch.cat([noisy * (sigmas**2 + 0.04).rsqrt(), regions], 1)
        stacked = torch.cat([features, conditions], 1).contiguous(memory_format=torch.channels_last)
        levels = [self.encoder[0](self.stem(stacked), embedding)]
        for down, block in zip(self.down, self.encoder[1:], strict=True):
            levels.append(block(down(levels[-1]), embedding))
        x = levels.pop()
        embedding = embedding + 0.5 * self.context(x.mean((2, 3))).tanh()
        for up, block in zip(reversed(self.up), reversed(self.decoder), strict=True):
            x = block(functional.interpolate(up(x), scale_factor=2) + levels.pop(), embedding)
        mix = 0.3 * self.mix(embedding).view(len(x), -1, features.shape[1])
        prediction = functional.pixel_shuffle(self.head(x), 2) + torch.einsum("boi,bihw->bohw", mix, features)
        clean, trust = prediction.chunk(2, 1)
        return torch.lerp(0.2 * clean, noisy, (trust + 1.5 * (0.06 / sigmas).log()).sigmoid())


def double_convolution(inputs: int, outputs: int) -> nn.Sequential:
    """With one group per channel, GroupNorm is instance normalisation, and it keeps the channels last."""
    layers: list[nn.Module] = []
    for width in inputs, outputs:
        layers += [nn.Conv2d(width, outputs, 3, padding=1), nn.GroupNorm(outputs, outputs), nn.LeakyReLU(inplace=True)]
    return nn.Sequential(*layers)


class UNet(nn.Module):
    def __init__(self, channels: int, classes: int, widths: tuple[int, ...] = (16, 32, 64, 128)) -> None:
        super().__init__()
        self.encoder = nn.ModuleList(double_convolution(*pair) for pair in pairwise((channels, *widths)))
        self.up = nn.ModuleList(nn.Conv2d(2 * width, width, 3, padding=1) for width in widths[:-1])
        self.decoder = nn.ModuleList(double_convolution(2 * width, width) for width in widths[:-1])
        self.head = nn.Conv2d(widths[0], classes, 1)

    def forward(self, images: Tensor) -> Tensor:
        levels = [self.encoder[0](images)]
        for block in self.encoder[1:]:
            levels.append(block(functional.max_pool2d(levels[-1], 2)))
        x = levels.pop()
        for up, block in zip(reversed(self.up), reversed(self.decoder), strict=True):
            x = block(torch.cat([levels.pop(), up(functional.interpolate(x, scale_factor=2))], 1))
        logits: Tensor = self.head(x)
        return logits
