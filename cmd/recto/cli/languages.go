package cli

import (
	"flag"
	"strings"
)

// LanguagesVar defines the flag --languages, which appends its comma-separated codes to codes.
func LanguagesVar(fs *flag.FlagSet, codes *[]string) {
	const usage = "`codes` of the languages of scans, such as el,en; some scripts need Tesseract (default: Latin, Chinese and Japanese)"
	fs.Func("languages", usage, func(list string) error {
		*codes = append(*codes, strings.Fields(strings.ReplaceAll(list, ",", " "))...)
		return nil
	})
}
