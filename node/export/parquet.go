package export

import (
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/parquet-go/parquet-go"

	"github.com/recto-edge/recto/node/doc"
)

// rowGroupBytes is the approximate size of a Parquet row group. Both readers and this writer hold a whole group in
// memory.
const rowGroupBytes = 4 << 20

// parquetWriter writes one table as Parquet, with typed, nullable columns.
type parquetWriter struct {
	out     *parquet.GenericWriter[any]
	columns []column
	// bytes is the approximate size of the data in the current row group.
	bytes int
}

// The scale and precision of amounts. No currency has more than three decimal places.
const moneyScale, moneyPrecision = 3, 18

func newParquetWriter(w io.Writer, t table) *parquetWriter {
	root := orderedGroup{Group: parquet.Group{}}
	for _, c := range t.columns {
		root.Group[c.name] = parquet.Optional(parquetNodeFor(c.kind))
		root.order = append(root.order, c.name)
	}
	return &parquetWriter{out: newParquetFile(w, parquet.NewSchema(t.name, root)), columns: t.columns}
}

func newParquetFile(w io.Writer, schema *parquet.Schema) *parquet.GenericWriter[any] {
	return parquet.NewGenericWriter[any](w, schema, parquet.Compression(&parquet.Zstd), parquet.CreatedBy("recto", "", ""))
}

// orderedGroup is a Parquet group whose columns keep the given order instead of being sorted by name.
type orderedGroup struct {
	parquet.Group
	order []string
}

// Fields implements parquet.Node.
func (g orderedGroup) Fields() []parquet.Field {
	fields := g.Group.Fields()
	slices.SortFunc(fields, func(a, b parquet.Field) int {
		return slices.Index(g.order, a.Name()) - slices.Index(g.order, b.Name())
	})
	return fields
}

// parquetNodeFor returns the Parquet type for a column kind.
func parquetNodeFor(k columnKind) parquet.Node {
	switch k {
	case kindInteger:
		return parquet.Int(64)
	case kindNumber:
		return parquet.Leaf(parquet.DoubleType)
	case kindMoney:
		return parquet.Decimal(moneyScale, moneyPrecision, parquet.Int64Type)
	case kindDate:
		return parquet.Date()
	case kindTimestamp:
		return parquet.Timestamp(parquet.Millisecond)
	}
	return parquet.String()
}

func (p *parquetWriter) writeRow(_ int, r row) error {
	row := make(parquet.Row, len(r.values))
	for i, v := range r.values {
		value, ok := parquetValue(p.columns[i].kind, v)
		if ok && v != "" {
			row[i] = value.Level(0, 1, i)
		} else {
			row[i] = parquet.NullValue().Level(0, 0, i)
		}
		p.bytes += len(v) + 1
	}
	if _, err := p.out.WriteRows([]parquet.Row{row}); err != nil {
		return err
	}
	if p.bytes < rowGroupBytes {
		return nil
	}
	p.bytes = 0
	return p.out.Flush()
}

func (p *parquetWriter) close() error { return p.out.Close() }

// parquetValue converts v to the Parquet value for the column kind k. It returns false if v is not valid for that
// kind.
func parquetValue(k columnKind, v string) (parquet.Value, bool) {
	switch k {
	case kindInteger:
		n, err := strconv.ParseInt(v, 10, 64)
		return parquet.Int64Value(n), err == nil
	case kindNumber:
		n, err := strconv.ParseFloat(v, 64)
		return parquet.DoubleValue(n), err == nil && !math.IsInf(n, 0) && !math.IsNaN(n)
	case kindMoney:
		units, part, _ := strings.Cut(v, ".")
		if len(strings.TrimRight(part, "0")) > moneyScale || !doc.IsDecimal(v) {
			return parquet.Value{}, false
		}
		n, err := strconv.ParseInt(units+(part + "000")[:moneyScale], 10, 64)
		return parquet.Int64Value(n), err == nil
	case kindDate:
		t, err := time.Parse(time.DateOnly, v)
		return parquet.Int32Value(int32(t.Unix() / 86400)), err == nil
	case kindTimestamp:
		t, err := time.Parse(time.RFC3339, v)
		return parquet.Int64Value(t.UnixMilli()), err == nil
	}
	return parquet.ByteArrayValue([]byte(strings.ToValidUTF8(v, "\uFFFD"))), true
}
