package postgres

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

// Connections that write side by side never meet at a document.
func TestByDocument_KeepsRevisionsTogether(t *testing.T) {
	t.Parallel()
	log := logOf(t, 50)
	for _, revs := range [][]record.Revision{nil, log[:1], log[:3], log, append(log[:3:3], log[0], log[1])} {
		where, n := map[doc.ID]int{}, 0
		parts := partitionByDocument(revs, parallelWriters)
		for i, part := range parts {
			for _, r := range part {
				if before, ok := where[r.Record.ID]; ok && before != i {
					t.Errorf("%s is in parts %d and %d", r.Record.ID, before, i)
				}
				where[r.Record.ID] = i
				n++
			}
		}
		if len(parts) != parallelWriters || n != len(revs) {
			t.Errorf("%d revisions in %d parts, of %d", n, len(parts), len(revs))
		}
	}
}

// many gives documents that say what the samples say.
func many(b *testing.B, from, n int) []record.Revision {
	b.Helper()
	kinds := samples(b)
	out := make([]record.Revision, 0, n)
	for i := from; i < from+n; i++ {
		r := kinds[i%len(kinds)].Record
		sum := sha256.Sum256(fmt.Appendf(nil, "copy %d", i))
		fresh := newDocument(b, hex.EncodeToString(sum[:]))
		r.ID, r.SHA256 = fresh.ID, fresh.SHA256
		out = append(out, record.Revision{Seq: uint64(i + 1), Record: r})
	}
	return out
}

// upsert is the statement by which a program writes one row that may be there.
func (t table) upsert(keys string) string {
	var names, values, sets []string
	for i, c := range t.columns {
		names = append(names, c.name)
		values = append(values, "$"+*sqlInt(i + 1)+"::text::"+c.kind)
		sets = append(sets, c.name+" = excluded."+c.name)
	}
	return "INSERT INTO recto." + t.name + " (" + strings.Join(names, ", ") + ") VALUES (" + strings.Join(values, ", ") +
		") ON CONFLICT (" + keys + ") DO UPDATE SET " + strings.Join(sets, ", ")
}

// oneByOne writes documents as a program does that thinks of nothing: a statement a row,
// prepared once, and a transaction a document.
func oneByOne(ctx context.Context, c *pgx.Conn, revs []record.Revision) error {
	for i := range revs {
		all, err := buildBatchRows(revs[i : i+1])
		if err != nil {
			return err
		}
		err = pgx.BeginFunc(ctx, c, func(tx pgx.Tx) error {
			for _, t := range []struct {
				rows *tableRows
				keys string
			}{{all.headers, "document"}, {all.records, "document"}, {all.fields, "document, no"}, {all.items, "document, no, line"}, {all.revisions, "document, revision"}} {
				sql := t.rows.table.upsert(t.keys)
				for row := range t.rows.len() {
					var args []any
					for _, column := range t.rows.cells {
						args = append(args, column[row])
					}
					if _, err := tx.Exec(ctx, sql, args...); err != nil {
						return err
					}
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// spent is the processor time of this program and of a server's processes until now.
func spent(b *testing.B, srv *postgrestest.Server) time.Duration {
	b.Helper()
	ticks := 0
	for _, pid := range append(strings.Fields(srv.Query(b, "postgres", "SELECT pid FROM pg_stat_activity")), "self") {
		raw, err := os.ReadFile("/proc/" + pid + "/stat")
		if err != nil {
			continue // the one that was asked by
		}
		_, rest, _ := strings.Cut(string(raw), ") ")
		f := strings.Fields(rest)
		for _, n := range f[11:13] { // in user mode, and in the kernel
			t, err := strconv.Atoi(n)
			if err != nil {
				b.Fatal(err)
			}
			ticks += t
		}
	}
	return time.Duration(ticks) * 10 * time.Millisecond
}

// BenchmarkCatchUp is how fast a copy gets on that is behind, against rows that are written
// one by one, in turns on the same server, which writes to its disk as it does by default.
func BenchmarkCatchUp(b *testing.B) {
	const atOnce, batches, single = 500, 4, 200
	srv, err := postgrestest.New(b, "fsync=on")
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = srv.Remove() })
	name := srv.CreateDatabase(b)
	s := at(b, srv.DSN(name))
	from := start(b, s)
	plain, err := pgx.Connect(b.Context(), srv.DSN(name))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = plain.Close(context.Background()) })
	made := 0
	measure := func(documents int, write func([]record.Revision) error) (clock, processor float64) {
		rows := many(b, made, documents)
		made += documents
		began, before := time.Now(), spent(b, srv)
		if err := write(rows); err != nil {
			b.Fatal(err)
		}
		return time.Since(began).Seconds() / float64(documents), (spent(b, srv) - before).Seconds() / float64(documents)
	}
	var rate, byClock, byProcessor []float64
	for b.Loop() {
		clock1, cpu1 := measure(single, func(revs []record.Revision) error { return oneByOne(b.Context(), plain, revs) })
		clock, cpu := measure(atOnce*batches, func(revs []record.Revision) error {
			for part := range slices.Chunk(revs, atOnce) {
				to := record.Position{Log: "l1", Seq: part[len(part)-1].Seq}
				if err := s.Write(b.Context(), record.Batch{Revisions: part, From: from, To: to}); err != nil {
					return err
				}
				from = to
			}
			return nil
		})
		b.Logf("one by one %.2f ms a document, %.2f of them processor time; in batches %.2f and %.2f", 1000*clock1, 1000*cpu1, 1000*clock, 1000*cpu)
		rate, byClock, byProcessor = append(rate, 1/clock), append(byClock, clock1/clock), append(byProcessor, cpu1/cpu)
	}
	b.ReportMetric(median(rate), "documents/s")
	b.ReportMetric(median(byClock), "times-by-clock")
	b.ReportMetric(median(byProcessor), "times-by-processor")
}

func median[T cmp.Ordered](of []T) T {
	of = slices.Sorted(slices.Values(of))
	return of[len(of)/2]
}
