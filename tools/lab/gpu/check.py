#!/usr/bin/env python3
"""Checks and times the torch engine on this machine, and prints one JSON object. run.sh starts it; see there.

The checks share BUDGET seconds (470). A check that fails or runs out of time reports the reason as its result,
and the exit status is then 1. TRAINING has the flags of the run; SETTING and JMH configure the benchmark.
"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
DEVICE = os.environ.get("DEVICE", "cuda")
ON_GPU = DEVICE == "cuda"
END = time.monotonic() + float(os.environ.get("BUDGET", "470"))
SETTING = os.environ.get("SETTING", "C")
TRAINING = os.environ.get(
    "TRAINING",
    "--preset large --image-size 256 --steps 80 --draft-unchecked --draft-site-steps 40 --generator-samples 64 --segmentation-steps 40").split()
JMH = os.environ.get("JMH", "").split()
OUT = Path(tempfile.mkdtemp(prefix="asyndgan-gpu-"))


def say(*words):
    print(f"{END - time.monotonic():4.0f} s left:", *words, file=sys.stderr, flush=True)


def java_options():
    cuda = [f"-Dasyndgan.engine.libtorch-cuda={HERE}/native/libtorch_cuda.so"] if ON_GPU else []
    return cuda + [
        "-Dorg.bytedeco.javacpp.maxPhysicalBytes=0", "-Dorg.bytedeco.javacpp.nopointergc=true",
        f"-Dorg.bytedeco.javacpp.cachedir={OUT}/javacpp", f"-Djava.library.path={HERE}/native",
        "-Dasyndgan.engine.backend=torch", f"-Dasyndgan.engine.device={DEVICE}"]


def start(program, *arguments):
    """Starts a packed Java program. Returns a function that waits for it and returns its output."""
    command = [f"{HERE}/jre/bin/java", "-Xmx8g", "-XX:+UseSerialGC", f"-Dorg.asyndgan.home={OUT}",
               "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
               *java_options(), "-cp", f"{HERE}/tests:{HERE}/lib/engine/*", program, *arguments]
    return begin(command)


def begin(command):
    log = open(OUT / "log", "a")
    process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True, cwd=OUT,
                               start_new_session=True)

    def result():
        try:
            output, _ = process.communicate(timeout=max(1, END - time.monotonic()))
        except subprocess.TimeoutExpired:
            os.killpg(process.pid, 9)
            process.wait()
            raise RuntimeError("no time left") from None
        log.close()
        if process.returncode:
            raise RuntimeError(f"exit code {process.returncode}: {tail(output)}")
        return output
    return result


def tail(output):
    """The last error line of a failed program, from its output or the log."""
    lines = [line for text in ((OUT / "log").read_text(errors="replace"), output) for line in text.splitlines() if line]
    reasons = [line for line in lines if re.search(r"ADG-\d|Exception|Error", line)]
    return (reasons or lines or ["no output"])[-1]


def last_line(output):
    return output.strip().splitlines()[-1]


def gpu(what):
    """Queries nvidia-smi about the first GPU; empty without one."""
    if not shutil.which("nvidia-smi"):
        return ""
    seen = subprocess.run(["nvidia-smi", f"--query-gpu={what}", "--format=csv,noheader,nounits"], capture_output=True, text=True)
    return seen.stdout.strip().partition("\n")[0]


class Memory:
    """Peak memory in MiB, sampled every second: of the GPU, or of the host with DEVICE=cpu."""

    def __init__(self):
        self.most, self.before = 0, self.used()
        threading.Thread(target=self.watch, daemon=True).start()

    @staticmethod
    def used():
        if ON_GPU:
            return int((gpu("memory.used") or "0").split()[0])
        lines = dict(line.split(":") for line in Path("/proc/meminfo").read_text().splitlines())
        return (int(lines["MemTotal"].split()[0]) - int(lines["MemAvailable"].split()[0])) // 1024

    def watch(self):
        while True:
            self.most = max(self.most, self.used())
            time.sleep(1)

    def peak(self):
        """The peak since the last call."""
        most, self.most = self.most, 0
        return {"before": self.before, "peak": most}


def same_bits():
    """Fifty steps of three networks, in two processes at the same time."""
    runs = [start("org.asyndgan.nn.network.TrainingRun") for _ in range(2)]
    found = [last_line(run()) for run in runs]
    if found[0] != found[1]:
        raise RuntimeError(f"the hashes differ: {found}")
    return {"hash": found[0]}


def host_memory():
    before, after = last_line(start("org.asyndgan.nn.network.SteadyRun", "100", "900")()).split()
    return {"KiB after 100 steps": int(before), "after 1000": int(after)}


def compute():
    """The time of one step of each network, in milliseconds."""
    table = OUT / "steps.json"
    said = start("org.openjdk.jmh.Main", "NetworkBenchmark.engine", "-p", f"setting={SETTING}", "-foe", "true", *JMH,
                 "-p", "network=GENERATOR,DISCRIMINATOR,UNET,DENOISER,SAMPLER,RESNET,PATCH_GAN", "-rf", "json", "-rff", str(table))()
    return {"engine": re.search(r"libtorch \d.*", said)[0], "ms": {
        result["params"]["network"]: round(result["primaryMetric"]["score"], 3) for result in json.loads(table.read_text())}}


def end_to_end():
    """Generator, four sites and segmentation trainer share the device; then the run is replayed."""
    if not (HERE / "registry").exists():
        raise RuntimeError("the part for training is not here")
    environment = " ".join(java_options())
    command = ["env", f"JAVA_HOME={HERE}/jre", f"JDK_JAVA_OPTIONS={environment}", f"{HERE}/asyndgan", "--engine", "torch",
               "--device", DEVICE]
    where = ["--runs", str(OUT / "runs")]
    began = time.monotonic()
    trained = begin([*command, "train", "--run", "gpu", "--data", str(HERE / "samples"), *where, "--no-baselines", "--accept=all", *TRAINING])()
    seconds = time.monotonic() - began
    say("replay")
    replayed = begin([*command, "replay", "gpu", *where])()
    return {"seconds": round(seconds), "output": trained.strip().splitlines()[-15:], "replay": last_line(replayed)}


def main():
    results = {"device": DEVICE}
    if ON_GPU:
        results["gpu"] = gpu("name,driver_version,memory.total")
    memory = Memory()
    checks = [("same bits", same_bits), ("host memory", host_memory), ("steps", compute), ("train and replay", end_to_end)]
    for name, check in checks:
        say(name)
        began = time.monotonic()
        try:
            if began > END - 5:
                raise RuntimeError("no time left")
            results[name] = check()
        except Exception as failed:  # one failure must not hide what the others find
            results[name] = {"failed": str(failed)}
        results.setdefault("seconds", {})[name] = round(time.monotonic() - began, 1)
        results.setdefault("memory, MiB", {})[name] = memory.peak()
    say(f"done; logs are in {OUT}")
    print(json.dumps(results, indent=1))
    sys.exit(any("failed" in results[name] for name, _ in checks))


main()
