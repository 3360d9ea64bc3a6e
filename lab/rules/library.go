package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/lab/rules/off"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/eval"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/training"
)

// set is a folder of labelled papers and how they are read.
type set struct {
	Type, Folder string
	Name         string // where the folder's own is not enough
	Pictures     bool
	Rules        bool // without the shipped models
}

func (s *set) name() string {
	return strings.TrimPrefix(s.Type+"="+cmp.Or(s.Name, filepath.Base(s.Folder)), "=")
}

// sets is a flag that may be given several times.
type sets []*set

func (s *sets) String() string { return fmt.Sprint(*s) }

// Set takes type=FOLDER or FOLDER.
func (s *sets) Set(text string) error {
	kind, folder, ok := strings.Cut(text, "=")
	if !ok {
		kind, folder = "", text
	}
	*s = append(*s, &set{Type: kind, Folder: folder})
	return nil
}

// development are the sets of the development data, as docs/benchmarks.md measures them.
var development = sets{
	{Folder: "sroie"}, {Folder: "wildreceipt"}, {Folder: "my_receipts", Pictures: true},
	{Folder: "einvoice", Pictures: true}, {Type: "invoice", Folder: "einvoice", Pictures: true, Rules: true},
	{Folder: "vrdu_adbuy"}, {Folder: "kleister_nda"}, {Folder: "parsee_invoices"}, {Folder: "invoice2data"},
	{Folder: "mrz"}, {Folder: "funsd"}, {Type: "generic", Folder: "tables_icdar2013"},
}

// printed gives the labelled folders in a folder and one level below it, but for those that are still being printed.
func printed(folder string) (found sets) {
	for _, pattern := range []string{"*/", "*/*/"} {
		files, _ := fs.Glob(os.DirFS(folder), pattern+eval.LabelFile) // it fails only for a bad pattern
		for _, file := range files {
			if dir := filepath.Dir(file); !strings.Contains(dir, ".part") {
				found = append(found, &set{Folder: filepath.Join(folder, dir), Name: dir})
			}
		}
	}
	return found
}

// paper is a labelled document, its words, and what they are taken for.
type paper struct {
	set     *set
	c       eval.Case
	words   extract.Words
	q       extract.Question
	reached []int32 // numbers of the parts that it comes to
	steps   int     // see off.Within
	first   answer  // with all parts
	again   answer
}

func first(p *paper) answer { return p.first }
func again(p *paper) answer { return p.again }

// answer is what is said of a paper.
type answer struct {
	Result doc.Result
	Said   string // its type and values, and what was accepted
}

// library holds the words of all papers, so that asking again takes no file.
type library struct {
	*reader.Reader
	sets   sets
	papers []*paper
}

func openLibrary(ctx context.Context, o options) (*library, error) {
	among, err := regexp.Compile(o.among)
	if err != nil {
		return nil, err
	}
	r, err := reader.Open(reader.Config{Parallel: 1})
	if err != nil {
		return nil, err
	}
	l := &library{Reader: r, sets: slices.Concat(o.sets, printed(o.printed))}
	for _, s := range development {
		at := *s
		at.Folder = filepath.Join(o.data, s.Folder)
		if _, err := os.Stat(at.Folder); o.data != "" && !errors.Is(err, fs.ErrNotExist) {
			l.sets = append(l.sets, &at)
		}
	}
	l.sets = slices.DeleteFunc(l.sets, func(s *set) bool { return !among.MatchString(s.name()) })
	for _, s := range l.sets {
		if err := l.load(ctx, o, s); err != nil {
			return nil, errors.Join(fmt.Errorf("%s: %w", s.Folder, err), r.Close())
		}
	}
	off.Begin()
	for _, p := range l.papers {
		off.Reached()
		off.Within(0)
		p.first = l.answer(p)
		p.again, p.reached, p.steps = p.first, off.Reached(), off.Within(0)
	}
	return l, nil
}

// load reads a set. Where its records say of which type each paper is, only those of the type asked for count.
func (l *library) load(ctx context.Context, o options, s *set) error {
	at, err := siteOf(s.Folder).Open(nil)
	if err != nil {
		return err
	}
	model := ""
	if s.Rules {
		model = reader.RulesOnly
	}
	known, err := reader.Knowledge(model)
	if err != nil {
		return err
	}
	q := extract.Question{Type: s.Type, Types: types.Shipped(), Knowledge: known, Site: at}
	e := training.EvalOptions{Rasterise: s.Pictures, Limit: o.limit, Readings: o.words}
	return training.ReadLabelled(ctx, s.Folder, e, func(c eval.Case, pages doc.Reading) error {
		if is := c.Notes["type"]; s.Type != "" && is != "" && is != s.Type {
			return nil
		}
		l.papers = append(l.papers, &paper{set: s, c: c, words: extract.PagesAlone(pages), q: q})
		return nil
	})
}

// answer says what a paper means. One over which the rules fall is answered with why.
func (l *library) answer(p *paper) (a answer) {
	defer func() {
		if x := recover(); x != nil {
			a = answer{Said: fmt.Sprintln("falls:", x)}
		}
	}()
	out, err := l.Answer(p.words, p.q)
	if err != nil {
		return answer{Said: fmt.Sprintln(err)}
	}
	var b strings.Builder
	fmt.Fprintf(&b, "  %s, %s\n", out.Result.Type, out.Result.Route)
	say := func(f doc.Field, before string) {
		fmt.Fprintf(&b, "%s%s: %s%s\n", before, f.Name, f.Value, map[bool]string{true: " (accepted)"}[f.Accepted])
	}
	for _, f := range out.Result.Fields {
		say(f, "  ")
		for i, row := range f.Rows {
			for _, cell := range row {
				say(cell, fmt.Sprint("    ", i+1, " "))
			}
		}
	}
	return answer{out.Result, b.String()}
}

// byType parts each set that has papers of several types. What invoices gain must not hide what receipts lose.
func (l *library) byType() {
	var out sets
	for _, s := range l.sets {
		of := map[string][]*paper{}
		for _, p := range l.papers {
			if p.set == s {
				of[p.c.Notes["type"]] = append(of[p.c.Notes["type"]], p)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(of)) {
			part := *s
			if len(of) > 1 {
				part.Type = name
			}
			for _, p := range of[name] {
				p.set = &part
			}
			out = append(out, &part)
		}
	}
	l.sets = out
}
