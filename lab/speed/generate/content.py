"""Invent the line items, prose and names of the inputs. The same arguments give the same content."""

import random
from typing import NamedTuple

GOODS = (
    "bracket", "hinge", "washer", "gasket", "spindle", "coupling", "flange", "bearing", "pulley", "sleeve", "clamp", "valve", "nozzle",
    "filter", "switch", "sensor", "cable", "socket", "panel", "frame", "lever", "spring", "roller", "shaft", "collar",
)
PROSE = (
    "the supplier shall deliver goods within agreed period and buyer may inspect them before payment of any "
    "amount due under this agreement unless notice is given in writing by either party"
)
HEADINGS = ("Description", "Quantity", "Unit price", "Amount")


class Item(NamedTuple):
    """A line item, with its amounts in cents."""

    name: str
    quantity: int
    price: int
    amount: int

    def cells(self) -> tuple[str, ...]:
        """Return the texts below HEADINGS."""
        return self.name, str(self.quantity), format_cents(self.price), format_cents(self.amount)


def format_cents(cents: int) -> str:
    """Return an amount with two decimals."""
    return f"{cents // 100}.{cents % 100:02}"


def invent_items(count: int, seed: int = 1) -> list[Item]:
    """Return line items whose names end in their number, from 1."""
    source, items = random.Random(seed), []
    for number in range(1, count + 1):
        quantity, price = source.randint(1, 9), source.randint(100, 9999)
        items.append(Item(f"{source.choice(GOODS).title()} {source.choice(GOODS)} {number}", quantity, price, quantity * price))
    return items


def add_up(items: list[Item], percent: int) -> tuple[int, int, int]:
    """Return the net total, the tax and the gross total."""
    net = sum(item.amount for item in items)
    tax = (net * percent + 50) // 100
    return net, tax, net + tax


def invent_prose(count: int, words: int, seed: int = 2) -> list[str]:
    """Return count lines or paragraphs of so many words."""
    source = random.Random(seed)
    return [" ".join(source.choices(PROSE.split(), k=words)) for _ in range(count)]


def invent_patient(number: int) -> tuple[str, str]:
    """Return the key and the name of a patient."""
    source = random.Random(number)
    names = ("".join(source.choice("bdfgklmnprstvz") + source.choice("aeiou") for _ in range(3)).title() for _ in range(2))
    return f"{number:07}", " ".join(names)
