"""Computes ../resources/golden/denoiser.safetensors with PyTorch: the denoiser, its training and its sampler.

Run from anywhere: python3 denoiser.py. Initial weights and inputs come from golden.uniform. Of each gradient and
weight tensor, only every 211th element is stored.
"""
import os

import torch
import torch.nn.functional as F
from torch import nn

import safetensors_file
from golden import TARGET, uniform

CHANNELS, CLASSES, STYLES, WIDTH = 3, 3, 2, 32
SHAPE = (2, CHANNELS, 16, 32)
STEPS = 5
LEVELS = 4
STRIDE = 211


class Block(nn.Module):
    def __init__(self, width):
        super().__init__()
        self.modulation = nn.Linear(64, 2 * width)
        self.first = nn.Conv2d(width, width, 3, padding=1)
        self.second = nn.Conv2d(width, width, 3, padding=1)

    def forward(self, x, embedding):
        scale, shift = self.modulation(embedding)[..., None, None].chunk(2, 1)
        return x + self.second(F.silu(self.first(x) * (1 + scale) + shift))


class Denoiser(nn.Module):
    """The classes are a constant background, the body and one label."""

    def __init__(self):
        super().__init__()
        widths = [WIDTH, WIDTH * 3 // 2 + 4, 2 * WIDTH + 8, 2 * WIDTH + 16]
        pairs = list(zip(widths, widths[1:]))
        self.level = nn.Linear(16, 64)
        self.style = nn.Linear(STYLES, 64, bias=False)
        self.stem = nn.Conv2d(CHANNELS + 8, WIDTH, 4, 2, 1)
        self.encoder = nn.ModuleList(Block(width) for width in widths)
        self.down = nn.ModuleList(nn.Conv2d(fine, coarse, 2, 2) for fine, coarse in pairs)
        self.context = nn.Linear(widths[-1], 64)
        self.up = nn.ModuleList(nn.Conv2d(coarse, fine, 1) for fine, coarse in pairs)
        self.decoder = nn.ModuleList(Block(width) for width in widths[:-1])
        self.head = nn.Conv2d(WIDTH, 8 * CHANNELS, 3, padding=1)
        self.mix = nn.Linear(64, 2 * CHANNELS * (CHANNELS + 2))

    def forward(self, x, sigma, masks, context, styles, means):
        batch, _, height, width = x.shape
        channels = torch.arange(CHANNELS)
        cosines = (torch.pi * (channels[:, None] + 0.5) * channels / CHANNELS).cos() * torch.where(channels > 0, 2 ** 0.5, 1)
        sigma = sigma / CHANNELS ** 0.5
        angles = sigma.log().view(-1, 1) * torch.arange(1, 9) / 6
        embedding = F.silu(self.level(torch.cat([angles.sin(), angles.cos()], 1)))
        embedding = embedding + self.style(F.one_hot(styles, STYLES).float())
        free = 1 - masks[:, :1]
        residual = torch.einsum("kc,bchw->bkhw", cosines.inverse(), x - means)
        features = torch.cat([free * residual / (sigma ** 2 + 0.04).sqrt(), 1 - free, free], 1)
        columns = torch.linspace(-1, 1, width).expand(batch, 1, height, width)
        rows = torch.linspace(-1, 1, height)[:, None].expand(batch, 1, height, width)
        hidden, embedding = self.unet(torch.cat([features, 2 * masks[:, 2:], columns, rows, 2 * context], 1), embedding)
        mixed = torch.einsum("boi,bihw->bohw", self.mix(embedding).view(batch, 2 * CHANNELS, -1), features)
        clean, trust = (F.pixel_shuffle(self.head(hidden), 2) + 0.3 * mixed).chunk(2, 1)
        trust = (trust + 1.5 * (0.06 / sigma).log()).sigmoid()
        return means + free * torch.einsum("ck,bkhw->bchw", cosines, torch.lerp(0.2 * clean, residual, trust))

    def unet(self, x, embedding):
        x = self.encoder[0](self.stem(x), embedding)
        skips = []
        for down, block in zip(self.down, self.encoder[1:]):
            skips.append(x)
            x = block(down(x), embedding)
        embedding = embedding + 0.5 * self.context(x.mean((2, 3))).tanh()
        for up, block in zip(self.up[::-1], self.decoder[::-1]):
            x = block(skips.pop() + F.interpolate(up(x), scale_factor=2), embedding)
        return x, embedding


def orthogonalize(x):
    x = x / (x.norm() + 1e-9)
    for _ in range(4):
        gram = x @ x.T
        x = 3.4445 * x + (-4.775 * gram + 2.0315 * gram @ gram) @ x
    return x


def train(network, loss):
    """Returns the losses, the first gradient, and the changes of the weights and of their average."""
    weights = dict(network.named_parameters())
    initial = {name: weight.detach().clone() for name, weight in weights.items()}
    average = {name: weight.clone() for name, weight in initial.items()}
    momentum = {name: torch.zeros_like(weight) for name, weight in weights.items()
                if weight.dim() == 4 and name != "head.weight"}
    adam = torch.optim.Adam([weight for name, weight in weights.items() if name not in momentum], betas=(0.9, 0.99))
    results, losses = {}, []
    for step in range(STEPS):
        network.zero_grad()
        value = loss()
        value.backward()
        losses.append(value.item())
        if step == 0:
            results.update({"gradient." + name: weight.grad.clone() for name, weight in weights.items()})
        nn.utils.clip_grad_norm_(network.parameters(), 1)
        schedule = min(1, (step + 1) / 30, 1.5 * (1 - progress(step)))
        adam.param_groups[0]["lr"] = 2e-3 * schedule
        adam.step()
        with torch.no_grad():
            for name, velocity in momentum.items():
                gradient = weights[name].grad
                direction = gradient.lerp(velocity.lerp_(gradient, 0.1), 0.9)
                weights[name] *= 1 - 0.03 * 0.01 * schedule
                weights[name] -= 0.01 * schedule * orthogonalize(direction.flatten(1)).view_as(direction)
            for name, weight in weights.items():
                average[name].lerp_(weight, max(0.02, 1 / (1 + step / 8)))
    results.update({"change." + name: weights[name].detach() - initial[name] for name in weights})
    results.update({"average." + name: average[name] - initial[name] for name in weights})
    return {"losses": torch.tensor(losses), **{name: tensor.flatten()[::STRIDE] for name, tensor in results.items()}}


def progress(step):
    """Runs ahead of the steps, so that the last one lies in the schedule's decay."""
    return 0.24 * step


@torch.no_grad()
def sample(denoise, means):
    levels = torch.linspace(6 ** (1 / 7), 0.025 ** (1 / 7), LEVELS) ** 7
    steps = (levels[:-1] / levels[1:]).log()
    x = means + levels[0] * uniform(3, 0, *SHAPE)
    previous = None
    for k, step in enumerate(steps):
        denoised = denoise(x, levels[k].expand(len(x), 1, 1, 1)).clamp(-1, 1)
        estimate = denoised if k == 0 else denoised + (denoised - previous) * step / steps[k - 1] / 2
        kept = (-2 * step).exp()
        x = estimate + kept * (x - estimate) + levels[k + 1] * (1 - kept).sqrt() * uniform(3, k + 1, *SHAPE)
        previous = denoised
    return denoise(x, levels[-1].expand(len(x), 1, 1, 1)).clamp(-1, 1)


def main():
    network = Denoiser()
    with torch.no_grad():
        for stream, (_, weight) in enumerate(sorted(network.named_parameters())):
            weight.copy_(0.06 * uniform(1, stream, *weight.shape))
    classes = ((uniform(2, 0, SHAPE[0], *SHAPE[2:]) + 1) ** 2 * 0.75).floor().long()
    masks = F.one_hot(classes, CLASSES).permute(0, 3, 1, 2).float()
    means = torch.einsum("bkhw,kc->bchw", masks, torch.tensor([[-1, -1, -1], [0.3, -0.2, 0.1], [0.3, -0.2, 0.1]]))
    clean = uniform(2, 1, *SHAPE)
    sigma = torch.tensor([0.08, 1.5]).view(-1, 1, 1, 1)
    noisy = clean + sigma * uniform(2, 2, *SHAPE)
    frequencies = torch.bincount(classes.flatten()) / classes.numel()
    class_weights = (frequencies + 3e-3) ** -0.4
    class_weights /= (class_weights * frequencies).sum()
    weights = F.avg_pool2d(class_weights[classes][:, None], 3, 1, 1) * (1 / sigma ** 2 + 6.25)

    def denoise(x, level):
        return network(x, level, masks, uniform(2, 3, SHAPE[0], 3, *SHAPE[2:]), torch.tensor([1, 0]), means)

    tensors = {"output": denoise(noisy, sigma).detach(), "sample": sample(denoise, means)}
    tensors.update(train(network, lambda: (weights * (denoise(noisy, sigma) - clean).square()).mean()))
    safetensors_file.write(os.path.join(TARGET, "denoiser.safetensors"), {n: t.numpy() for n, t in tensors.items()})


if __name__ == "__main__":
    main()
