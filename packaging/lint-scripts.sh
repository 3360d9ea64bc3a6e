#!/usr/bin/env bash
# Lints the JavaScript, Python and shell files that were added after a commit, and type-checks such Python
# source: packaging/lint-scripts.sh CACHE COMMIT
#
# A linter is installed into CACHE when there is a file for it.
set -euo pipefail
cache=$(realpath -m "${1:?}") since=${2:?}
eslint=(eslint@10.17.0 @eslint/js@10.0.1 globals@17.16.0)
python=(ruff==0.17.9 mypy==2.5.0)
python_version=$(<.python-version)
# These files run with /usr/bin/python3, for which Debian's python3-* libraries are built.
debian_python='per-file-target-version = {"lab/{papers/*,searchable/*,stacks/*,llm/launch}.py" = "py311"}'

if ! git rev-parse --quiet --verify "$since^{commit}" >/dev/null; then
	echo "lint: this clone lacks commit $since, so new files cannot be found. Run: git fetch --unshallow" >&2
	exit 1
fi
added=$(git diff --name-only --find-renames -l0 --diff-filter=A "$since" && git ls-files --others --exclude-standard)
mapfile -t js < <(grep -E '\.m?js$' <<<"$added" || true)
mapfile -t py < <(grep -E '\.py$' <<<"$added" || true)
mapfile -t typed < <(grep -E '\.py$' <<<"$added" | grep -Ev '(^|/)testdata/|(^|/)test_[^/]*$|_test\.py$' || true)
mapfile -t sh < <(grep -E '\.sh$' <<<"$added" || true)

status=0
if ((${#js[@]})); then
	dir=$cache/${eslint[0]}
	[ -x "$dir/node_modules/.bin/eslint" ] || npm install --prefix "$dir" --no-audit --no-fund --loglevel=error --save-exact "${eslint[@]}"
	NODE_PATH=$dir/node_modules "$dir/node_modules/.bin/eslint" --config packaging/eslint.config.cjs "${js[@]}" || status=1
fi
if ((${#py[@]})); then
	dir=$cache/${python[0]}-${python[1]}
	[ -x "$dir/bin/mypy" ] || { python3 -m venv "$dir" && "$dir/bin/python" -m pip install --quiet "${python[@]}"; }
	"$dir/bin/ruff" check --no-cache --target-version "py${python_version/./}" --config "$debian_python" "${py[@]}" || status=1
	if ((${#typed[@]})); then
		"$dir/bin/python" -m mypy --strict --python-version "$python_version" --follow-imports=silent --ignore-missing-imports --cache-dir "$dir/cache" "${typed[@]}" || status=1
	fi
fi
if ((${#sh[@]})); then
	shellcheck "${sh[@]}" || status=1
fi
exit $status
