package ocr

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/extract/ocr/alphabet"
)

// readScripts reads the lines of a page with a low confidence again, in the first configured script that is not built in.
func (p *page) readScripts(ctx context.Context, lines []line) error {
	if p.e.cfg.External == nil || mean(lines) >= 0.95 {
		return nil
	}
	for _, code := range p.e.cfg.Languages {
		language, _ := alphabet.Lookup(code)
		if language.Script.BuiltIn() || !p.e.cfg.External.Installed(code) {
			continue
		}
		all := make([]*line, len(lines))
		for i := range lines {
			all[i] = &lines[i]
		}
		installed := slices.DeleteFunc(language.Script.Select(p.e.cfg.Languages), func(c string) bool { return !p.e.cfg.External.Installed(c) })
		return p.readExternally(ctx, language.Script, installed, all)
	}
	return nil
}
