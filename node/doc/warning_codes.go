package doc

// WarningCode identifies a kind of warning. Codes and the names of their parameters are stable, and are described in
// docs/reference/codes.md. Clients must accept codes that they do not know.
type WarningCode string

// Warnings about a file as a whole.
const (
	WarnPDFDamaged            WarningCode = "pdf_damaged"
	WarnAttachmentListDamaged WarningCode = "attachment_list_damaged"
	WarnAttachmentsOmitted    WarningCode = "attachments_omitted"
	WarnAttachmentUnread      WarningCode = "attachment_unread"
	WarnPageListLoop          WarningCode = "page_list_loop"
	WarnPageListDamaged       WarningCode = "page_list_damaged"
	WarnScanEmpty             WarningCode = "scan_empty"
)

// Warnings about one page. In a result, they also have the parameter page.
const (
	WarnPageUnreadable     WarningCode = "page_unreadable"
	WarnFormDamaged        WarningCode = "form_damaged"
	WarnTickBoxesOmitted   WarningCode = "tick_boxes_omitted"
	WarnHiddenText         WarningCode = "hidden_text"
	WarnFontMissing        WarningCode = "font_missing"
	WarnInvisibleWords     WarningCode = "invisible_words"
	WarnTextLayerDiffers   WarningCode = "text_layer_differs"
	WarnResolutionReduced  WarningCode = "resolution_reduced"
	WarnJPEGDamaged        WarningCode = "jpeg_damaged"
	WarnPNGDamaged         WarningCode = "png_damaged"
	WarnBarcodesFailed     WarningCode = "barcodes_failed"
	WarnScanTooDark        WarningCode = "scan_too_dark"
	WarnScanCutLeft        WarningCode = "scan_cut_left"
	WarnScanCutRight       WarningCode = "scan_cut_right"
	WarnUnsupportedScript  WarningCode = "unsupported_script"
	WarnRecogniserFailed   WarningCode = "recogniser_failed"
	WarnScriptSkipped      WarningCode = "script_skipped"
	WarnReceiptRefund      WarningCode = "receipt_refund"
	WarnCompanyUnconfirmed WarningCode = "company_unconfirmed"
	WarnSettlementUnknown  WarningCode = "settlement_unknown"
	WarnSeveralReceipts    WarningCode = "several_receipts"
)

// Warnings about the parts of an e-mail or archive.
const (
	WarnPartSkipped     WarningCode = "part_skipped"
	WarnPartOmitted     WarningCode = "part_omitted"
	WarnPartUnsupported WarningCode = "part_unsupported"
	WarnPartDamaged     WarningCode = "part_damaged"
	WarnPartTruncated   WarningCode = "part_truncated"
	WarnPartLocked      WarningCode = "part_locked"
	WarnPartEncrypted   WarningCode = "part_encrypted"
	WarnPartNotMail     WarningCode = "part_not_mail"
	WarnWinmailDamaged  WarningCode = "winmail_damaged"
	WarnMailTruncated   WarningCode = "mail_truncated"
	WarnPartsMerged     WarningCode = "parts_merged"
	WarnPartsUnlisted   WarningCode = "parts_unlisted"
)

// Warnings about the printed page numbers, and about edits of pages.
const (
	WarnPagesMissing    WarningCode = "pages_missing"
	WarnPageRepeated    WarningCode = "page_repeated"
	WarnPagesOutOfOrder WarningCode = "pages_out_of_order"
	WarnPageEditFailed  WarningCode = "page_edit_failed"
)

// Warnings about the document type and about splitting.
const (
	WarnNoTypeFits           WarningCode = "no_type_fits"
	WarnTypeUncertain        WarningCode = "type_uncertain"
	WarnTypeSuggested        WarningCode = "type_suggested"
	WarnPossibleSplit        WarningCode = "possible_split"
	WarnSeparatorTypeUnknown WarningCode = "separator_type_unknown"
	WarnOtherHeading         WarningCode = "other_heading"
	WarnInvoiceCopy          WarningCode = "invoice_copy"
	WarnMaybeNotInvoice      WarningCode = "maybe_not_invoice"
	WarnKindUnclear          WarningCode = "kind_unclear"
)

// Warnings from the final check of an invoice.
const (
	WarnAmountNotPrinted    WarningCode = "amount_not_printed"
	WarnTaxRateMismatch     WarningCode = "tax_rate_mismatch"
	WarnAmountUnexplained   WarningCode = "amount_unexplained" // on receipts, and on invoices of releases up to 0.14.0
	WarnAmountUnconfirmed   WarningCode = "amount_unconfirmed"
	WarnCalculationGap      WarningCode = "calculation_gap"
	WarnTotalAmongItems     WarningCode = "total_among_items"
	WarnRoleAssumed         WarningCode = "role_assumed"
	WarnPaymentCodeDiffers  WarningCode = "payment_code_differs"
	WarnLooseAmount         WarningCode = "loose_amount"
	WarnPaymentUnconfirmed  WarningCode = "payment_unconfirmed"
	WarnSellerNotPrinted    WarningCode = "seller_not_printed"
	WarnCurrencyUnconfirmed WarningCode = "currency_unconfirmed"
)

// Warnings about e-invoices.
const (
	WarnEInvoiceUnreadable        WarningCode = "einvoice_unreadable"
	WarnEInvoiceDiffers           WarningCode = "einvoice_differs"
	WarnEInvoiceSum               WarningCode = "einvoice_sum"
	WarnEInvoiceTest              WarningCode = "einvoice_test"
	WarnEInvoiceSpecial           WarningCode = "einvoice_special"
	WarnEInvoiceUnauthorised      WarningCode = "einvoice_unauthorised"
	WarnEInvoiceEncoding          WarningCode = "einvoice_encoding"
	WarnEInvoiceInstalments       WarningCode = "einvoice_instalments"
	WarnEInvoiceOverpaid          WarningCode = "einvoice_overpaid"
	WarnEInvoiceAttachmentDamaged WarningCode = "einvoice_attachment_damaged"
	WarnEInvoiceAttachmentLimit   WarningCode = "einvoice_attachment_limit"
)

// Warnings about extracted and entered values.
const (
	WarnRowsOmitted              WarningCode = "rows_omitted"
	WarnRowsSkipped              WarningCode = "rows_skipped"
	WarnCellsUnreadable          WarningCode = "cells_unreadable"
	WarnTextOmitted              WarningCode = "text_omitted"
	WarnRowsWithoutFigures       WarningCode = "rows_without_figures"
	WarnColumnsUnread            WarningCode = "columns_unread"
	WarnValuesTruncated          WarningCode = "values_truncated"
	WarnCheckCannotRun           WarningCode = "check_cannot_run"
	WarnValueNotFound            WarningCode = "value_not_found"
	WarnCorrectionContradicted   WarningCode = "correction_contradicted"
	WarnCorrectionOwnCompany     WarningCode = "correction_own_company"
	WarnMRZMissing               WarningCode = "mrz_missing"
	WarnMRZOtherPerson           WarningCode = "mrz_other_person"
	WarnSeveralPeople            WarningCode = "several_people"
	WarnStatementUnbalanced      WarningCode = "statement_unbalanced"
	WarnStatementRunningBalance  WarningCode = "statement_running_balance"
	WarnStatementDateMissing     WarningCode = "statement_date_missing"
	WarnStatementPagesMissing    WarningCode = "statement_pages_missing"
	WarnStatementOutsidePeriod   WarningCode = "statement_outside_period"
	WarnStatementSignsUnclear    WarningCode = "statement_signs_unclear"
	WarnStatementSeveralAccounts WarningCode = "statement_several_accounts"
)

// Warnings about the supplier.
const (
	WarnOwnInvoice      WarningCode = "own_invoice"
	WarnNewAccount      WarningCode = "new_account"
	WarnSupplierBlocked WarningCode = "supplier_blocked"
)

// Warnings about language models.
const (
	WarnLLMInjection     WarningCode = "llm_injection"
	WarnLLMFailed        WarningCode = "llm_failed"
	WarnLLMTimeout       WarningCode = "llm_timeout"
	WarnLLMReleased      WarningCode = "llm_released"
	WarnLLMReviewsNeeded WarningCode = "llm_reviews_needed"
	WarnLLMCompleted     WarningCode = "llm_completed"
	WarnLLMOtherKind     WarningCode = "llm_other_kind"
	WarnLLMValueOmitted  WarningCode = "llm_value_omitted"
	WarnLLMSplit         WarningCode = "llm_split"
	WarnLLMPagesOmitted  WarningCode = "llm_pages_omitted"
	WarnLLMPageLimit     WarningCode = "llm_page_limit"
	WarnLLMPagesUnread   WarningCode = "llm_pages_unread"
	WarnLLMValueInvalid  WarningCode = "llm_value_invalid"
	WarnLLMRowsMissing   WarningCode = "llm_rows_missing"
	WarnLLMRowsMerged    WarningCode = "llm_rows_merged"
	WarnLLMTableTooLarge WarningCode = "llm_table_too_large"
)

// Codes for texts that were stored without a code, and that match no other code.
const (
	WarnIncomplete WarningCode = "incomplete"
	WarnOther      WarningCode = "other"
)

// Warnings of the final check about the payment instruction.
const (
	WarnReverseChargeUnconfirmed WarningCode = "reverse_charge_unconfirmed"
	WarnPayeeUnconfirmed         WarningCode = "payee_unconfirmed"
	WarnDebitUnconfirmed         WarningCode = "debit_unconfirmed"
)

// WarnDebitMentioned reports a stated or possible direct debit in an invoice that was extracted with a JSON Schema.
const WarnDebitMentioned WarningCode = "debit_mentioned"
