# Shared by run and release: installs packages, starts Docker and chooses the images.

logs=$(mktemp -d "${TMPDIR:-/tmp}/asyndgan-ci.XXXXXX")

step() { printf '\n[%d:%02d] %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"; }

is_root_on_debian() { [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; }

install() {
    is_root_on_debian || return
    (apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$@") >>"$logs/apt.log" 2>&1
}

install_browser() {
    local missing=()
    command -v node >/dev/null || missing+=(nodejs npm)
    command -v chromium >/dev/null || missing+=(chromium)
    [ ${#missing[@]} -eq 0 ] || install "${missing[@]}" \
        || echo "SKIPPED: the tests that need ${missing[*]}, which could not be installed"
}

install_pytorch() {
    /usr/bin/python3 -c 'import torch, nibabel, PIL' 2>/dev/null || install python3-torch python3-nibabel python3-pil \
        || { echo "SKIPPED: the tests that need PyTorch and nibabel, which could not be installed"; return 1; }
}

install_dicom_tools() {
    { command -v plastimatch && command -v dciodvfy; } >/dev/null || install plastimatch dicom3tools \
        || echo "SKIPPED: the tests that need plastimatch and dciodvfy, which could not be installed"
}

# Sets MONAI_PYTHON, unless it is set, to an environment that also has ruff and mypy.
export MONAI_PYTHON=${MONAI_PYTHON:-$logs/monai/bin/python}
install_monai() {
    [ -x "$MONAI_PYTHON" ] \
        || micromamba create -y -q -p "$logs/monai" -c conda-forge python=3.12 monai pytorch-cpu nibabel pillow ruff mypy >>"$logs/monai.log" 2>&1 \
        || { echo "SKIPPED: the tests that need MONAI, which could not be installed"; return 1; }
}

check_python() {
    [ -x "$MONAI_PYTHON" ] || return 0
    local folder
    for folder in infra/monai tools/lab/peer; do
        (cd "$folder" && "$MONAI_PYTHON" -m ruff check --no-cache && "$MONAI_PYTHON" -m ruff format --check --no-cache \
            && "$MONAI_PYTHON" -m mypy --cache-dir "$logs/mypy") || return
    done
    (cd infra/monai && "$MONAI_PYTHON" -m unittest)
}

has_docker() { docker info >/dev/null 2>&1; }

start_docker() {
    has_docker && return
    is_root_on_debian || return
    command -v dockerd >/dev/null || install docker.io || return
    dockerd >"$logs/dockerd.log" 2>&1 &
    echo $! >"$logs/dockerd.pid"
    for _ in $(seq 120); do
        has_docker && return
        kill -0 "$(cat "$logs/dockerd.pid")" 2>/dev/null || return
        sleep 1
    done
    return 1
}

# Stops the Docker daemon only if start_docker has started it.
stop_docker() {
    [ ! -s "$logs/dockerd.pid" ] || kill "$(cat "$logs/dockerd.pid")" 2>/dev/null || true
}
trap stop_docker EXIT

# Does everything for the containers that needs no jars, so it can run beside Maven.
prepare_containers() {
    start_docker && is_root_on_debian || return
    docker compose version >/dev/null 2>&1 || command -v docker-compose >/dev/null || install docker-compose || true
    command -v debootstrap >/dev/null || install debootstrap || return
    infra/stand-in/build --before-the-jars >>"$logs/stand-in.log" 2>&1
}

# Builds the stand-in images from the jars, and makes the tests use them.
use_stand_ins() {
    has_docker && is_root_on_debian && infra/stand-in/build >>"$logs/stand-in.log" 2>&1 || return
    set -a
    . infra/stand-in/images.env
    WORKER_IMAGE=asyndgan/worker:local
    TESTCONTAINERS_RYUK_DISABLED=true
    TESTCONTAINERS_CHECKS_DISABLE=true
    TESTCONTAINERS_TINYIMAGE_CONTAINER_IMAGE=asyndgan/stand-in-base:1
    set +a
}

has_public_images() { docker pull -q hello-world >/dev/null 2>&1; }
