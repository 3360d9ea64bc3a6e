// Command layouts measures how many documents of a user-defined type go straight through once two documents in their
// layout are confirmed, and how many of those are wrong.
//
// Each data set is read as one type whose fields have only a title and a format. Documents are processed in order.
// One that waits is corrected and approved from its labels, and one that goes straight through is left as it is.
package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"hash/fnv"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/learn/training"
	"github.com/recto-edge/recto/node/reader"
)

// dataSet is a folder of labelled documents, with the fields that a user would define for them.
type dataSet struct {
	folder string
	fields []doc.FieldSpec
}

func field(name, title string, format doc.FieldType) doc.FieldSpec {
	return doc.FieldSpec{Name: name, Title: title, Type: format}
}

var dataSets = []dataSet{
	{"real_invoices", []doc.FieldSpec{
		field("invoice_number", "Number", doc.Identifier), field("invoice_date", "Date", doc.Date), field("gross_total", "Total", doc.Money),
	}},
	{"vrdu_adbuy", []doc.FieldSpec{
		field("contract_num", "Contract number", doc.Identifier), field("advertiser", "Advertiser", doc.Text),
		field("gross_amount", "Gross amount", doc.Money),
	}},
	{"sroie", []doc.FieldSpec{field("date", "Date", doc.Date), field("total", "Total", doc.Money)}},
}

type options struct {
	data, readings, part string
	verbose              bool
}

func main() {
	var o options
	flag.StringVar(&o.data, "data", os.Getenv("RECTO_DATA"), "folder of the data sets")
	flag.StringVar(&o.readings, "readings", ".cache/readings", "folder that caches recognised words")
	flag.StringVar(&o.part, "part", "test", "the issuers to measure: dev (a third of them), test (the others) or all")
	flag.BoolVar(&o.verbose, "v", false, "print why each document waits")
	among := flag.String("among", "", "regular expression for the data sets to measure")
	flag.Parse()
	if err := measureAll(context.Background(), o, *among); err != nil {
		fmt.Fprintln(os.Stderr, "layouts:", err)
		os.Exit(1)
	}
}

// measureAll measures the data sets whose folder matches the regular expression among.
func measureAll(ctx context.Context, o options, among string) error {
	selected, err := regexp.Compile(among)
	if err != nil {
		return err
	}
	for _, set := range dataSets {
		if !selected.MatchString(set.folder) {
			continue
		}
		if err := measure(ctx, o, set); err != nil {
			return fmt.Errorf("%s: %w", set.folder, err)
		}
	}
	return nil
}

// partOf assigns an issuer to the development or the test part. Documents without an issuer are test documents.
func partOf(issuer string) string {
	h := fnv.New32a()
	h.Write([]byte(issuer))
	if issuer != "" && h.Sum32()%3 == 0 {
		return "dev"
	}
	return "test"
}

// replay is the state of one data set's run.
type replay struct {
	options
	t            doc.Type
	memory, seen *lesson.Memory // of the confirmed documents; of all documents, without values
	issuers      map[string]int

	later, laterThrough, through, wrong int
}

func measure(ctx context.Context, o options, set dataSet) error {
	r, err := reader.Open(reader.Config{Parallel: 1})
	if err != nil {
		return err
	}
	t := doc.Type{Name: "own", Title: "Own type", Fields: set.fields}
	run := replay{options: o, t: t, memory: &lesson.Memory{}, seen: &lesson.Memory{}, issuers: map[string]int{}}
	err = training.ReadLabelled(ctx, filepath.Join(o.data, set.folder), training.EvalOptions{Readings: o.readings, Workers: 1},
		func(c eval.Case, words doc.Reading) error {
			if o.part != "all" && partOf(c.Vendor) != o.part || c.Label(set.fields[0].Name) == "" {
				return nil
			}
			q := extract.Question{Type: t.Name, Types: []doc.Type{t}, Knowledge: extract.Known{t.Name: {Memory: run.memory}}}
			out, err := r.ExtractFields(extract.WordsFromPages(words), q)
			if err == nil {
				run.add(c, words, out.Result)
			}
			return err
		})
	fmt.Printf("%s: %d of %d documents after the second of their layout went straight through; %d of all %d such results are wrong\n",
		set.folder, run.laterThrough, run.later, run.wrong, run.through)
	return cmp.Or(err, r.Close())
}

// add counts the result of one document, and reviews the document if it waits.
func (r *replay) add(c eval.Case, words doc.Reading, result doc.Result) {
	l := lesson.Lesson{ID: c.ID, Reading: words, Labels: map[string]string{}, Read: map[string]string{}}
	var faults, reasons []string
	for _, spec := range r.t.Fields {
		f := cmp.Or(result.Field(spec.Name), &doc.Field{})
		label, _ := value.Canonical(spec.Type, c.Label(spec.Name), value.Hints{Decimal: '.'})
		l.Read[spec.Name], l.Labels[spec.Name] = f.Value, f.Value
		if !slices.ContainsFunc(append([]string{label}, c.Also[spec.Name]...), func(v string) bool {
			return value.CompareForm(spec.Type, v) == value.CompareForm(spec.Type, f.Value)
		}) {
			l.Labels[spec.Name], faults = label, append(faults, fmt.Sprintf("%s is %q, not %q", spec.Name, f.Value, label))
		}
		if !f.Accepted && len(f.Evidence) > 0 {
			reasons = append(reasons, spec.Name+":"+f.Evidence[len(f.Evidence)-1].Reason)
		}
	}
	isLater := r.issuers[c.Vendor] >= 2
	if r.issuers[c.Vendor]++; c.Vendor == "" {
		straight, _ := layout.Deskew(words)
		isLater = len(r.seen.Match(layout.Arrange(straight)).Similar) >= 2
		r.seen.RememberForm(r.t, lesson.Lesson{ID: c.ID, Reading: words})
	}
	if isLater {
		r.later++
	}
	if result.Route == doc.RouteReview {
		if r.memory.Remember(r.t, l); r.verbose && isLater {
			fmt.Println("  waits", c.ID, c.Vendor, reasons, faults)
		}
		return
	}
	if r.through++; isLater {
		r.laterThrough++
	}
	if len(faults) > 0 {
		r.wrong++
		fmt.Printf("  wrong: %s: %s\n", c.ID, strings.Join(faults, "; "))
	}
}
