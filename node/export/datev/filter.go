package datev

import (
	"bytes"
	"encoding/csv"
	"fmt"

	"github.com/recto-edge/recto/node/export"
)

// headerLines is the number of lines before the first booking.
const headerLines = 2

// FilterBookings returns a DATEV file without the bookings that keep rejects. keep receives the ID of each booking's document.
func FilterBookings(file []byte, keep export.RowFilter) (out []byte, err error) {
	number := 0
	for line := range bytes.Lines(file) { // no cell has a line break
		if number++; number > headerLines {
			r := csv.NewReader(bytes.NewReader(line))
			r.Comma, r.FieldsPerRecord = ';', columnCount
			cells, err := r.Read()
			if err != nil {
				return nil, fmt.Errorf("read line %d: %w", number, err)
			}
			if !keep(cells[colContent]) {
				continue
			}
		}
		out = append(out, line...)
	}
	return out, nil
}
