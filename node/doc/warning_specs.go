package doc

// warningEffect is a set of behaviours that a warning causes besides its hold.
type warningEffect uint8

const (
	needsRescan    warningEffect = 1 << iota // the page must be scanned again
	notifiesSender                           // automatic replies report the warning, as they do a request for a new scan
)

// noHold declares that a warning is only a note.
const noHold HoldCode = "none"

// warningSpec defines one kind of warning.
type warningSpec struct {
	hold    HoldCode // the hold that the warning raises, or noHold; never empty
	params  []string // names of the format's operands, in order
	effects warningEffect
	format  string // the English text, which is also the key of its translations in ui/messages
	short   string // the format if the last parameter is omitted; empty if that parameter is required
}

// warningSpecs defines the hold, the text, the parameters and the effects of every warning. A warning that pages, parts
// or values may be missing always holds.
var warningSpecs = map[WarningCode]warningSpec{
	WarnPDFDamaged: {
		hold:   HoldIncomplete,
		format: "the PDF is damaged; the intact pages were read, others may be missing",
	},
	WarnAttachmentListDamaged: {
		hold:   HoldIncomplete,
		format: "the list of attached files is damaged; they were left out",
	},
	WarnAttachmentsOmitted: {
		hold: HoldIncomplete, params: []string{"count"},
		format: "%d attached files are too large or damaged and were left out",
	},
	WarnAttachmentUnread: {
		hold: HoldIncomplete, params: []string{"name"},
		format: "%s is embedded in the PDF and was not read",
	},
	WarnPageListLoop: {hold: HoldIncomplete, format: "the list of pages contains a loop and was truncated there"},
	WarnPageListDamaged: {
		hold:   HoldIncomplete,
		format: "the list of pages is damaged; pages may be missing at the end",
	},
	WarnScanEmpty: {
		hold: HoldUnreliablePage, effects: needsRescan,
		format: "the scan is empty: turn the paper over, and scan the page again",
	},

	WarnPageUnreadable: {hold: HoldIncomplete, params: []string{"reason"}, format: "could not be read: %s"},
	WarnFormDamaged:    {hold: HoldIncomplete, format: "the form on this page is damaged; its fields were not read"},
	WarnHiddenText:     {hold: noHold, params: []string{"count"}, format: "%d words of hidden text were ignored"},
	WarnTickBoxesOmitted: {
		hold: HoldIncomplete, params: []string{"limit"},
		format: "no tick box was read, because the page seems to have more than %d: check the ticks yourself",
	},
	WarnFontMissing: {
		hold: noHold,
		format: "the page image shows bars in place of Chinese, Japanese or Korean text, because the PDF does not contain its font: " +
			"install the package fonts-noto-cjk on every node",
	},
	WarnInvisibleWords: {
		hold: noHold, params: []string{"count"},
		format: "%d words of the text layer cannot be seen on the page and were left out",
	},
	WarnTextLayerDiffers: {
		hold:   noHold,
		format: "the file's text layer differs from what the page shows; the page image was read instead",
	},
	WarnResolutionReduced: {
		hold: noHold, params: []string{"dpi"},
		format: "the page is so large that it was read at %.0f dpi",
	},
	WarnJPEGDamaged: {hold: HoldIncomplete, format: "the JPEG is damaged; parts of the image may be missing"},
	WarnPNGDamaged: {
		hold: HoldIncomplete, effects: notifiesSender,
		format: "the PNG is cut off or damaged; a part of the picture is missing",
	},
	WarnBarcodesFailed: {
		hold: HoldIncomplete, params: []string{"reason"},
		format: "barcode detection failed on this page: %s",
	},
	WarnScanTooDark: {
		hold: HoldUnreliablePage, effects: needsRescan,
		format: "the scan is too dark to read: choose a lighter setting, and scan the page again",
	},
	WarnScanCutLeft: {
		hold: HoldUnreliablePage, effects: needsRescan,
		format: "the text is cut off at the left edge: move the paper, and scan the page again",
	},
	WarnScanCutRight: {
		hold: HoldUnreliablePage, effects: needsRescan,
		format: "the text is cut off at the right edge: move the paper, and scan the page again",
	},
	WarnUnsupportedScript: {
		hold: HoldUnreliablePage, params: []string{"script", "remedy"},
		format: "the text in %s script was not read: %s",
	},
	WarnScriptSkipped: { // a logo or the name of a dish; values beside such words are doubted instead
		hold: noHold, params: []string{"script", "remedy"},
		format: "a few words in %s script were left out: %s",
	},
	WarnReceiptRefund: {
		hold: HoldNotPayable, params: []string{"quote"},
		format: "the receipt shows a refund (%q), but its total is positive: if money was paid back, enter the total with a minus sign",
	},
	WarnCompanyUnconfirmed: {
		hold: HoldFinalCheck, params: []string{"name"},
		format: "Nothing on the receipt confirms that %q is the company. Check the name.",
	},
	WarnSettlementUnknown: {
		hold: HoldFinalCheck, params: []string{"quote"},
		format: "The line %q repeats the total, but is not a known payment. " +
			"If money was paid back, enter the total with a minus sign.",
	},
	WarnRecogniserFailed: {
		hold: HoldUnreliablePage, params: []string{"reason"},
		format: "some lines of the scan were not read (%s): run recto doctor, and then reprocess the document",
	},
	WarnSeveralReceipts: {
		hold: HoldUnreliablePage,
		format: "the page seems to hold several receipts: " +
			"scan each one separately, because the values shown may be mixed and others may be missing",
	},

	WarnPartSkipped: {
		hold: noHold, params: []string{"name", "reason"}, effects: notifiesSender,
		format: "%s was left out: %s",
		short:  "%s was left out",
	},
	WarnPartOmitted: {
		hold: HoldIncomplete, params: []string{"name", "reason"}, effects: notifiesSender,
		format: "%s was left out: %s",
	},
	WarnPartUnsupported: {
		hold: HoldIncomplete, params: []string{"name", "format"}, effects: notifiesSender,
		format: "%s was left out: this is a %s",
	},
	WarnPartDamaged: {
		hold: HoldIncomplete, params: []string{"name"}, effects: notifiesSender,
		format: "%s is damaged and was left out",
	},
	WarnPartTruncated: {
		hold: HoldIncomplete, params: []string{"name"}, effects: notifiesSender,
		format: "%s is cut off or damaged",
	},
	WarnPartLocked: {
		hold: HoldIncomplete, params: []string{"name"}, effects: notifiesSender,
		format: "%s has a password and was left out: send it without one",
	},
	WarnPartEncrypted: {
		hold: HoldIncomplete, params: []string{"name"}, effects: notifiesSender,
		format: "%s was left out: it is encrypted, or damaged",
	},
	WarnPartNotMail: {
		hold: HoldIncomplete, params: []string{"name"}, effects: notifiesSender,
		format: "%s was left out: its signed content is not an e-mail",
	},
	WarnWinmailDamaged: {
		hold: HoldIncomplete, effects: notifiesSender,
		format: "winmail.dat was left out: it is damaged",
	},
	WarnMailTruncated: {
		hold: HoldIncomplete, effects: notifiesSender,
		format: "the e-mail is cut off or damaged; files at its end may be missing",
	},
	WarnPartsMerged: {
		hold: noHold, params: []string{"pdf", "xml"},
		format: "%s and %s are the same invoice and were read as one document",
	},
	WarnPartsUnlisted: {hold: HoldIncomplete, params: []string{"count"}, format: "%d more parts were left out"},

	WarnNoTypeFits: {
		hold: HoldOtherType, params: []string{"type", "percent"},
		format: "no document type fits this document; the closest is %s, with a probability of %.0f %%: choose the type by hand",
	},
	WarnTypeUncertain: {
		hold: HoldUncertainType, params: []string{"type", "percent"},
		format: "the document type is not certain: it is %s with a probability of %.0f %%",
	},
	WarnTypeSuggested: {
		hold: HoldOtherType, params: []string{"model", "title"},
		format: "the document type is not certain: %s suggests %s",
	},
	WarnPossibleSplit: {
		hold: HoldPossibleSplit, params: []string{"page", "percent"},
		format: "another document may begin on page %d, with a probability of %.0f %%: the file was not split",
	},
	WarnPagesMissing: {
		hold: HoldIncomplete, params: []string{"missing", "count"}, effects: needsRescan,
		format: "pages are missing: scan page %s of %d again",
		short:  "pages are missing: scan page %s again",
	},
	WarnPageRepeated: {
		hold: HoldIncomplete, params: []string{"page", "printed"}, effects: notifiesSender,
		format: "page %d repeats the page with the number %d: drop one of the two",
	},
	WarnPagesOutOfOrder: {
		hold: HoldIncomplete, params: []string{"page", "printed"}, effects: notifiesSender,
		format: "the pages are out of order, because page %d has the number %d: put them in order",
	},
	WarnPageEditFailed: {
		hold: HoldIncomplete, params: []string{"reason"},
		format: "the pages could not be rearranged, and are unchanged: %s",
	},
	WarnSeparatorTypeUnknown: {
		hold: noHold, params: []string{"page", "type"},
		format: "the separator sheet before page %d asks for document type %q, which does not exist; the type is recognised instead",
	},
	WarnOtherHeading: {
		hold: HoldNotPayable, params: []string{"kind"},
		format: "this document calls itself a %s: reject it if it is not an invoice",
	},
	WarnInvoiceCopy: {
		hold:   HoldNotPayable,
		format: "this invoice calls itself a copy: reject it if the first one was booked",
	},
	WarnMaybeNotInvoice: {
		hold:   HoldNotPayable,
		format: "this document may not be an invoice: check its heading and notes, and reject it if it is not one",
	},
	WarnKindUnclear: {
		hold: HoldUnclearKind, params: []string{"heading"},
		format: "this may be an invoice or a credit note: check the heading %q and the invoice type, and reject the document if it is neither",
		short:  "this may be an invoice or a credit note: check the invoice type, and reject the document if it is neither",
	},

	WarnAmountNotPrinted: {
		hold: HoldFinalCheck, params: []string{"amount"},
		format: "The page does not show %s as a complete number. Check the amount.",
	},
	WarnTaxRateMismatch: {
		hold: HoldFinalCheck, params: []string{"amount", "rates"},
		format: "The tax of %s does not fit the printed rates (%s). Check the tax and any deductions.",
	},
	WarnAmountUnexplained: {
		hold: HoldFinalCheck, params: []string{"amount"},
		format: "The payments differ from the total: the receipt also shows %s. Check the total and any tip.",
	},
	WarnAmountUnconfirmed: {
		hold: HoldFinalCheck, params: []string{"amount"},
		format: "The amount to pay depends on %s, which the page does not confirm. Check that amount.",
	},
	WarnCalculationGap: {
		hold: HoldFinalCheck, params: []string{"amount"},
		format: "The amounts do not add up: the difference is %s. Correct an amount, or add the missing one.",
	},
	WarnTotalAmongItems: {
		hold: HoldFinalCheck, params: []string{"amount"},
		format: "The total of %s is printed only as one row of a list. Check whether the other rows must be added.",
	},
	WarnRoleAssumed: {
		hold: HoldLooseAmount, params: []string{"amount", "page"},
		format: "The page does not confirm what the amount %s on page %d is. Check whether it is a tax, a charge, a deduction or a previous balance.",
	},
	WarnPaymentCodeDiffers: {
		hold: HoldFinalCheck, params: []string{"amount", "due"},
		format: "The payment code asks for %s, but the amount due is %s. Check the amount due.",
	},
	WarnLooseAmount: {
		hold: HoldLooseAmount, params: []string{"amount", "page"},
		format: "The amount %s on page %d belongs to no item, tax or total. Check whether it changes the amount to pay.",
	},
	WarnPaymentUnconfirmed: {
		hold: HoldFinalCheck, params: []string{"amount"},
		format: "The page suggests that %s has been paid or must not be paid. Check how the invoice is settled.",
	},
	WarnReverseChargeUnconfirmed: {
		hold:   HoldFinalCheck,
		format: "Reverse charge may apply to this invoice. Check the tax treatment.",
	},
	WarnDebitUnconfirmed: {
		hold:   HoldFinalCheck,
		format: "The invoice may be paid by direct debit, card or cash. Check how it is settled.",
	},
	WarnDebitMentioned: {
		hold:   noHold,
		format: "The invoice mentions a direct debit. Check the payment method before you pay.",
	},
	WarnPayeeUnconfirmed: {
		hold:   HoldFinalCheck,
		format: "The invoice has several bank accounts, or a note that puts its account in question. Choose the payee's account.",
	},
	WarnSellerNotPrinted: {
		hold: HoldFinalCheck, params: []string{"seller"},
		format: "The page shows neither the name %s nor an identifier of that supplier. Check the seller.",
	},
	WarnCurrencyUnconfirmed: {
		hold: HoldFinalCheck, params: []string{"amount", "currency"},
		format: "The page does not confirm that the total of %s is in %s. Check the currency.",
	},

	WarnEInvoiceUnreadable: {
		hold: noHold, params: []string{"reason"},
		format: "the attached invoice data cannot be read, the page was read instead: %s",
	},
	WarnEInvoiceDiffers: {
		hold: HoldConflictingValues, params: []string{"page", "shown", "label", "value"},
		format: "Page %d shows %q as %s; the e-invoice data says %s.",
	},
	WarnEInvoiceSum: {
		hold: HoldConflictingValues, params: []string{"check", "computed", "stated"},
		format: "The e-invoice does not add up: %s (computed %s, stated %s).",
	},
	WarnEInvoiceTest: {hold: HoldNotPayable, format: "The e-invoice is marked as a test."},
	WarnEInvoiceSpecial: {
		hold: HoldNotPayable, params: []string{"marker"},
		format: "The e-invoice is marked as a copy or a special document (%s). Check whether it is to be booked.",
	},
	WarnEInvoiceUnauthorised: {
		hold: HoldNotPayable, params: []string{"marker"},
		format: "This file may not be an invoice: it lacks the tax authority's authorisation (%s). Ask the sender for the authorised file.",
	},
	WarnEInvoiceEncoding: {
		hold:   noHold,
		format: "The e-invoice does not declare its character encoding: some characters may be wrong.",
	},
	WarnEInvoiceInstalments: {
		hold: noHold, params: []string{"count", "last_date"},
		format: "The e-invoice is payable in %d instalments, the last on %s. The due date is that of the first instalment.",
	},
	WarnEInvoiceOverpaid: {
		hold: noHold, params: []string{"amount"},
		format: "The e-invoice states a credit balance of %s. Nothing is to be paid.",
	},
	WarnEInvoiceAttachmentDamaged: {
		hold: HoldIncomplete, params: []string{"name"},
		format: "The e-invoice's attachment %s is damaged. Ask the sender for the file.",
	},
	WarnEInvoiceAttachmentLimit: {
		hold:   noHold,
		format: "The e-invoice has too many attachments to list. The others are only in the original file.",
	},

	WarnRowsOmitted: {
		hold: HoldIncomplete, params: []string{"field", "count", "page", "quote"},
		format: "%s: rows could not be read and are missing (%d, the first on page %d: %q)",
	},
	WarnRowsSkipped: {
		hold: noHold, params: []string{"field", "count", "page", "quote"},
		format: "%s: totals, group headings or remarks were left out (%d, the first on page %d: %q)",
	},
	WarnCellsUnreadable: {
		hold: HoldConflictingValues, params: []string{"field", "count", "page", "quote"},
		format: "%s: cells do not fit the type of their column and were left empty (%d, the first on page %d: %q)",
	},
	WarnColumnsUnread: {
		hold: HoldConflictingValues, params: []string{"field", "count", "page", "quote"},
		format: "%s: a column is empty, and printed columns were not read (%d, the first on page %d: %q)",
	},
	WarnRowsWithoutFigures: {
		hold: HoldConflictingValues, params: []string{"field", "count", "page", "quote"},
		format: "%s: rows have no figures and may be part of another row (%d, the first on page %d: %q)",
	},
	WarnTextOmitted: {
		hold: HoldConflictingValues, params: []string{"field", "count", "page", "quote"},
		format: "%s: text within the table belongs to no cell (%d, the first on page %d: %q)",
	},
	WarnCheckCannotRun: {
		hold: HoldConflictingValues, params: []string{"check"},
		format: "the check %q of the document type cannot run: check the values, and have the type corrected",
	},
	WarnValuesTruncated: {
		hold: HoldIncomplete, params: []string{"kept", "count"},
		format: "only the first %d of %d values were kept; others may be missing",
	},
	WarnValueNotFound: {
		hold: noHold, params: []string{"field"},
		format: "%s: the entered value was not found on the pages; it is used, but nothing is learned from it",
	},
	WarnCorrectionContradicted: {
		hold: noHold, params: []string{"field", "shown"},
		format: "%s: the entered value contradicts the page, which shows %s; check the correction, and undo it if it is a mistake",
	},
	WarnCorrectionOwnCompany: {
		hold: noHold, params: []string{"field", "company"},
		format: "%s: the entered value belongs to your own company %s; check the correction, and undo it if it is a mistake",
	},
	WarnMRZMissing: {
		hold:   HoldIncomplete,
		format: "no machine-readable zone was found: does the image include the lower edge of the page?",
	},
	WarnMRZOtherPerson: {
		hold:   HoldConflictingValues,
		format: "The machine-readable zone names a different person from the printed text.",
	},
	WarnSeveralPeople: {
		hold:   HoldIncomplete,
		format: "The pages contain the documents of several people, and only one was read: scan each document separately.",
	},
	WarnStatementUnbalanced: {
		hold: HoldConflictingValues, params: []string{"count", "computed", "stated"},
		format: "the opening balance and %d transactions add up to %s, but the closing balance is %s: " +
			"a transaction may be misread, or others may be missing",
	},
	WarnStatementRunningBalance: {
		hold: HoldConflictingValues, params: []string{"page"},
		format: "a running balance on page %d does not follow from the transactions before it: " +
			"a transaction may be misread, or others may be missing",
	},
	WarnStatementDateMissing: {
		hold:   HoldIncomplete,
		format: "the date or the year of a transaction was not found, and others may be missing too",
	},
	WarnStatementOutsidePeriod: {
		hold: HoldConflictingValues, params: []string{"date", "start", "end"},
		format: "a transaction is dated %s, but the statement covers %s to %s: check the dates",
	},
	WarnStatementSignsUnclear: {
		hold:   HoldIncomplete,
		format: "the statement does not show clearly which amounts are debits and which are credits: check the signs",
	},
	WarnStatementSeveralAccounts: {
		hold:   HoldIncomplete,
		format: "the file holds several accounts or statements, and their transactions are in one table: submit each statement as its own file",
	},
	WarnStatementPagesMissing: {
		hold: HoldIncomplete, params: []string{"found", "count"},
		format: "the file has only %d of the statement's %d pages; others may be missing",
	},

	WarnOwnInvoice: {
		hold: HoldNotPayable, params: []string{"company"},
		format: "%s issued this document itself: it is not an invoice to pay",
	},
	WarnNewAccount: {
		hold: HoldNewAccount, params: []string{"supplier", "phone"},
		format: "the account is not one that %s had before: call them on %s before you pay",
		short:  "the account is not one that %s had before: confirm it with them through a contact that you already know before you pay",
	},
	WarnSupplierBlocked: {
		hold: HoldBlockedSupplier, params: []string{"supplier"},
		format: "%s is blocked in the supplier list: check whether this invoice may be paid",
	},

	WarnLLMInjection: {
		hold:   noHold,
		format: "the document contains instructions for language models, so no LLM request was sent",
	},
	WarnLLMFailed: {hold: noHold, params: []string{"model", "reason"}, format: "%s did not respond: %s"},
	WarnLLMReleased: {
		hold:   noHold,
		format: "an administrator released the document before a language model had read it, so values may be missing",
	},
	WarnLLMTimeout: {
		hold: noHold, params: []string{"model"},
		format: "%s did not cross-check the document within an hour",
	},
	WarnLLMReviewsNeeded: {
		hold: noHold, params: []string{"model", "count"},
		format: "%s returned the same values; they will be accepted without review once documents from %d more suppliers have been reviewed",
	},
	WarnLLMCompleted: {
		hold: HoldModelSample, params: []string{"confirmed", "count"},
		format: "a model completed this document; " +
			"%d of %d documents from its supplier have been confirmed, and the values that you confirm will be extracted without a model next time",
	},
	WarnLLMOtherKind: {
		hold: HoldNotPayable, params: []string{"model"},
		format: "%s reads this as another kind of document: check the document type, and reject the document if it does not belong here",
	},
	WarnLLMValueOmitted: {
		hold: HoldConflictingValues, params: []string{"model", "field", "value"},
		format: "%s found no value for %s, so Recto left out its own doubtful value, %s: enter the amount if the document states it",
	},
	WarnLLMSplit: {
		hold: HoldPossibleSplit, params: []string{"model", "page"},
		format: "%s found the start of another document on page %d: the file was not split",
	},
	WarnLLMPagesOmitted: {
		hold: noHold, params: []string{"model", "sent", "count"},
		format: "%s received only %d of the %d pages, because the document is long",
	},
	WarnLLMPageLimit: {
		hold: HoldIncomplete, params: []string{"model", "read", "count"},
		format: "%s read only %d of the %d pages, because of the page limit: raise it with recto llm pages all, and reprocess the document",
	},
	WarnLLMPagesUnread: {
		hold: HoldIncomplete, params: []string{"model", "read", "count"},
		format: "%s read only %d of the %d pages, because a request failed: run recto llm retry, or check the other pages yourself",
	},
	WarnLLMRowsMissing: {
		hold: HoldIncomplete, params: []string{"field", "count", "pages"},
		format: "%s: the model left out rows (%d, pages: %s): add them, or use another model",
	},
	WarnLLMRowsMerged: {
		hold: HoldConflictingValues, params: []string{"field", "count", "pages"},
		format: "%s: rows that two tables print were returned once (%d, pages: %s): check that they are not separate entries",
	},
	WarnLLMTableTooLarge: {
		hold: HoldIncomplete, params: []string{"model", "count", "limit"},
		format: "the document was not sent to %s: it has about %d table cells, and a node stores %d. Split the document",
	},
	WarnLLMValueInvalid: {
		hold: HoldConflictingValues, params: []string{"model", "field", "value"},
		format: "%s gave a value that does not fit the type of %s: enter the value if the document states it (the answer was %s)",
	},

	WarnIncomplete: {hold: HoldIncomplete},
	WarnOther:      {hold: noHold},
}
