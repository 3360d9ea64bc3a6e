// Package docs embeds the manual, so that a node can serve it without Internet access.
package docs

import "embed"

// Files holds the Markdown pages of the manual and the files that they link to.
//
//go:embed *.md *.csv develop/*.md reference/*.md images/*.png
var Files embed.FS
