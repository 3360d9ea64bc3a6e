package suppliers

import (
	"bufio"
	"errors"
	"fmt"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

var errImportCancelled = errors.New("the import was cancelled; nothing was changed")

// meaningTexts describes the effect of each meaning of a status.
var meaningTexts = map[doc.StatusMeaning]string{
	doc.MeaningActive: "active", doc.MeaningBlocked: "blocked", doc.MeaningIgnored: "ignored", doc.MeaningUnknown: "unknown, so blocked",
}

// printStatuses prints the distinct statuses of a supplier list, and the blocks that it lifts.
func printStatuses(s cli.Session, x doc.SupplierImport) {
	for _, status := range x.Statuses {
		terminal.Fprintf(s.Out, "  %q in %s: %s\n", status.Key, cli.Plural(status.Count, "row"), meaningTexts[status.Meaning])
	}
	if x.MoreStatuses > 0 {
		fmt.Fprintf(s.Out, "  and %d rarer statuses, of which the unknown ones block\n", x.MoreStatuses)
	}
	for _, supplier := range x.Unblocked {
		terminal.Fprintf(s.Out, "  ! the block is lifted: %s\n", strings.TrimSpace(supplier.Number+" "+supplier.Name))
	}
}

// unknownStatuses returns the statuses of a preview whose meaning is not known.
func unknownStatuses(x doc.SupplierImport) (unknown []doc.SupplierStatus) {
	for _, status := range x.Statuses {
		if status.Meaning == doc.MeaningUnknown {
			unknown = append(unknown, status)
		}
	}
	return unknown
}

// askMeanings asks for the meaning of each status, and adds the answers to options.
func askMeanings(s cli.Session, in *bufio.Reader, statuses []doc.SupplierStatus, options *doc.SupplierListOptions) error {
	for len(statuses) > 0 {
		terminal.Fprintf(s.Err, "What does %q mean? [active/blocked/ignored] ", statuses[0].Key)
		line, err := in.ReadString('\n')
		if options.AddStatus(statuses[0].Key+"="+strings.ToLower(strings.TrimSpace(line))) == nil {
			statuses = statuses[1:]
		} else if err != nil {
			return fmt.Errorf("%w: state the meaning with --status", errImportCancelled)
		}
	}
	return nil
}

// warnOfUnknownStatuses reports the statuses that block suppliers because nobody has stated their meaning.
func warnOfUnknownStatuses(s cli.Session, statuses []doc.SupplierStatus) {
	for _, status := range statuses {
		terminal.Fprintf(s.Err, "Warning: the status %q is unknown, so it blocks the suppliers of %s. If they may be paid, import the list again with --status %q.\n",
			status.Key, cli.Plural(status.Count, "row"), status.Key+"="+string(doc.MeaningActive))
	}
}

// warnOfGuessedEncoding reports that the names of a list may be garbled. e may be nil.
func warnOfGuessedEncoding(s cli.Session, e *doc.ListEncoding) {
	if e != nil && e.Guessed {
		terminal.Fprintf(s.Err, "Warning: the character encoding was guessed as %s, which gives %q. If that is wrong, import the list again with --encoding.\n",
			e.Name, strings.Join(e.Examples, "; "))
	}
}
