"""Scores the tables that Recto, PyMuPDF and pdfplumber read from real documents.

FOLDER holds labels.jsonl, files/ID.pdf (or an image) and schemas/ID.json. Each label has:

  id, list, columns   the name of the files, the schema's list, and the properties of its rows
  pages               the first and last page to read, or null for all
  rows                the printed cells; "a||b" allows either text
  optional            rows that may be returned or not, such as totals
  decimal             the decimal separator of the cells
  merged              the columns with merged cells, which the comparison with peers ignores

Texts are compared by their letters and digits, and numbers by value. The order of rows is not scored.
Some tables are excerpts, for which Recto rightly reports missing pages. A table with no other finding counts as passed,
whether it is right or faulty, so that the excerpts still test the checks of tables.
The peers take no schema, so they are compared with Recto's Markdown, ignoring headings and surplus rows.
"""
import argparse
import collections
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unicodedata
from typing import Any, NamedTuple

EXIT_DOUBT = 3  # of recto extract

# Each peer runs in a process of its own, with its default settings.
PEERS = {
    'PyMuPDF': 'import pymupdf; tables = [t.extract() for p in pymupdf.open(path) for t in p.find_tables().tables]',
    'pdfplumber': 'import pdfplumber; tables = [t for p in pdfplumber.open(path).pages for t in p.extract_tables()]',
}

File = pathlib.Path | str
Grid = list[list[str | None]]
Value = float | str | None


class Outcome(NamedTuple):
    is_right: bool
    passes: bool


def run(*command: object, allowed: tuple[int, ...] = (0,)) -> subprocess.CompletedProcess[str]:
    done = subprocess.run([str(c) for c in command], capture_output=True, encoding='utf-8', errors='replace', check=False)
    if done.returncode not in allowed:
        sys.exit(f'{" ".join(done.args)}: exit code {done.returncode}\n{done.stderr}')
    return done


def squash(text: object) -> str:
    return ''.join(c for c in unicodedata.normalize('NFKC', str(text or '')).casefold() if c.isalnum())


class Table:
    """A labelled table, whose pages are cut out into the folder scratch."""

    def __init__(self, label: dict[str, Any], folder: pathlib.Path, scratch: pathlib.Path) -> None:
        self.label, self.name = label, label['id']
        self.schema = folder / 'schemas' / f'{self.name}.json'
        lists = json.loads(self.schema.read_text(encoding='utf-8'))['properties']
        self.numeric = [lists[label['list']]['items']['properties'][c]['type'] != 'string' for c in label['columns']]
        original = {f.stem: f for f in (folder / 'files').iterdir()}[self.name]
        self.file: File = original
        self.is_pdf, self.stem = original.suffix == '.pdf', scratch / self.name
        if label['pages']:
            first, last = label['pages']
            run('pdfseparate', '-f', first, '-l', last, self.file, f'{self.stem}.%d')
            self.file = f'{self.stem}.pdf'
            run('pdfunite', *[f'{self.stem}.{n}' for n in range(first, last + 1)], self.file)

    def render_image(self) -> str | None:
        """Returns a grey image of 200 dpi, or None unless the file is a PDF of one page."""
        if not self.is_pdf or not re.search(r'Pages:\s+1\n', run('pdfinfo', self.file).stdout):
            return None
        run('pdftoppm', '-r', 200, '-gray', '-jpeg', '-singlefile', self.file, self.stem)
        return f'{self.stem}.jpg'

    def parse_number(self, text: str | None) -> float | None:
        found = re.fullmatch(r'(-|\()?([\d.,]*\d)\)?', re.sub(r'[\s$€%]', '', text or '').replace('−', '-'))
        if not found:
            return None
        digits = found[2].replace(',' if self.label['decimal'] == '.' else '.', '').replace(',', '.')
        return float(digits) * (-1 if found[1] else 1) if digits.count('.') < 2 else None

    def matches(self, k: int, printed: str, value: Value) -> bool:
        if self.numeric[k]:
            return self.parse_number(printed) == value
        return squash(value) in map(squash, printed.split('||'))

    def is_optional(self, values: list[Value]) -> bool:
        return any(all(v is None or any(self.matches(k, c, v) for c in row) for k, v in enumerate(values))
                   for row in self.label['optional'])

    def is_right(self, data: dict[str, Any]) -> bool:
        """Reports whether data has every labelled row, and otherwise only optional rows."""
        left = [[row.get(c) for c in self.label['columns']] for row in data.get(self.label['list']) or []]
        for row in self.label['rows']:
            match = next((got for got in left if all(self.matches(k, row[k], v) for k, v in enumerate(got))), None)
            if match is None:
                return False
            left.remove(match)
        return all(map(self.is_optional, left))

    def normalise(self, k: int, text: str | None) -> Value:
        return self.parse_number(text) if self.numeric[k] and re.search(r'\d', text or '') else squash(text)

    def count_rows_in(self, grids: list[Grid]) -> int:
        """Counts the labelled rows that one of grids has in separate cells."""
        columns = [k for k, c in enumerate(self.label['columns']) if c not in self.label['merged']]
        wanted = [{k: {self.normalise(k, c) for c in row[k].split('||')} for k in columns} for row in self.label['rows']]
        for grid in grids:
            rows = [{(k, c): self.normalise(k, text) for k in columns for c, text in enumerate(row)} for row in grid]
            places = place_columns(rows, wanted)
            for row in rows:
                match = next((w for w in wanted if all(row.get((k, places.get(k, -1)), '') in w[k] for k in columns)), None)
                if match:
                    wanted.remove(match)
        return len(self.label['rows']) - len(wanted)


def place_columns(rows: list[dict[tuple[int, int], Value]], wanted: list[dict[int, set[Value]]]) -> dict[int, int]:
    """Returns, for each labelled column, the column of a grid that has most of its cells."""
    votes: collections.Counter[tuple[int, int]] = collections.Counter()
    places: dict[int, int] = {}
    for row in rows:
        hits = [[(k, c) for (k, c), form in row.items() if form in w[k] and form not in ('', None)] for w in wanted]
        votes.update(max(hits, key=lambda pairs: len({k for k, _ in pairs}), default=[]))
    for (k, c), _ in votes.most_common():
        if k not in places and c not in places.values():
            places[k] = c
    return places


def extract(recto: str, table: Table, file: File) -> Outcome:
    done = run(recto, 'extract', '--workers', 1, '--json', '--strict', '--schema', table.schema, file, allowed=(0, EXIT_DOUBT))
    result = json.loads(done.stdout.partition('\n')[0])
    codes = {finding['code'] for key in ('problems', 'doubts') for finding in result.get(key) or []}
    return Outcome(table.is_right(result.get('data') or {}), done.returncode == 0 or codes == {'pages_missing'})


def read_markdown(recto: str, file: File) -> list[Grid]:
    def clean(cell: str) -> str:
        return re.sub(r'<sup>.*?</sup>|[⁰¹²³⁴-⁹]+$', '', re.sub(r'<br>|\\', ' ', cell).strip(' *'))

    text = run(recto, 'extract', '--workers', 1, '--format', 'markdown', file).stdout
    return [[[clean(c) for c in re.split(r'(?<!\\)\|', line)[1:-1]] for line in block.splitlines()]
            for block in re.findall(r'(?m)(?:^\|.*\n?)+', text)]


def read_with_peer(code: str, file: File) -> list[Grid]:
    program = f'import json, sys; path = sys.argv[1]; {code}; print(json.dumps(tables))'
    grids: list[Grid] = json.loads(run(sys.executable, '-c', program, file).stdout.splitlines()[-1])
    return grids


def describe(outcome: Outcome) -> str:
    return f"{'right' if outcome.is_right else 'faulty'}, {'passes' if outcome.passes else 'stops'}"


def print_share(title: str, flags: list[bool]) -> None:
    share = f'{sum(flags):4} of {len(flags):<4} {sum(flags) / len(flags):4.0%}' if flags else '   not measured'
    print(f'{title:52}{share}')


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('recto')
    parser.add_argument('folder', type=pathlib.Path)
    parser.add_argument('ids', nargs='*', help='score only these tables')
    parser.add_argument('--images', action='store_true', help='also read the right PDFs of one page as images of 200 dpi')
    parser.add_argument('--no-peers', action='store_true', help='skip the comparison with the peers')
    args = parser.parse_intermixed_args()
    with open(args.folder / 'labels.jsonl', encoding='utf-8') as file:
        labels = {label['id']: label for label in map(json.loads, file)}
    originals, images, cells = [], [], collections.defaultdict(list)
    with tempfile.TemporaryDirectory() as scratch:
        for name in args.ids or labels:
            table = Table(labels[name], args.folder, pathlib.Path(scratch))
            originals.append(extract(args.recto, table, table.file))
            line = f'{name:32}{describe(originals[-1]):16}'
            if args.images and originals[-1].is_right and (image := table.render_image()):
                images.append(extract(args.recto, table, image))
                line += f'as an image: {describe(images[-1])}'
            if table.is_pdf and not args.no_peers:
                grids = {'Recto, as Markdown': read_markdown(args.recto, table.file)}
                grids.update({peer: read_with_peer(code, table.file) for peer, code in PEERS.items()})
                for tool, found in grids.items():
                    cells[tool].append(table.count_rows_in(found) == len(table.label['rows']))
            print(line.rstrip(), flush=True)
    print()
    print_share('tables wholly right, without a model', [o.is_right for o in originals])
    print_share('right tables that pass --strict', [o.passes for o in originals if o.is_right])
    print_share('tables that are faulty and pass', [o.passes and not o.is_right for o in originals])
    print_share('right PDFs that are also right as images', [o.is_right for o in images])
    for tool, flags in cells.items():
        print_share(f'PDFs with all cells right: {tool}', flags)
    prefix = f'figure: tables/{args.folder.resolve().name}:{len(originals)}'
    print(f'{prefix}/right {sum(o.is_right for o in originals)}')
    print(f'{prefix}/right-and-passed {sum(o.is_right and o.passes for o in originals)}')
    print(f'{prefix}/faulty-and-passed {sum(o.passes and not o.is_right for o in originals)}')


if __name__ == '__main__':
    main()
