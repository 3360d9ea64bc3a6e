// Prints one JSON Schema for each construct of Zod 3 and Zod 4, with a valid value. See README.md.
import { z as z4 } from "zod";
import { z as z3 } from "zod/v3";
import { zodToJsonSchema } from "zod-to-json-schema";

function models(z) {
  const party = z.object({ name: z.string(), city: z.string().nullable() });
  const acme = { name: "Acme", city: null };
  const section = z.object({ heading: z.string(), sections: z.lazy(() => z.array(section)) });
  const tree = { heading: "1", sections: [{ heading: "1.1", sections: [] }] };
  const payments = [z.object({ kind: z.literal("card"), last4: z.string() }), z.object({ kind: z.literal("cash") })];
  const cases = {
    int: [z.number().int().positive(), 3],
    email: [z.string().email(), "ann@example.org"],
    date: [z.string().date(), "2026-03-04"],
    datetime: [z.string().datetime(), "2026-03-04T10:15:00Z"],
    duration: [z.string().duration(), "P18M"],
    lookahead: [z.string().regex(/^(?!0)\d+$/), "12"],
    optional: [z.string().optional(), undefined],
    default: [z.string().default("EUR"), "GBP"],
    nullish: [z.string().optional().nullable(), null],
    enum: [z.enum(["bank_transfer", "card"]).nullable(), "card"],
    literals: [z.union([z.literal(1), z.literal("none")]), 1],
    scalars: [z.union([z.string(), z.number(), z.boolean()]), "true"],
    any: [z.any(), "text"],
    reused: [z.object({ a: party.nullable(), b: party.nullable() }), { a: null, b: acme }],
    "list-in-row": [z.array(z.object({ parties: z.array(party) })), [{ parties: [acme] }]],
    record: [z.record(z.string(), z.number()), { a: 1 }],
    catchall: [party.catchall(z.number()), { ...acme, staff: 4 }],
    tuple: [z.tuple([z.string(), z.number()]).rest(z.boolean()), ["a", 1, true]],
    union: [z.discriminatedUnion("kind", payments), { kind: "cash" }],
    intersection: [z.intersection(party, z.object({ id: z.number() })), { ...acme, id: 1 }],
    recursive: [section, tree],
  };
  const wrapped = Object.entries(cases).map(([name, [model, value]]) => [name, z.object({ theValue: model }), { theValue: value }]);
  return [...wrapped, ["root-recursive", section, tree], ["root-list", z.array(z.string()), ["a"]], ["root-union", z.union(payments), { kind: "cash" }]];
}

const generators = [
  ["zod3", z3, (model) => zodToJsonSchema(model, "Doc")],
  ["zod4", z4, (model) => z4.toJSONSchema(model)],
];
for (const [library, z, generate] of generators) {
  for (const [name, model, value] of models(z)) {
    model.parse(value);
    console.log(JSON.stringify({ name: `${library}/${name}`, schema: generate(model), value }));
  }
}
