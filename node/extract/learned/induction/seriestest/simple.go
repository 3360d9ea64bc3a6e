package seriestest

import (
	"fmt"
	"strings"
)

// Simple lists series of short records, each with one property that is not printed as its value.
var Simple = []Series{
	record("dated", "tested:"+isoDate, "Test date:", func(w *writer) (string, any) { return w.date("2 January 2006") }),
	record("plain", "badge", "Badge:", func(w *writer) (string, any) { name := w.person(); return name, name }),
	record("format", `serial_number:{"type":"string","description":"without spaces"}`, "Serial number:", func(w *writer) (string, any) {
		serial := fmt.Sprintf("HX %d %d", 100+w.IntN(900), 100+w.IntN(900))
		return serial, strings.ReplaceAll(serial, " ", "")
	}),
	record("boolean", "follow_up_required:boolean", "Revisit:", func(w *writer) (string, any) {
		isRequired := w.number%2 == 0
		return either(isRequired, "Yes", "No"), isRequired
	}),
	record("enum", "result:"+enumOf("passed", "failed"), "Result:", func(w *writer) (string, any) {
		return either(w.number%2 == 0, "Safe to operate", "Withdraw from service"), either(w.number%2 == 0, "passed", "failed")
	}),
	record("optional", "remarks", "", nil),
}

// record returns a series with four plain properties, and a further one that value generates. If value is nil, it is absent.
func record(name, property, label string, value func(*writer) (printed string, v any)) Series {
	return Series{name, schemaOf("record_number", "site", "weight:number", "operator", property), func(w *writer) {
		site, weight, operator := w.town()+" Quay", 100+w.IntN(900), w.pick("Team Amber", "Team Birch", "Team Cedar")
		const form = "%-24s%v"
		w.line("Crane record\nOrvenna Marine Ltd\n\n"+form+"\n"+form+"\n"+form+"\n"+form, "Record number:", w.Key, "Site:", site, "Weight:", weight, "Operator:", operator)
		w.Data = Object{"record_number": w.Key, "site": site, "weight": weight, "operator": operator}
		if own, _, _ := strings.Cut(property, ":"); value != nil {
			w.Passages[own], w.Data[own] = value(w)
			w.line(form, label, w.Passages[own])
		}
		w.line("\nKeep this record for five years and show it on request.\nIssued by the technical office, 4 Tannery Row, Wexcombe")
	}}
}

// Without returns s with the same documents, but without a property of the type string.
func (s Series) Without(property string) Series {
	write := s.write
	s.Schema = strings.Replace(s.Schema, fmt.Sprintf(`%q:{"type":"string"},`, property), "", 1)
	s.write = func(w *writer) {
		write(w)
		delete(w.Data, property)
	}
	return s
}
