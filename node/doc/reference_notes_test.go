package doc

// This file has the texts of docs/reference/codes.md that the tables of this package lack. All texts are Markdown.

// noLongerRaised marks a code that occurs only in the stored results of earlier releases.
const noLongerRaised = "**No longer raised.**"

// warningNotes explains the warnings whose message does not state the cause, or what to do.
var warningNotes = map[WarningCode]string{
	WarnAttachmentUnread:  "The file has an unsupported format.",
	WarnPageListLoop:      "The file is a TIFF image.",
	WarnPageListDamaged:   "The file is a TIFF image.",
	WarnPageUnreadable:    "The page is damaged or exceeds a [limit](limits.md).",
	WarnTickBoxesOmitted:  "Raised only for your own types with a choice or a yes/no field.",
	WarnHiddenText:        "See [invisible text](inputs.md#invisible-text).",
	WarnInvisibleWords:    "A scanner's own OCR text does not count.",
	WarnFontMissing:       "The text was read. The RPM package is `google-noto-sans-cjk-fonts`.",
	WarnRecogniserFailed:  "Tesseract crashed or exceeded a limit.",
	WarnUnsupportedScript: "[Add the language](../inputs.md#scripts-and-languages). `script` is `Greek`, `Cyrillic`, `Hangul`, `Thai`, `Hebrew`, `Arabic`, `Vietnamese` or `another`.",
	WarnScriptSkipped:     "Like `unsupported_script`, but for a few words, such as a logo.",

	WarnPartSkipped: "The part is not a document, such as a logo or a signature.",
	WarnPartOmitted: "The part may be a document, or is visible content of an [Office or HTML file](inputs.md#office-documents).",

	WarnTypeSuggested: "A language model suggests the type with this title.",
	WarnOtherHeading:  "The document was submitted as an invoice.",

	WarnAmountUnexplained:  "Raised for receipts. Invoices have this code only from releases up to 0.14.0.",
	WarnRoleAssumed:        "[Give the amount a role](acceptance.md#evidence-for-a-role). A language model cannot confirm it.",
	WarnLooseAmount:        "[Give the amount a role](acceptance.md#loose-amounts).",
	WarnTaxRateMismatch:    "See [tax and its rates](acceptance.md#tax-and-its-rates).",
	WarnPaymentUnconfirmed: "Choose the [settlement](payment.md#settlement): an approval does not clear this on an invoice.",
	WarnDebitUnconfirmed:   "Choose the [settlement](payment.md#settlement): an approval does not clear this on an invoice. Under a schema for invoices to pay, a stated direct debit raises it too.",
	WarnDebitMentioned:     "Raised under a schema that is not for invoices to pay.",
	WarnPayeeUnconfirmed:   "See [the account](payment.md#the-account).",

	WarnValuesTruncated:        "The document exceeds a [limit](limits.md).",
	WarnRowsOmitted:            "The rows fit none of the table's columns.",
	WarnCorrectionContradicted: "See [what Recto learns from it](learning.md#corrections-that-contradict-the-page).",
	WarnCorrectionOwnCompany:   "See [what Recto learns from it](learning.md#corrections-that-contradict-the-page).",

	WarnNewAccount:      "See [new bank accounts](../suppliers.md#new-bank-accounts).",
	WarnSupplierBlocked: "On a node, the review reason `blocked_supplier` replaces this warning.",

	WarnLLMReleased:      "See [when a model fails](../llm.md#when-a-model-fails).",
	WarnLLMPageLimit:     "The full command is `recto llm requests pages all`.",
	WarnLLMPagesUnread:   "The full command is `recto llm requests retry`.",
	WarnLLMRowsMerged:    "`pages` has the rows that were left out.",
	WarnLLMReviewsNeeded: noLongerRaised,
	WarnLLMPagesOmitted:  noLongerRaised,

	WarnIncomplete: noLongerRaised + " An earlier release stored a warning without a code, which says that values or pages may be missing.",
	WarnOther:      noLongerRaised + " An earlier release stored any other warning without a code.",
}

// holdNotes adds to the sentence of a hold.
var holdNotes = map[HoldCode]string{HoldUnspecified: noLongerRaised}

// findingRows describes the codes of an ExtractionProblem that are neither a warning's nor a hold's.
var findingRows = [][]string{
	{ProblemMissing, "problem", "A required value was not found. Recto never invents one.", "Enter the value, or add a [language model](../llm.md)."},
	{ProblemInvalid, "problem", "A value breaks a constraint of the schema.", "Correct the value or the schema."},
	{ProblemMixed, "problem", "The file holds more than one document.", "Split the file, or ask for a list of documents in your schema."},
	{ProblemEmpty, "problem", "No value was found.", "Name the document's type, or enter the values."},
	{ProblemUnknownType, "problem", "The type of a stored document is not available, for example because it was deleted.", "Choose another type."},
	{ProblemFailed, "problem", "The latest processing of a stored document has failed.", "Read its `reason`, and retry."},
	{ProblemNoModel, "problem", "A language model is enabled, but received no request.", "Check the model's status, and retry."},
	{string(ValueGuessed), "doubt", "The printed label only resembles the property's name.", "Confirm or correct the value."},
	{string(ValueDisputed), "doubt", "The value fails a check, or another reader contradicts it.", "Confirm or correct the value."},
	{string(ValueNotOnPage), "doubt", "The page has neither the value nor a passage that supports it.", "Confirm or correct the value."},
	{ProblemFailedCheck, "doubt", "A table fails a check: for example, a row is missing, or a column does not add up.", "Correct the table."},
	{"outdated", "neither", "A field or column is empty, and the type was edited after the document was read.", "[Update the document](types.md#updating-documents)."},
	{ProblemUnchecked, "neither", "Recto cannot check the value against the page, for example because it is calculated.", "Check the value yourself."},
	{"more", "last entry", "A stored document lists at most ten entries. This entry counts the rest.", "Read `data_statuses`, which has every value."},
}

var rejectionTexts = map[RejectionCode]string{
	RejectedUnreadable:     "A reviewer found the document unreadable.",
	RejectedIncomplete:     "A reviewer found the document incomplete.",
	RejectedDuplicate:      "The document was received before. `document` is the original, unless the reviewer chose none.",
	RejectedNotOurs:        "A reviewer found that the document is not for your organisation.",
	RejectedOther:          "A reviewer had another reason.",
	RejectedCorrected:      "The corrected invoice in `document` replaces this one.",
	RejectedJoined:         "The pages were joined with those of another document.",
	RejectedResplit:        "The file was split differently, and the pages belong to other documents.",
	RejectedFraud:          "A reviewer marked the bank account as fraudulent.",
	RejectedMissingInvoice: "The document is a reminder for an invoice that was never received.",
}
