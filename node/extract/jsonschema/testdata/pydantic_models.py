"""Prints one JSON Schema for each construct of Pydantic 2, with a valid value. See README.md."""

import json
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from typing import Annotated, Any, Literal
from uuid import UUID

from pydantic import (
    BaseModel,
    ConfigDict,
    EmailStr,
    Field,
    HttpUrl,
    TypeAdapter,
    create_model,
)

Pay = Enum("Pay", {"transfer": "bank_transfer", "card": "card"}, type=str)
Grade = Enum("Grade", {"low": 1, "high": 2}, type=int)


class Party(BaseModel):
    """A company or person."""

    name: str
    city: str | None = None


class Line(BaseModel):
    text: str
    party: Party | None
    tags: list[str]


class Card(BaseModel):
    kind: Literal["card"]
    last4: str


class Cash(BaseModel):
    kind: Literal["cash"]
    change: float


class Section(BaseModel):
    heading: str
    sections: list[Section]


class Extra(BaseModel):
    model_config = ConfigDict(extra="allow")
    __pydantic_extra__: dict[str, int]
    name: str


PARTY = {"name": "Acme", "city": None}
TREE = {"heading": "1", "sections": [{"heading": "1.1", "sections": []}]}
CASES = {
    "str": (str, "two\nlines  <b> ½"),
    "empty-str": (str, ""),
    "int": (int, 12345678901234567890),
    "float": (float, -0.000125),
    "bool": (bool, False),
    "decimal": (Decimal, 12.5),
    "date": (date, "2026-03-04"),
    "datetime": (datetime, "2026-03-04T10:15:00+01:00"),
    "time": (time, "10:15:00Z"),
    "timedelta": (timedelta, "P18D"),
    "uuid": (UUID, "0b9f1c1e-8d1f-4c57-9a39-0f1f6f1d2a11"),
    "email": (EmailStr, "Ann@example.org"),
    "url": (HttpUrl, "https://example.org/a"),
    "optional": (int | None, None),
    "enum": (Pay, "bank_transfer"),
    "int-enum": (Grade | None, 2),
    "literal": (Literal["A-"], "A-"),
    "mixed-literal": (Literal["1", 1, True, None], "1"),  # noqa: PYI061 (the construct under test)
    "constrained": (Annotated[str, Field(pattern=r"^[A-Z]\d+$", max_length=5)], "A12"),
    "limits": (Annotated[float, Field(gt=0, multiple_of=0.5)], 1.5),
    "str-or-int": (str | int, "12"),
    "float-or-str": (float | str, "< 0.5"),
    "str-or-bool": (str | bool, True),
    "str-or-list": (str | list[str], ["a"]),
    "any": (Any, {"a": [1, None]}),
    "nested": (Party, PARTY),
    "optional-nested": (Party | None, None),
    "list": (list[str], ["a", "", "a"]),
    "optional-list": (list[int] | None, []),
    "list-with-null": (list[float | None], [1.5, None]),
    "set": (set[Pay], ["card"]),
    "table": (list[Party], [PARTY, {"name": "", "city": "Leeds"}]),
    "list-in-row": (list[Line], [{"text": "a", "party": None, "tags": []}, {"text": "b", "party": PARTY, "tags": ["x"]}]),
    "list-of-lists": (list[list[float]], [[1, 2.5], []]),
    "dict": (dict[str, float], {"a/b": 1, "~": 2}),
    "dict-of-models": (dict[str, Party], {"x": PARTY}),
    "bare-dict": (dict, {}),
    "tuple": (tuple[str, int], ["a", 1]),
    "union": (Card | Cash, {"kind": "cash", "change": 2}),
    "discriminated": (list[Annotated[Card | Cash, Field(discriminator="kind")]], [{"kind": "card", "last4": "0042"}]),
    "recursive": (Section, TREE),
    "extra": (Extra, {"name": "a", "count": 2}),
}
models = {name: (create_model("Doc", theValue=(kind, ...)), {"theValue": v}) for name, (kind, v) in CASES.items()}
models |= {"root-recursive": (Section, TREE), "root-list": (list[Party], [PARTY]), "root-dict": (dict[str, int], {"a": 1})}
for name, (model, value) in models.items():
    adapter = TypeAdapter(model)
    adapter.validate_json(json.dumps(value))
    print(json.dumps({"name": "pydantic/" + name, "schema": adapter.json_schema(), "value": value}, separators=(",", ":")))
serialised = TypeAdapter(models["decimal"][0]).json_schema(mode="serialization")
print(json.dumps({"name": "pydantic/decimal-serialised", "schema": serialised, "value": {"theValue": "12.50"}}))
