package exports

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/english"
)

// exportMediaTypes lists the content types of export files, for the OpenAPI document.
func exportMediaTypes() string {
	types := make([]string, len(doc.ExportFormats))
	for i, format := range doc.ExportFormats {
		types[i], _, _ = strings.Cut(format.MediaType(), ";")
	}
	return strings.Join(types, ", ")
}

// exportTitles lists the titles of the export formats, for the OpenAPI document.
func exportTitles() string {
	titles := make([]string, len(doc.ExportFormats))
	for i, format := range doc.ExportFormats {
		titles[i] = format.Title()
	}
	return english.Or(titles)
}
