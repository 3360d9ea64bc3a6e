package suppliers

import (
	"fmt"
	"math/big"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

func generatedIBAN(i int) string {
	bban := fmt.Sprintf("99990000%010d", 1_000_000+i)
	n, _ := new(big.Int).SetString(bban+"131400", 10)
	return fmt.Sprintf("DE%02d%s", 98-n.Mod(n, big.NewInt(97)).Int64(), bban)
}

func generatedList(rows int) string {
	var b strings.Builder
	b.WriteString("Kreditor;Name;Straße;PLZ;Ort;Land;Telefon;E-Mail;IBAN;Steuernummer\n")
	for i := range rows {
		fmt.Fprintf(&b, "%d;Müller %d GmbH;Weg %d;24103;Kiel;DE;+49 431 %07d;info@m%d.example;%s;%d\n", 700000+i, i, i, 1000000+i, i, generatedIBAN(i), 1000000000+i)
	}
	return b.String()
}

func generatedInvoice(i int) doc.Record {
	return bill(i, fmt.Sprintf("Müller %d GmbH", i), "iban="+generatedIBAN(i))
}

// measure runs step in the benchmark's loop and reports the CPU time of the whole process per step.
func measure(b *testing.B, step func(i int)) {
	cpu := func() time.Duration {
		var u syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
			b.Fatal(err)
		}
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	start, n := cpu(), 0
	for b.Loop() {
		step(n)
		n++
	}
	b.ReportMetric((cpu()-start).Seconds()*1000/float64(n), "cpu-ms/op")
}

// BenchmarkSuppliers works with 50,000 listed suppliers, each with a finished invoice. A person confirmed the
// seller's name on 1,000 of these invoices.
func BenchmarkSuppliers(b *testing.B) {
	const size = 50_000
	books, _, _ := officeBooks(b)
	for i := range size {
		r := generatedInvoice(i)
		if i < 1000 {
			r.Review = &doc.Review{Labels: map[string]string{"seller_name": r.Result.Facts().Vendor}}
		}
		books.Changed(r)
	}
	importList(b, books, generatedList(size))
	check := func(b *testing.B, err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	b.Run("add", func(b *testing.B) {
		measure(b, func(i int) {
			id, err := books.SetSupplier(b.Context(), "", masterdata.Supplier{Number: fmt.Sprint("N", i), Identity: masterdata.Identity{Name: fmt.Sprint("New ", i)}})
			check(b, err)
			_, _, err = books.Supplier(id)
			check(b, err)
		})
	})
	b.Run("learn", func(b *testing.B) {
		measure(b, func(i int) {
			books.Changed(generatedInvoice(size + i))
			check(b, books.reloadSuppliers(b.Context())) // what follows in the background
		})
	})
	b.Run("check", func(b *testing.B) {
		r := bill(2*size, "Müller 7 GmbH", "iban="+newAccount)
		measure(b, func(int) {
			if books.Account(r) == nil {
				b.Fatal("the new account is not questioned")
			}
		})
	})
	b.Run("page after a change", func(b *testing.B) {
		measure(b, func(i int) {
			books.Changed(generatedInvoice(3*size + i))
			_, err := books.Suppliers("", "")
			check(b, err)
		})
	})
}

// BenchmarkLargestList previews and uses a list with the permitted 200,000 rows.
func BenchmarkLargestList(b *testing.B) {
	text := generatedList(200_000)
	measure(b, func(int) {
		books, _, _ := officeBooks(b)
		if preview := importList(b, books, text); preview.Count != 200_000 {
			b.Fatalf("%d suppliers", preview.Count)
		}
	})
}

// BenchmarkLoadHistory restores the history of 100,000 invoices from 3,000 suppliers, as a node does at start-up.
func BenchmarkLoadHistory(b *testing.B) {
	const invoices, sellers = 100_000, 3000
	ids, digests := make([]doc.ID, invoices), make([][]byte, invoices)
	for i := range invoices {
		r := bill(i+1, fmt.Sprintf("Müller %d GmbH", i%sellers), "iban="+generatedIBAN(i%sellers))
		r.Result.PaymentNumbers = []doc.PaymentNumber{{Number: generatedIBAN(i % sellers)}, {Number: fmt.Sprint("RE-", i)}}
		ids[i], digests[i] = r.ID, Digest(r, nil)
	}
	measure(b, func(int) {
		books, _, _ := officeBooks(b)
		for i, id := range ids {
			if err := books.history.restore(id, digests[i]); err != nil {
				b.Fatal(err)
			}
		}
	})
}
