#!/bin/sh
# Builds ../zxing.wasm from the source of zxing-cpp with the clang that comes
# with zig, both from PyPI by pinned version. Takes some minutes and 2 GB.
#
#   embedded/zxing/build/build.sh [scratch folder]
set -e
here=$(cd "$(dirname "$0")" && pwd)
work=${1:-$(mktemp -d)}
zxing=3.2.3 zig=0.17.1
mkdir -p "$work"
cd "$work"
work=$PWD
[ -e .recto-zxing ] || [ -z "$(ls -A)" ] || { echo "$work holds files that are not from this script: choose another folder" >&2; exit 1; }
mkdir -p .recto-zxing units passing catching
[ -d "zxing_cpp-$zxing" ] || { pip download -q --no-deps --no-binary :all: "zxing-cpp==$zxing" && tar xzf "zxing_cpp-$zxing.tar.gz"; }
[ -d zig ] || pip install -q --target zig "ziglang==$zig"
core=$work/zxing_cpp-$zxing/core/src lib=$work/zig/ziglang/lib zig=$work/zig/ziglang/zig
export ZIG_GLOBAL_CACHE_DIR="$work/cache" ZIG_LOCAL_CACHE_DIR="$work/cache"

flags="-ffile-prefix-map=$work=/src -target wasm32-wasi -O2 -g0 -fno-stack-protector
 -mcpu=generic+exception_handling+simd128+bulk_memory+nontrapping_fptoint+sign_ext+mutable_globals+reference_types+multivalue"

# zxing-cpp throws when a code turns out not to be one, and catches that in a
# handful of files. Those get exceptions as the final WebAssembly standard has them
# (exnref): wazero runs no other kind. Entering a function that has something to
# catch or to clean up is dear there, three quarters of all time when every function
# may. So in all other files an exception passes through: what its functions hold
# is not released, and goes with the instance at the end of the reading.
catching="-fwasm-exceptions -fexceptions -mexception-handling -mllvm -wasm-enable-eh -mllvm -wasm-use-legacy-eh=false"
passing="-fexceptions -fcxx-exceptions"
abi="-std=c++23 -D_LIBCXXABI_BUILDING_LIBRARY -D_LIBCPP_BUILDING_LIBRARY -D_LIBCXXABI_HAS_NO_THREADS
 -I$lib/libcxxabi/include -I$lib/libcxxabi/src -I$lib/libcxx/src -I$lib/libcxx/include"

# compile FILE KIND FLAGS compiles one file to the folder KIND, unless that is done.
compile() {
	o=$2/$(basename "$1" .cpp).o
	test -f "$o" || "$zig" c++ $flags $3 -std=c++23 -DZXING_INTERNAL -I"$here" -I"$core" -c "$1" -o "$o"
}
find "$core" -name '*.cpp' ! -name '*Write*' ! -name '*Encoder*' ! -name ZXingC.cpp ! -name BitMatrixIO.cpp | sort > files.txt
xargs grep -lE 'catch \(|<sstream>' < files.txt > catching.txt # streams catch within their headers
# The files of a folder are compiled as one, in a third of the time; but PDFReader.cpp
# and those of the linear codes use the same names for different things.
rm -f units/*
for f in $(grep -vxFf catching.txt files.txt); do
	case $f in
	*/oned/* | */PDFReader.cpp) unit=$(basename "$f") ;;
	*) unit=$(basename "$(dirname "$f")").cpp ;;
	esac
	echo "#include \"$f\"" >> "units/$unit"
done
for f in units/*.cpp; do compile "$f" passing "$passing"; done
for f in $(cat catching.txt) "$here/reader.cpp"; do compile "$f" catching "$catching"; done
"$zig" cc $flags -I"$core" -c "$core/libzueci/zueci.c" -o passing/zueci.o
for f in cxa_exception cxa_personality cxa_exception_storage; do
	"$zig" c++ $flags $catching $abi -c "$lib/libcxxabi/src/$f.cpp" -o "catching/$f.o"
done
"$zig" cc $flags $catching -D_LIBUNWIND_HIDE_SYMBOLS -D_LIBUNWIND_HAS_NO_THREADS -I"$lib/libunwind/include" -I"$lib/libunwind/src" -c "$lib/libunwind/src/Unwind-wasm.c" -o catching/unwind.o
"$zig" cc $flags $catching -c "$here/exception_tag.s" -o catching/exception_tag.o

# zig builds its C and C++ libraries when it first links.
echo 'int main() { return 0; }' > empty.cpp
"$zig" c++ $flags -mexec-model=reactor empty.cpp -o empty.wasm

# Of an inline function that both kinds of files have, the first is taken: one that
# lets exceptions pass. The exception half of libc++abi replaces its stubs: hence
# the flag.
"$zig" wasm-ld --allow-multiple-definition --gc-sections --strip-all --entry=_initialize --stack-first -z stack-size=1048576 \
	$(find cache -name crt1-reactor.o | head -1) passing/*.o catching/*.o \
	$(find cache -name 'libc++.a') $(find cache -name 'libc++abi.a') $(find cache -name libc.a) $(find cache -name libzigc.a) $(find cache -name libcompiler_rt.a) \
	-o linked.wasm
linked=$PWD/linked.wasm
(cd "$here/.." && go test -run TestFitBrakes . -linked "$linked")
sha256sum "$here/../zxing.wasm"
