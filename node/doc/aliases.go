package doc

// This file declares the preferred names of types whose original names are misleading. Both names denote the same
// type. The original names stay the declared ones, because the OpenAPI document derives its schema names from them.

// AuditEvent is an action that a user or API key performed or attempted.
type AuditEvent = Deed

// AuditQuery is a filter for audit events.
type AuditQuery = DeedQuery

// AuditLogCheck is the result of verifying the integrity of the audit log.
type AuditLogCheck = JournalCheck

// Approval is one person's approval of a document under two-person approval.
type Approval = Look

// Duplicate is a suspected duplicate of a document, with the reviewer's decision.
type Duplicate = Twin

// DuplicateDecision is a reviewer's decision on a suspected duplicate.
type DuplicateDecision = TwinAnswer

// DuplicateResolution is the request body that resolves a suspected duplicate.
type DuplicateResolution = TwinSaid

// PrecisionBound is a confidence threshold and the precision of the values that it accepts.
type PrecisionBound = Promise

// Retention is the retention policy: the minimum time that documents are kept, by type.
type Retention = Keeping

// RetentionRule is the retention period of one document type.
type RetentionRule = KeepRule

// RetentionForecast counts the documents whose retention period has ended or ends next.
type RetentionForecast = KeepOutlook

// ErasureRequest is an erasure that awaits a second person's approval.
type ErasureRequest = Erasing

// LLMSettings holds all LLM settings that an administrator can change.
type LLMSettings = CloudSettings

// LLMStatus holds the LLM settings, spending, evaluations and the health of each model.
type LLMStatus = CloudStatus

// LLMTestResult is the result of a connection test of an LLM provider.
type LLMTestResult = CloudTrial

// LLMUsage counts the documents that were sent to an LLM, by document type and week.
type LLMUsage = AskedShare

// LLMRetryResult is the number of documents whose LLM requests are being retried.
type LLMRetryResult = AskedAgain

// SpendingLimit is a cluster-wide spending limit for LLM requests.
type SpendingLimit = CloudCap

// SpendingLimits is a list of spending limits.
type SpendingLimits = CloudCaps

// DeferralRule defers the LLM requests of matching documents to a daily time window.
type DeferralRule = CloudWait

// ModelValidation summarises how well reviews confirm a model's values for one document type.
type ModelValidation = ModelProof

// Evaluation is an evaluation of an LLM on reviewed documents.
type Evaluation = ModelTrial

// EvaluationOptions holds the options of an LLM evaluation.
type EvaluationOptions = TrialWish

// EvaluationPlan is the estimated size and cost of an LLM evaluation.
type EvaluationPlan = TrialPlan

// EvaluationField holds a model's results for one field in an evaluation.
type EvaluationField = TrialField

// EgressRule sets how much of the matching fields may be sent to an external LLM provider.
type EgressRule = CloudRule

// EgressPolicy is the set of egress rules.
type EgressPolicy = CloudPolicy

// EgressRequest describes an outbound LLM request before it is authorised and sent.
type EgressRequest = Sending

// EgressOutcome is the result of an outbound LLM request.
type EgressOutcome = SendingOutcome

// EgressEntry is an outbound LLM request from the egress log, with its outcome.
type EgressEntry = Departure

// EgressEntryBody is an EgressEntry together with the request body.
type EgressEntryBody = DepartureBody

// EgressLogCheck is the result of verifying the integrity of the egress log.
type EgressLogCheck = LedgerCheck

// Node is one node of a cluster.
type Node = Member

// NodeState is the stage of a node between joining and leaving the cluster.
type NodeState = MemberState

// BucketTestResult is the result of a connection test of a bucket.
type BucketTestResult = BucketTrial

// WebhookTestResult is the result of sending a test message to a webhook.
type WebhookTestResult = WebhookTrial

// TypeDryRun is the result of a dry run of a new or changed document type on existing documents.
type TypeDryRun = TypeTrial
