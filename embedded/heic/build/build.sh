#!/usr/bin/env bash
# Builds ../heif.wasm.gz and ../avif.wasm.gz from unpatched sources, with the clang that comes with zig.
# It needs CMake, Ninja, Perl and pip. FOLDER holds the archives in sources.sha256, and receives the intermediate files.
#
#   embedded/heic/build/build.sh FOLDER
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
cd "${1:?usage: build.sh FOLDER}"
work=$PWD
sha256sum --check --quiet "$here/sources.sha256"
while read -r _ archive; do
	name=${archive%%_*} levels=1
	[[ $archive != libaom-sys-* ]] || name=aom levels=2
	[ -d "$name" ] || { mkdir "$name" && tar -xf "$archive" -C "$name" --strip-components=$levels; }
done <"$here/sources.sha256"
[ -d zig ] || pip install -q --target zig ziglang==0.17.1
export ZIG_GLOBAL_CACHE_DIR=$work/cache ZIG_LOCAL_CACHE_DIR=$work/cache

# wrap NAME [FLAG...] writes a script that runs this tool of zig, because CMake expects programs.
wrap() {
	printf '#!/usr/bin/env bash\nexec %s "$@"\n' "$(printf '%q ' "$work/zig/ziglang/zig" "$@")" >"zig-$1"
	chmod +x "zig-$1"
}
flags=(-target wasm32-wasi -mcpu=generic+bulk_memory+nontrapping_fptoint+sign_ext -g0 -w -fno-stack-protector
	-D_WASI_EMULATED_SIGNAL "-ffile-prefix-map=$work=/src" "-I$here/include")
wrap cc "${flags[@]}"
wrap c++ "${flags[@]}" -fexceptions -include "$here/include/single_thread.h"
wrap ar
wrap ranlib

# build FOLDER TARGET OPTIMISATION [OPTION...] builds a static library in out/FOLDER.
build() {
	cmake -S "$1" -B "out/$1" -G Ninja --log-level=WARNING -DCMAKE_SYSTEM_NAME=Generic -DCMAKE_SYSTEM_PROCESSOR=wasm32 \
		-DCMAKE_C_COMPILER="$work/zig-cc" -DCMAKE_CXX_COMPILER="$work/zig-c++" -DCMAKE_AR="$work/zig-ar" -DCMAKE_RANLIB="$work/zig-ranlib" \
		-DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY -DBUILD_SHARED_LIBS=0 -DCMAKE_BUILD_TYPE=Release \
		-DCMAKE_{C,CXX}_FLAGS_RELEASE="$3 -DNDEBUG" "${@:4}"
	cmake --build "out/$1" --target "$2" -- -k 0
}
# The stack comes first, so that its overflow traps. The word that stops a module is at its far end.
link=(-O2 -s -mexec-model=reactor '-Wl,--export=malloc,-z,stack-size=1048576')

build libde265 de265 -O2 -DENABLE_{SDL,SIMD,DECODER}=0
cp -p out/libde265/libde265/de265-version.h libde265/libde265/
build libheif heif -Os -DCMAKE_UNITY_BUILD=1 -DCMAKE_UNITY_BUILD_BATCH_SIZE=16 -DCMAKE_PROJECT_INCLUDE="$here/unity.cmake" \
	-DWITH_{X265,X264,OpenH264_DECODER,AOM_DECODER,AOM_ENCODER,LIBSHARPYUV,EXAMPLES,GDK_PIXBUF}=0 -DBUILD_{TESTING,DOCUMENTATION}=0 \
	-DENABLE_{PLUGIN_LOADING,MULTITHREADING_SUPPORT}=0 -DLIBDE265_INCLUDE_DIR="$work/libde265" -DLIBDE265_LIBRARY="$work/out/libde265/libde265/libde265.a"
./zig-cc -std=c23 "${link[@]}" -Ilibheif/libheif/api -Iout/libheif "$here/heif.c" out/libheif/libheif/libheif.a out/libde265/libde265/libde265.a -lc++ -o heif.wasm

build aom aom -Os -DAOM_TARGET_CPU=generic -DENABLE_{DOCS,EXAMPLES,TESTS,TOOLS}=0 -DCONFIG_{AV1_ENCODER,MULTITHREAD,RUNTIME_CPU_DETECT,WEBM_IO,LIBYUV}=0
# The CMake file of libyuv requires shared libraries.
mkdir -p out/libyuv
for name in convert convert_argb convert_from_argb cpu_id planar_functions row_common scale scale_any scale_common scale_uv; do
	./zig-c++ -Os -DNDEBUG -Ilibyuv/include -c "libyuv/source/$name.cc" -o "out/libyuv/$name.o"
done
./zig-ar rc out/libyuv/libyuv.a out/libyuv/*.o
build libavif avif -Os -DAVIF_CODEC_AOM=SYSTEM -DAVIF_CODEC_AOM_ENCODE=0 -DAOM_INCLUDE_DIR="$work/aom" -DAOM_LIBRARY="$work/out/aom/libaom.a" \
	-DLIBYUV_INCLUDE_DIR="$work/libyuv/include" -DLIBYUV_LIBRARY="$work/out/libyuv/libyuv.a"
./zig-cc -std=c23 "${link[@]}" -Ilibavif/include "$here/avif.c" out/libavif/libavif_internal.a out/libyuv/libyuv.a out/aom/libaom.a -o avif.wasm

cd "$here/.."
go run ./build/pack "$work/heif.wasm" "$work/avif.wasm"
sha256sum heif.wasm.gz avif.wasm.gz
