// Uploads, awaits, corrects and exports an invoice with openapi-fetch and the types that openapi-typescript generated.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import createClient from "openapi-fetch";
import type { paths } from "./recto.mjs";

const client = createClient<paths>({ baseUrl: process.env.RECTO_URL, headers: { Authorization: `Bearer ${process.env.RECTO_KEY}` } });

function unwrap<T>(result: { data?: T; error?: unknown }): T {
  assert.ok(result.data !== undefined, JSON.stringify(result.error));
  return result.data;
}

async function upload(wait?: string) {
  return unwrap(await client.PUT("/api/v1/documents/{id}", {
    params: { path: { id: "first.xml" }, query: { reference: "PO-1", metadata: JSON.stringify({ team: "R&D" }), wait } },
    headers: { "Content-Type": "application/octet-stream" },
    body: "", // the generator declares a binary body as a string, so the serialiser supplies the bytes
    bodySerializer: () => readFileSync("first.xml"),
  }));
}

const start = unwrap(await client.GET("/api/v1/changes", { params: { query: { since: "now" } } }));

const path = { id: (await upload()).id! };
const processed = unwrap(await client.GET("/api/v1/documents/{id}", { params: { path, query: { wait: "90s" } } }));
assert.equal(processed.reference, "PO-1");
assert.equal(processed.metadata?.team, "R&D");
assert.ok(processed.result?.fields?.some((field) => field.value === "R-1"));

const again = await upload("90s");
assert.ok("revision" in again && again.duplicate);

const corrected = unwrap(await client.POST("/api/v1/documents/{id}/review", {
  params: { path },
  body: { fields: { invoice_number: "R-100" }, approve: true },
}));
assert.ok(corrected.revision! > processed.revision!);

const changed = unwrap(await client.GET("/api/v1/changes", { params: { query: { since: start.next } } }));
assert.equal(changed.changes?.at(-1)?.id, path.id);

const csv = unwrap(await client.GET("/api/v1/export", {
  params: { query: { type: "invoice", reference: "PO-1", format: "csv" } },
  parseAs: "text",
}));
assert.match(csv, /R-100/);
