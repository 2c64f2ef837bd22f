#!/usr/bin/env bash
# Checks and times the torch engine on an NVIDIA GPU. It has not run on a GPU yet; see docs/gpu.md.
#
#   tools/lab/gpu/run.sh pack FOLDER           in a clone: builds with profile torch-gpu and packs it with a Java runtime
#   tools/lab/gpu/run.sh parts FOLDER [SIZE]   compresses the folder into files of at most SIZE (58M); only the training
#                                          check needs FOLDER.train-*, all checks need FOLDER.engine-*
#   FOLDER/run.sh check                    on the GPU machine: runs all checks within 8 minutes, prints one JSON object
#   tools/lab/gpu/run.sh pretend FOLDER        without a GPU: packs, and runs tiny checks on the device of pretend_cuda.cpp
#
# The machine needs glibc 2.35, a driver for CUDA 13, and PyTorch for CUDA 13, which supplies CUDA and cuDNN.
# DEVICE=cpu packs and checks for a CPU. ARCHITECTURES selects the GPU code to pack: 90 (H100, H200) by default, or "all".
# check.py has more variables.
set -euo pipefail

here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
readonly here device=${DEVICE:-cuda} architectures=${ARCHITECTURES:-90}

say() { printf '%s\n' "$*" >&2; }

# Unpacks and strips the native libraries once, for all processes.
pack_natives() { # FOLDER JAR...
  local native=$1/native jar library
  shift
  mkdir -p "$native"
  for jar in "$@"; do
    unzip -qojd "$native" "$jar" '*.so*'
  done
  # Unused: LAPACK for Java and distributed training.
  rm -f "$native"/libjniopenblas_full.so "$native"/libjnitorch_gloo.so "$native"/libjnitorch_nccl.so
  ln -s libopenblas.so.0 "$native/libopenblas_nolapack.so.0"
  strip --strip-unneeded "$native"/*.so* 2>/dev/null || true
  library=$native/libtorch_cuda.so
  if [[ -f "$library" && "$architectures" != all ]]; then
    python3 "$here/keep_arch.py" "$library" "$library.kept" "$architectures"
    mv "$library.kept" "$library"
  fi
}

place() { # JAR SUBFOLDER: copies a jar and adds it to the class path, once
  local name=$2${1##*/}
  [[ -f "$folder/lib/$name" ]] || { cp "$1" "$folder/lib/$name" && names+=("lib/$name"); }
}

pack() {
  local folder=$1 home build=-torch-gpu jar natives=() names=()
  home=$(cd -- "$here/../../.." && pwd)
  [[ "$device" == cuda ]] || build=-torch
  "$home/asyndgan" --engine torch --device "$device" bench --help >/dev/null
  # The programs that check determinism and memory are tests of nn.
  [[ -d "$home/libs/nn/target/test-classes" ]] || (cd "$home" && ./mvnw -q -B -ntp -pl libs/nn -am test-compile)
  rm -rf "$folder"
  mkdir -p "$folder/lib/engine" "$folder/samples"
  cp -r "$home/libs/nn/target/test-classes" "$folder/tests"
  cp -r "$home"/samples/nuclei/*/ "$folder/samples/"
  cp -r "$home/libs/local-stack/target/registry" "$folder/registry"
  cp "$home/asyndgan" "$here/run.sh" "$here/check.py" "$folder/"
  for jar in "$(ls -t "$home"/tools/lab/target/lab-*.jar | sed -n 1p)" \
    $(tr ':' ' ' <"$home/tools/lab/target/class-path$build"); do
    case "$jar" in
      */nd4j-native-*-linux-* | */nd4j-native-*-macosx-*) ;; # ND4J's natives are not loaded
      */cuda-*-linux-*) ;; # CUDA's Java bindings are not used
      */pytorch-*-linux-* | */openblas-*-linux-* | */javacpp-*-linux-*) natives+=("$jar") ;;
      */nn-* | */base-* | */lab-* | */imaging-* | */protocol-* | */networks-* | */jmh-* | */jopt-simple-* | */commons-math3-* | */jackson-* | */nd4j-* | */dnnl-* | */javacpp-* | */openblas-* | */pytorch-* | */cuda-* | */slf4j-*)
        place "$jar" engine/
        ;;
      *) place "$jar" '' ;;
    esac
  done
  (IFS=: && printf '%s' "${names[*]}") >"$folder/lib/class-path"
  pack_natives "$folder" "${natives[@]}"
  "$(dirname -- "$(readlink -f -- "$(command -v javac)")")/jlink" --output "$folder/jre" --strip-debug --no-header-files --no-man-pages \
    --add-modules java.se,jdk.management,jdk.unsupported,jdk.zipfs
  say "Packed $(du -sh "$folder" | cut -f1) in $folder."
}

parts() {
  local folder=$1 size=$2 name training
  name=$(basename -- "$folder")
  rm -f "$folder".engine-* "$folder".train-*
  (
    cd -- "$(dirname -- "$folder")"
    training=("$name"/registry "$name"/samples "$name"/asyndgan "$name"/lib/class-path "$name"/lib/*.jar)
    tar -c "${training[@]/#/--exclude=}" "$name" | xz -T0 | split -b "$size" - "$name.engine-"
    tar -c "${training[@]}" | xz -T0 | split -b "$size" - "$name.train-"
    ls -l "$name".engine-* "$name".train-* >&2
  )
  say "On the machine: cat $name.engine-* | tar xJ, and the same with $name.train-*."
}

# Prints the CUDA library folders of a PyTorch environment, if any.
cuda_libraries() {
  python3 -c 'import nvidia, glob; print(":".join(glob.glob(list(nvidia.__path__)[0] + "/*/lib")))' 2>/dev/null || true
}

check() {
  export OMP_NUM_THREADS=${OMP_NUM_THREADS:-1} OMP_WAIT_POLICY=PASSIVE CUBLAS_WORKSPACE_CONFIG=:4096:8
  export LD_LIBRARY_PATH=$here/native:$(cuda_libraries):${LD_LIBRARY_PATH:-}
  exec python3 "$here/check.py"
}

pretend() {
  local folder native version tool
  for tool in g++ micromamba python3 unzip; do
    command -v "$tool" >/dev/null || { say "The pretend CUDA device needs $tool; install it."; exit 69; }
  done
  folder=$(realpath -m -- "$1")
  native=$folder/native
  DEVICE=cpu "$here/run.sh" pack "$folder"
  # The jars have no C++ headers.
  version=$(sed -n 's/.*<pytorch.version>\([0-9.]*\)-.*/\1/p' "$here/../../../pom.xml")
  micromamba create -q -y -p "$folder/libtorch" -c conda-forge --no-deps "libtorch=$version=cpu_generic*" >&2
  g++ -std=c++17 -shared -fPIC -I"$folder/libtorch/include" "$here/pretend_cuda.cpp" -o "$native/libtorch_cuda.so" \
    -L"$native" -ltorch_cpu -lc10
  LD_LIBRARY_PATH=$native python3 -c 'import ctypes; assert ctypes.CDLL("libtorch_cuda.so").rejectsMixedDevices()'
  # The images are larger than the drafts, so that the refiner enlarges them.
  export TRAINING='--image-size 72 --steps 16 --draft-unchecked --draft-site-steps 4
    --generator-samples 16 --segmentation-steps 6'
  DEVICE=cuda BUDGET=3600 SETTING=DEFAULT JMH='-f 0 -wi 0 -i 1' "$folder/run.sh" check | tee "$folder/results.json"
  grep -q 'cuDNN 91200' "$folder/results.json" || { say "The engine does not name the cuDNN that it has loaded."; exit 1; }
}

case "${1:-}" in
  pack) pack "${2:?run.sh pack FOLDER}" ;;
  parts) parts "${2:?run.sh parts FOLDER [SIZE]}" "${3:-58M}" ;;
  check) check ;;
  pretend) pretend "${2:?run.sh pretend FOLDER}" ;;
  *) say "Usage: tools/lab/gpu/run.sh pack|pretend FOLDER, tools/lab/gpu/run.sh parts FOLDER, FOLDER/run.sh check"; exit 2 ;;
esac
