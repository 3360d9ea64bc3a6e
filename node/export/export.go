// Package export writes documents as files in the formats of doc.ExportFormats. The same documents always produce
// the same bytes, memory use does not grow with the number of documents, and text is never interpreted as a
// formula. The package reads documents through its own interfaces.
package export

import (
	"context"
	"io"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/sys/english"
)

// Documents is the interface through which an export reads stored documents.
type Documents interface {
	// Select returns the next documents that match q, in ID order, starting after the given ID. last is the last
	// ID examined, to be passed as after in the next call. It is "" at the end.
	Select(ctx context.Context, q doc.Query, after doc.ID, limit int) (found []doc.Record, last doc.ID, err error)
}

// Types provides the document types.
type Types interface {
	// Get returns the named type. Errors: NotFound.
	Get(ctx context.Context, name string) (doc.Type, error)
	List(ctx context.Context) ([]doc.Type, error)
}

// Open is like New, but looks up the type that req names. Errors: Invalid, NotFound (no such type).
func Open(ctx context.Context, docs Documents, types Types, req doc.Export) (f *File, err error) {
	var typ doc.Type
	if req.Query.Type != "" {
		if typ, err = types.Get(ctx, req.Query.Type); err != nil {
			return nil, err
		}
	}
	if f, err = New(docs, req, typ); err == nil && typ.Name == "" {
		f.types, err = types.List(ctx)
	}
	return f, err
}

// pageSize is the number of documents held in memory at a time.
const pageSize = 200

// File is a prepared export, which Write streams.
type File struct {
	doc.File
	request doc.Export
	encoder encoder
	tables  []table
	docs    Documents
	types   []doc.Type // of the exported documents, for their verdicts
	// hasPayments reports whether the first table has paymentColumns.
	hasPayments bool
	// hasItemStatus reports whether the first table ends with the status of the line items.
	hasItemStatus bool
}

// New prepares a machine-readable export with one column per field of typ. If typ is the zero value, documents of
// any type are exported, with columns for their key values (vendor, number, dates, amounts).
func New(docs Documents, req doc.Export, typ doc.Type) (*File, error) {
	if err := req.Query.Validate(); err != nil {
		return nil, err
	}
	f := &File{request: req, encoder: encoders[req.Format], docs: docs}
	baseName := "documents"
	if typ.Name != "" {
		baseName, f.types = typ.Name, []doc.Type{typ}
	}
	all := withFailedChecksColumn(withDeferredColumn(tablesOf(typ), typ), typ)
	switch {
	case req.Table != "":
		for _, t := range all[1:] {
			if t.name == req.Table {
				f.tables = []table{t}
			}
		}
		if f.tables == nil && typ.Name == "" {
			return nil, doc.Errorf(doc.Invalid, "specify the document type that the table %q belongs to", req.Table)
		}
		if f.tables == nil {
			return nil, doc.Errorf(doc.Invalid, "documents of type %s have no table %q", typ.Name, req.Table)
		}
		baseName += "-" + req.Table
	case f.encoder.layout == oneTable:
		f.tables = all[:1]
	default:
		f.tables = all
	}
	if f.encoder.layout != nestedTables {
		f.tables[0].columns = withDataColumns(f.tables[0].columns, VerdictLists...)
	}
	if f.hasPayments = req.Table == "" && (typ.Name == "" || typ.Name == doc.TypeBooked); f.hasPayments {
		f.tables[0].columns = withPaymentColumns(f.tables[0].columns, typ, paymentColumns...)
	}
	for i := range f.tables {
		f.tables[i].addCurrencyColumns(typ)
	}
	if f.hasItemStatus = hasItemStatus(typ, req.Table); f.hasItemStatus {
		f.tables[0].columns = withItemStatusColumn(f.tables[0].columns)
	}
	if f.hasPayments {
		f.tables[0].columns = withPaymentColumns(f.tables[0].columns, typ, methodBasisColumn)
	}
	if f.encoder.layout != nestedTables {
		f.tables[0].columns = withDataColumns(f.tables[0].columns, "handwritten")
		f.tables[0].columns = withVerdictColumn(f.tables[0].columns)
	}
	f.addRoleColumn()
	if f.encoder.open == nil {
		return nil, doc.Errorf(doc.Invalid, "unknown format %q: use %s", req.Format, english.Or(doc.ExportFormats))
	}
	f.File = doc.File{Name: baseName + "." + string(req.Format), Media: req.Format.MediaType()}
	return f, nil
}

// Write streams the export to w, reading the documents page by page. After an error the file is left unfinished,
// so that it cannot be mistaken for a complete export.
func (f *File) Write(ctx context.Context, w io.Writer) error {
	sink := &detachableWriter{w}
	out, err := f.encoder.open(sink, f.tables)
	if err != nil {
		return err
	}
	write := func(r doc.Record) error {
		if f.request.Query.Type != "" && accessscope.AwaitsSplit(r) { // its values may be of several documents
			return nil
		}
		return f.writeDocument(out, r)
	}
	if err := ForEachByID(ctx, f.docs, f.request.Query, f.request.After, write); err != nil {
		sink.Writer = io.Discard
		_ = out.close() // only releases temporary files and buffers; err is the cause
		return err
	}
	return out.close()
}

// detachableWriter is a writer whose destination can be replaced.
type detachableWriter struct{ io.Writer }

// writeDocument writes one document's rows to every table of the export. If the request excludes unverified
// values, it skips each nested table, such as line items, that may have missing rows.
func (f *File) writeDocument(out formatWriter, r doc.Record) error {
	r = f.withVerdict(r)
	unverified := unverifiedNames(r)
	for i, t := range f.tables {
		if f.request.Sure && unverified[t.name] && t.nested {
			continue
		}
		for _, row := range t.rows(r, unverified) {
			if f.request.Table != "" && unverified[t.name] {
				row.unverifiedTables = []string{t.name} // the file has no document row that would show this
			}
			row.finishRow(t.columns, f.request.Sure)
			if row.reference, row.metadata = r.Reference, r.Metadata; i == 0 {
				f.addVerdict(&row, r)
			}
			if i == 0 && f.hasPayments {
				f.addPayment(&row, r, unverified)
			}
			for _, amount := range t.amounts {
				row.add(AmountCurrency(row.fields, amount.Name), false)
			}
			if i == 0 && f.hasItemStatus {
				row.add(LineItemStatus(r), false)
			}
			if i == 0 && f.hasPayments {
				row.add(methodBasis(r), false)
			}
			if i == 0 {
				f.addHandwritten(&row, r)
			}
			if i == 0 && f.encoder.layout != nestedTables {
				row.add(string(r.Verdict), false)
			}
			f.addRole(&row, i, r)
			if err := out.writeRow(i, row); err != nil {
				return err
			}
		}
	}
	return nil
}
