package ui

import "slices"

// samplePaths are the pages on which sample documents are listed, counted or left out.
var samplePaths = []string{"/", "/review", "/documents", "/reports", "/suppliers", "/exports", "/datev"}

// ShowsSampleNotice reports whether the page begins with the notice about sample documents.
func (f Frame) ShowsSampleNotice() bool {
	return f.SampleDocuments > 0 && slices.Contains(samplePaths, f.Path)
}
