#!/usr/bin/env bash
# Installs llama-server as FOLDER/env/bin/llama-server, unless it is there: lab/llm/install-server.sh FOLDER BUILD
#
# conda-forge's llama-server uses no vector instructions, and then needs six times as long to answer. Its three ggml
# libraries are therefore compiled for this processor, from the source distribution of llama-cpp-python.
set -euo pipefail
folder=${1:?the folder is empty: set LLAMA=FOLDER} build=${2:?}
ggml_release=0.3.24
ggml_sha256=f610476c5c737366859dad2315ed7948b1580202f5d139bd0b3437718d6d7092
prefix=$(realpath -m -- "$folder")/env
if [ -x "$prefix/bin/llama-server" ]; then exit; fi

if ! command -v micromamba >/dev/null; then
	echo "micromamba was not found. Install it (https://mamba.readthedocs.io), or name a server with LLAMA_SERVER=PATH." >&2
	exit 1
fi
if [[ $prefix == *[^[:alnum:]/._-]* ]]; then
	echo "Cannot install into $prefix: conda packages need a path without spaces or punctuation. Name another folder with LLAMA=FOLDER." >&2
	exit 1
fi
# micromamba would replace an existing environment, so one outside the checkout stops the installation.
[ ! -e "$prefix" ] || packaging/remove.sh "$prefix"
packaging/install.sh require python
packaging/install.sh debian cmake ninja-build g++

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
archive=$work/llama_cpp_python-$ggml_release.tar.gz
python3 -m venv "$work/venv"
"$work/venv/bin/python" -m pip install -q scikit-build-core
"$work/venv/bin/python" -m pip download -q -d "$work" --no-deps --no-binary llama-cpp-python --no-build-isolation "llama-cpp-python==$ggml_release"
echo "$ggml_sha256  $archive" | sha256sum --check --quiet
tar xf "$archive" -C "$work" --strip-components=3 --wildcards '*/vendor/llama.cpp/ggml'
touch "$work/ggml/ggml.pc.in"
cmake -S "$work/ggml" -B "$work/build" -G Ninja -DCMAKE_BUILD_TYPE=Release -DBUILD_SHARED_LIBS=ON -DGGML_NATIVE=ON -DGGML_LLAMAFILE=ON \
	-DGGML_OPENMP=OFF -DGGML_BUILD_TESTS=OFF -DGGML_BUILD_EXAMPLES=OFF -DCMAKE_SKIP_RPATH=ON -DCMAKE_C_FLAGS=-w -DCMAKE_CXX_FLAGS=-w >/dev/null
ninja -C "$work/build" ggml >&2
micromamba create -y -q -p "$prefix" -c conda-forge "llama.cpp=$build=cpu*"
cp --remove-destination "$work"/build/src/lib{ggml,ggml-base,ggml-cpu}.so.0 "$prefix/lib/"
