"""The rows of the benchmark, and the figures that follow from them."""

from dataclasses import dataclass
from pathlib import Path

from .measure import Cost, Recto

FACTOR = 10  # between the small and the large input of a feature
MIN_SECONDS = 0.001


@dataclass(frozen=True)
class Setup:
    """What a group of rows measures."""

    recto: Recto
    previous: Recto
    data: Path  # the folder of the data sets
    invoices: int  # in the large archive


@dataclass(frozen=True)
class Row:
    """The cost of a feature for an input of one size."""

    name: str
    size: int
    cost: Cost
    references: dict[str, Cost]  # by the name of a peer, an operation or a release; the first ranks the row
    start_seconds: float = 0  # the part of the cost that any input has
    is_constant: bool = False  # the cost should not depend on the size
    has_memory_floor: bool = False

    def ratios(self) -> dict[str, float]:
        """Return the CPU time as a multiple of that of each reference."""
        return {name: self.cost.seconds / max(reference.seconds, MIN_SECONDS) for name, reference in self.references.items()}

    def growth(self, small: Row) -> float:
        """Return the CPU time as a multiple of what the cost of a smaller input predicts."""
        factor = 1 if self.is_constant else self.size / small.size
        return self.cost.seconds / (self.start_seconds + max(small.cost.seconds - self.start_seconds, MIN_SECONDS) * factor)

    def __str__(self) -> str:
        ratios = ", ".join(f"{ratio:.2f} x {name} ({self.references[name].seconds:.3f} s)" for name, ratio in self.ratios().items())
        return f"{self.name:<32}{self.size:>8,}{self.cost.seconds:>9.3f} s{self.cost.megabytes:>6.0f} MB  {ratios}"


def with_tenth(size: int) -> tuple[int, int]:
    """Return the small and the large size of an input."""
    return size // FACTOR, size


class Report:
    """Prints rows as they are measured, and then the worst rows and the figures for lab/floors."""

    def __init__(self) -> None:
        self.largest: dict[str, Row] = {}
        self.growths: dict[str, float] = {}

    def add(self, row: Row) -> None:
        """Print a row, and its growth if the feature has a row for a smaller input."""
        print(row)
        if small := self.largest.get(row.name):
            self.growths[row.name] = row.growth(small)
            print(f"{row.name:<32}  growth from {small.size:,}: {self.growths[row.name]:.2f} x {'constant' if row.is_constant else 'linear'}")
        self.largest[row.name] = row

    def print_summary(self) -> None:
        """Print the ten worst rows, the worst growth, and the figures of each feature's largest input."""
        print("\nThe ten worst rows, by their first ratio")
        for row in sorted(self.largest.values(), key=lambda row: -next(iter(row.ratios().values())))[:10]:
            print(row)
        steep = [f"{name} {growth:.2f}" for name, growth in sorted(self.growths.items(), key=lambda item: -item[1]) if growth >= 1.25]
        print(f"\nGrowth of 1.25 or more: {', '.join(steep) or 'none'}\n")
        for name, row in self.largest.items():
            figures = {f"{reference}-ratio": ratio for reference, ratio in row.ratios().items()}
            if name in self.growths:
                figures["growth"] = max(self.growths[name], 1)  # less than 1 shows only fixed costs, and is no floor to keep
            if row.has_memory_floor:
                figures["peak-mb"] = row.cost.megabytes
            for figure, value in figures.items():
                print(f"figure: speed/{name}:{row.size}/{figure} {float(f'{value:.3g}'):g}")
