package documents

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
)

// runReview implements "recto review": it corrects or approves a document and prints the updated record.
// Corrections are arguments of the form FIELD=VALUE.
func runReview(ctx context.Context, s cli.Session, args []string) error {
	var in doc.Correction
	var asJSON, reopen, undo bool
	var encoding string
	var account doc.AccountResolution
	c, rest, err := s.Connect(args, 1, -1, func(fs *flag.FlagSet) {
		fs.BoolVar(&in.Approve, "approve", false, "confirm all fields that the arguments do not change")
		fs.Func("acknowledge", "accept the document despite the finding with this `code`, such as other_company; repeatable", func(code string) error {
			in.Acknowledge = append(in.Acknowledge, doc.ReasonCode(code))
			return nil
		})
		fs.Func("overrule", "accept the document despite a failed rule, given as `ID=REASON`; repeatable", func(arg string) error {
			id, reason, ok := strings.Cut(arg, "=")
			if in.Overrule = append(in.Overrule, doc.Overrule{ID: id, Reason: reason}); !ok {
				return errors.New(`write the ID that "recto show" prints, then = and your reason`)
			}
			return nil
		})
		fs.BoolVar(&in.ThisDocumentOnly, "this-document-only", false, "do not remember an acknowledged buyer for later invoices")
		fs.BoolVar(&in.LastPageNotNeeded, "last-page-not-needed", false, "with --approve, accept later documents in this layout without their last page")
		fs.BoolVar(&reopen, "reopen", false, "return the document to review with its corrections, until somebody approves it")
		fs.BoolVar(&undo, "undo", false, "undo the last decision; to undo a further one, add --revision")
		fs.StringVar(&in.Type, "type", "", "change the document's type")
		registerAccountFlags(fs, &account)
		cli.EncodingVar(fs, &encoding, "reprocess a text document in the character encoding with this `name`, such as windows-1250")
		fs.Uint64Var(&in.Revision, "revision", 0, "fail if the document's current revision is not this number")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if bad := parseCorrections(&in, rest[1:]); bad != "" {
		_, _ = fmt.Fprintf(s.Err, "recto review: invalid correction %q: use FIELD=VALUE, FIELD+=VALUE for each value of a repeated field, or FIELD= when the document has no such value\n", bad)
		return cli.ErrUsage
	}
	var r doc.Record
	switch isUnchanged := len(rest) == 1 && !in.Approve && in.Type == "" && len(in.Acknowledge)+len(in.Overrule) == 0 && !in.LastPageNotNeeded; {
	case account != doc.AccountResolution{}:
		if !isUnchanged || reopen || undo || encoding != "" || account.Answer == "" {
			return s.UsageError("answer with --account, and make other changes in a second command")
		}
		account.Revision = in.Revision
		r, err = c.ResolveBankAccount(ctx, doc.ID(rest[0]), account)
	case (reopen || undo) && (reopen == undo || !isUnchanged || encoding != ""):
		return s.UsageError("--reopen and --undo cannot be combined with another change: make that in a second command")
	case reopen:
		r, err = c.Reopen(ctx, doc.ID(rest[0]), in.Revision)
	case undo:
		r, err = c.Undo(ctx, doc.ID(rest[0]), in.Revision)
	case encoding != "" && (!isUnchanged || in.Revision != 0):
		return s.UsageError("--encoding reprocesses the document: make other changes in a second command")
	case encoding != "":
		r, err = c.RetryWithEncoding(ctx, doc.ID(rest[0]), encoding)
	case isUnchanged:
		r, err = c.Get(ctx, doc.ID(rest[0])) // shows what there is to review
	default:
		r, err = c.Review(ctx, doc.ID(rest[0]), in)
	}
	if err != nil {
		return err
	}
	return printRecordWith(s, r, asJSON, func(w io.Writer, r doc.Record) {
		printPayment(w, r)
		printProposal(w, r)
	})
}

// parseCorrections parses command-line corrections of field values into correction. FIELD=VALUE sets a field.
// FIELD= states that the document has no such value. FIELD+=VALUE adds one value to a repeated field. It returns
// the first malformed argument, or "" if all are valid.
func parseCorrections(correction *doc.Correction, args []string) (bad string) {
	correction.Fields, correction.Values = map[string]*string{}, map[string][]string{}
	for _, a := range args {
		name, value, ok := strings.Cut(a, "=")
		each, more := strings.CutSuffix(name, "+")
		switch {
		case !ok || name == "" || more && (each == "" || value == ""):
			return a
		case more:
			correction.Values[each] = append(correction.Values[each], value)
		case value == "":
			correction.Fields[name] = nil
		default:
			correction.Fields[name] = &value
		}
	}
	return ""
}
