"""Gets real cases from `asyndgan convert`, which knows every layout, format and split that `train` does."""

import subprocess
from collections.abc import Sequence
from pathlib import Path

from cases import DataSet, InputError, is_converted

LAUNCHER = Path(__file__).resolve().parents[2] / "asyndgan"


def converted(folders: Sequence[Path], out: Path, options: Sequence[str] = ()) -> DataSet:
    """Converts the cases of a run or of sites, unless `out` already has them."""
    if not is_converted(out):
        command = [str(LAUNCHER), "convert", *(f"--data={folder}" for folder in folders), *options, f"--out={out}"]
        try:
            subprocess.run(command, check=True)
        except subprocess.CalledProcessError as error:
            raise InputError("The real cases could not be converted, for the reason above.") from error
        except OSError as error:
            raise InputError(f"{LAUNCHER} cannot be started: {error.strerror}. Keep infra/monai in AsynDGAN's folder.") from error
    return DataSet(out)
