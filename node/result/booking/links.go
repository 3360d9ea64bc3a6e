package booking

import (
	"hash/maphash"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file finds the few exported documents that can affect a plan, so that the others need not be read. It must cover every
// comparison of checkRelatedInvoices between an exported entry and a candidate.

// Link is a hash of something by which an exported invoice affects another one, such as the number that a correction names.
// Different things may have the same link. It is valid only within one process.
type Link uint32

// linkKind is the relation that a link stands for.
type linkKind uint8

const (
	linkNumber   linkKind = iota // has or names an invoice number
	linkBilled                   // may bill a deposit
	linkDeducted                 // may deduct a deposit
	linkRefund                   // refunds an amount
)

// linkValues is the input of a link's hash.
type linkValues struct {
	kind             linkKind
	supplier, number string
	cents            int64
}

var linkSeed = maphash.MakeSeed()

// link returns the hash of v. A format may replace the supplier by an account from its settings, so the supplier is then left out.
func (p *Planner) link(v linkValues) Link {
	if p.Format != nil {
		v.supplier = ""
	}
	return Link(maphash.Comparable(linkSeed, v))
}

// depositLinks returns the links of deposits.
func (p *Planner) depositLinks(kind linkKind, deposits []deposit) (links []Link) {
	for _, d := range deposits {
		links = append(links, p.link(linkValues{kind: kind, supplier: d.supplier, cents: d.cents}))
	}
	return links
}

// numberLinks returns the links of those keys that have a number.
func (p *Planner) numberLinks(keys ...invoiceKey) (links []Link) {
	for _, key := range keys {
		if key.number != "" {
			links = append(links, p.link(linkValues{kind: linkNumber, supplier: key.supplier, number: key.number}))
		}
	}
	return links
}

// Outline shows whether an exported document must be passed to AddExported. Its only value is the date of issue.
type Outline struct {
	links []Link
	// group is the hash of Format.Group. It and issued are only set if there is a format.
	group  uint64
	issued string
}

// Outline returns the outline of the exported document r. It is valid for every planner without a format, or else for those
// whose format returns the same groups.
func (p *Planner) Outline(r doc.Record) Outline {
	e := p.newEntry(r)
	o := Outline{links: slices.Concat(
		p.numberLinks(append(e.keys(), e.precedingKey())...),
		p.depositLinks(linkBilled, e.billedDeposits()), p.depositLinks(linkDeducted, e.deductedDeposits()),
	)}
	if e.cents < 0 {
		o.links = append(o.links, p.link(linkValues{kind: linkRefund, supplier: e.Supplier, cents: -e.cents}))
	}
	if p.Format != nil {
		o.group, o.issued = maphash.String(linkSeed, p.Format.Group(e)), e.issued
	}
	return o
}

// Relevant reports for each of the exported documents whether it can affect the decision about a candidate. Call it after
// the last Add. exported has the order of the calls of AddExported, and the filters select its first selected entries.
func (p *Planner) Relevant(exported []Outline, selected int) []bool {
	wanted := map[Link]bool{}
	for _, e := range p.candidates {
		for _, link := range slices.Concat(
			p.numberLinks(e.precedingKey()), []Link{p.link(linkValues{kind: linkRefund, supplier: e.Supplier, cents: e.cents})},
			p.depositLinks(linkBilled, e.deductedDeposits()), p.depositLinks(linkDeducted, e.billedDeposits()),
		) {
			wanted[link] = true
		}
	}
	relevant, lastOfGroup := make([]bool, len(exported)), map[uint64]int{}
	for i, o := range exported {
		relevant[i] = slices.ContainsFunc(o.links, func(link Link) bool { return wanted[link] })
		if p.Format != nil && i < selected && p.Period.Match(doc.Facts{Issued: o.issued}) {
			_, isSeen := lastOfGroup[o.group]
			relevant[i], lastOfGroup[o.group] = relevant[i] || !isSeen, i
		}
	}
	for _, i := range lastOfGroup {
		relevant[i] = true
	}
	return relevant
}
